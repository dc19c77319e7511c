// One real partition causes every kind of split-brain on replica 2, replica 3 and an arbiter volume. Only `mortar` commands end it.
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { HealView } from '../../../coordinator/api/views/heal-view.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { type MortarLab, startMortarLab } from '../mortar.ts';
import { runRepair } from './run-repair.ts';

const shapes = {
  pair: 'replica 2',
  three: 'replica 3',
  judged: 'replica 3 arbiter 1',
};
const volumes = Object.keys(shapes);
const oddText = String.raw`-a 'b" $x\012\377`;
const prelude = String.raw`odd=$(printf '\055a \047b" $x\n\377')`;

const before = 'mkdir up shared; echo old | tee app.db modes ./"$odd" >/dev/null';
/** `$side` is 1 or 2. The links point to a directory of the servers. */
const apart = `for name in app.db ./"$odd" up/new.txt "up/$odd"; do echo side$side >>"$name"; done
  chmod 7$side$side modes shared; echo side$side >up/only$side; ln -s /srv/outside/$side up/link
  mkdir tree; echo side$side >tree/of$side; ln -s /srv/outside tree/out
  if [ $side = 1 ]; then ln -s /srv/outside mixed; else mkdir mixed; echo side2 >mixed/secret; fi`;

const conflicts = {
  '/app.db': 'data-split',
  [`/${oddText}`]: 'data-split',
  '/modes': 'metadata-split',
  '/shared': 'metadata-split',
  '/up/new.txt': 'gfid-split',
  [`/up/${oddText}`]: 'gfid-split',
  '/up/link': 'gfid-split',
  '/tree': 'gfid-split',
  '/mixed': 'type-split',
};

const leaving = ['--discard', '/tree', '--discard', '/mixed'];

describeLab('split-brain', () => {
  let mortar: MortarLab;
  const on = (server: number, script: string): Promise<string> =>
    mortar.lab.server(server).sh(`${prelude}\n${script}`, { timeoutMs: 300_000 });
  const ask = async (...words: string[]): Promise<string> =>
    (await runMortar(words, { url: mortar.url })).stdout;
  const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 240_000, interval: 3_000 });

  async function splitOf(volume: string): Promise<Record<string, string>> {
    const [heals]: HealView[] = JSON.parse(await ask('heals', volume, '--json')).items;
    return Object.fromEntries(
      heals?.entries.slice(0, heals.splitBrainCount).map(({ path, reason }) => [path, reason]) ?? [],
    );
  }

  function setRoutes(change: 'add' | 'del'): Promise<string> {
    return on(
      1,
      [2, 3].map((other) => `ip route ${change} blackhole ${mortar.lab.server(other).address}`).join('\n'),
    );
  }

  /** Clients on both sides see the chosen copies and all undisputed files, and the other copies are saved. */
  async function expectKept(volume: string, side: 1 | 2): Promise<void> {
    const read = `cat app.db ./"$odd" up/new.txt "up/$odd" tree/of* up/only?; stat -c %a modes shared; readlink up/link; stat -c %F mixed`;
    const [kept, mode, lost] = [`side${side}`, `7${side}${side}`, `side${3 - side}`];
    const type = side === 1 ? 'symbolic link' : 'directory';
    const wanted = [
      'old',
      kept,
      'old',
      kept,
      kept,
      kept,
      kept,
      'side1',
      'side2',
      mode,
      mode,
      `/srv/outside/${side}`,
      type,
      '',
    ].join('\n');
    await poll(() => ask('heals', volume)).toBe('No pending heals.\n');
    await expectIntact(async () => {
      for (const server of [1, 2]) {
        expect(await on(server, `cd /mnt/${volume}; ${read}`)).toBe(wanted);
        expect(await on(server, `cd /bricks/b1/${volume}; ${read}`)).toBe(wanted);
        expect(await on(server, 'cat /srv/outside/*')).toBe('confidential\n');
      }
      const saved = (pattern: string) =>
        on(3 - side, `cat /var/backups/mortar/${volume}/${pattern}.tar | tar -xiO | tr -d '\\0' | sort -u`);
      expect(await saved('app.db.*')).toBe(`old\n${lost}\n`);
      expect(await saved('new.txt.*')).toBe(`${lost}\n`);
      expect(await saved('tree.*')).toContain(lost);
      expect(await saved('*')).not.toContain('confidential');
    });
  }

  beforeAll(async () => {
    mortar = await startMortarLab({
      name: 'split-brain',
      distribution: 'bookworm',
      servers: 3,
      slots: ['/bricks/b1'],
    });
    for (const [name, shape] of Object.entries(shapes)) {
      const bricks = (name === 'pair' ? [1, 2] : [1, 2, 3]).map((n) => `gluster${n}:/bricks/b1/${name}`);
      const first = mortar.lab.server(1);
      await first.sh(`gluster --mode=script volume create ${name} ${shape} ${bricks.join(' ')}`);
      await first.sh(`gluster volume set ${name} network.ping-timeout 5 cluster.quorum-type none`);
      await first.sh(`gluster volume start ${name}`);
      // As on volumes from before GlusterFS 9, which have no index of changed names.
      if (name === 'three') await first.sh(`gluster volume heal ${name} granular-entry-heal disable`);
      for (const server of [1, 2])
        await on(server, `mkdir /mnt/${name}; mount -t glusterfs localhost:/${name} /mnt/${name}`);
      await on(1, `cd /mnt/${name}; ${before}`);
    }
    for (const server of [1, 2])
      await on(server, 'mkdir /srv/outside; echo confidential >/srv/outside/secret');
  });
  afterAll(() => mortar?.stop());

  test('is found with its paths', async () => {
    await setRoutes('add');
    await Promise.all(
      [1, 2].flatMap((side) =>
        volumes.map((name) => on(side, `side=${side}; cd /mnt/${name}; ls -lR >/dev/null || true; ${apart}`)),
      ),
    );
    await on(1, 'cd /mnt/pair/tree; head -c 60M /dev/zero >large; for n in $(seq 200); do echo $n >$n; done');
    await setRoutes('del');
    for (const name of volumes) await poll(() => splitOf(name)).toEqual(conflicts);
    expect(await ask('health')).toMatch(/^critical split-brain pair\n.*\/app\.db/m);
    await poll(() => on(1, 'cat /mnt/pair/app.db 2>&1 || true')).toContain('Input/output error');
    expect(await ask('repair', 'split-brain', 'pair')).toMatch(
      /gluster2:\/bricks\/b1\/pair +file +4 B +\S+ \S+ +0:0 +0722/,
    );
  }, 600_000);

  test('loses no copy if the agent is killed while it saves, and while it deletes', async () => {
    const kill = 'systemctl kill --signal=KILL mortar-privileged mortar-agent || true';
    const kills = `until [ -n "$(find /var/backups/mortar/pair -name '.*.tmp' -size +1M 2>/dev/null)" ]; do sleep 0.02; done
      ${kill}
      while set -- /bricks/b1/pair/tree/*; [ $# -gt 190 ]; do sleep 0.05; done
      ${kill}; ls /bricks/b1/pair/tree | wc -l`;
    const [left, preview] = await Promise.all([
      on(1, kills),
      runRepair(mortar, ['split-brain', 'pair', '--keep', 'gluster2', ...leaving]),
    ]);
    expect(Number(left)).toBeGreaterThan(2);
    expect(preview).toContain('gluster1:/var/backups/mortar/pair');
    await expectKept('pair', 2);
    await expectIntact(() =>
      on(
        1,
        `cd $(mktemp -d); cat /var/backups/mortar/pair/tree.*.tar | tar -xi; cd tree
        [ "$(cat $(seq 200))" = "$(seq 200)" ]; head -c 60M /dev/zero | cmp - large`,
      ),
    );
  }, 900_000);

  test('ends on replica 3 with the copies of the minority', async () => {
    await runRepair(mortar, ['split-brain', 'three', '--keep', 'gluster1:/bricks/b1/three', ...leaving]);
    await expectKept('three', 1);
  }, 600_000);

  test('ends with an arbiter, first for one file', async () => {
    await runRepair(mortar, ['split-brain', 'judged', '--keep', 'gluster1', '--path', `/up/${oddText}`]);
    expect(Object.keys(await splitOf('judged'))).toHaveLength(Object.keys(conflicts).length - 1);
    await runRepair(mortar, ['split-brain', 'judged', '--keep', 'gluster1', ...leaving]);
    await expectKept('judged', 1);
    expect(await ask('findings')).not.toContain('split-brain ');
  }, 600_000);

  test('of a directory ends in all subvolumes at once', async () => {
    const bricks = ['a', 'b'].flatMap((set) => [1, 2].map((n) => `gluster${n}:/bricks/b1/spread-${set}`));
    await on(
      1,
      `gluster --mode=script volume create spread replica 2 ${bricks.join(' ')}
      gluster volume set spread network.ping-timeout 5; gluster volume start spread`,
    );
    for (const server of [1, 2])
      await on(server, 'mkdir /mnt/spread; mount -t glusterfs localhost:/spread /mnt/spread; ls /mnt/spread');
    await setRoutes('add');
    const fill = (side: number) =>
      `cd /mnt/spread; ls || true; mkdir tree; for n in $(seq 20); do echo ${side} >tree/$n; done`;
    await Promise.all([1, 2].map((side) => on(side, fill(side))));
    await setRoutes('del');
    await runRepair(
      mortar,
      ['split-brain', 'spread', '--keep', 'gluster2:/bricks/b1/spread-a', '--discard', '/tree'],
      240_000,
    );
    await poll(() => ask('heals', 'spread')).toBe('No pending heals.\n');
    await expectIntact(async () => {
      expect(await on(1, 'cat /mnt/spread/tree/* /bricks/b1/spread-?/tree/*')).toBe('2\n'.repeat(40));
      expect(await on(1, 'cat /var/backups/mortar/spread/*.tar | tar -xiO')).toBe('1\n'.repeat(20));
    });
  }, 600_000);
});
