// Volumes that operators create and Mortar would not: with a thin arbiter, with bricks named by address, and with an auth.allow list that
// contains no server. Mortar must not damage any of them.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { waitUntilConnected } from '../machinery/cluster/gluster-pool.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, startMortarLab } from '../mortar.ts';

describeLab('a volume that an operator made', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let client: Server;

  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'hand-made', servers: 4, clients: 1, diskSizeBytes: 400 * 1024 ** 2 },
      slots: ['/bricks/b1', '/bricks/b2'],
    });
    servers = mortar.lab.servers.slice(0, 3);
    client = mortar.lab.server(4);
    const [one, two, three] = servers.map(({ address }) => address);
    await servers[0]?.sh(`
      volume() { gluster --mode=script volume "$@"; }
      mkdir -p /srv
      volume create thin replica 2 thin-arbiter 1 gluster1:/bricks/b1/thin gluster2:/bricks/b1/thin gluster3:/srv/thin force
      volume create plain ${one}:/bricks/b1/plain
      volume create films replica 3 gluster1:/bricks/b1/films gluster2:/bricks/b1/films gluster3:/bricks/b1/films
      for name in thin plain films; do volume start $name; done
      volume set films auth.allow ${one},${two},${three}
      volume replace-brick films gluster3:/bricks/b1/films gluster3:/bricks/b1/films-2 commit force`);
    await mortar.until('all volumes to be known', async () => {
      const { items } = await mortar.get('/v1/volumes');
      return items.length === 3 && items.every(({ decision }: { decision: unknown }) => decision !== null);
    });
  });
  afterAll(() => mortar?.stop());

  const findings = async () =>
    (await mortar.get('/v1/findings')).items as { code: string; subject: string }[];
  const run = (...args: string[]) => runMortar(args, { url: mortar.url });

  test('with a thin arbiter is left alone, and that is said', async () => {
    const sentence =
      'thin has a thin arbiter, which Mortar does not support: it makes no change to this volume';
    const glusterd = await servers[0]?.sh('pidof glusterd');
    expect((await run('grow', 'thin')).stdout).toContain(sentence);
    expect((await mortar.get('/v1/volumes/thin')).decision.sentence).toBe(sentence);
    expect((await mortar.get('/v1/plans')).items).toEqual([]);
    const own = (await findings()).filter(({ subject }) => subject === 'thin');
    expect(own.map(({ code }) => code)).toEqual(['volume-unsupported']);
    expect(await servers[0]?.sh('pidof glusterd')).toBe(glusterd);
  });

  test('with bricks named by address grows by such, and a client that knows no server by name writes to all', async () => {
    const [first] = servers as [Server];
    await client.sh(`
      systemctl stop mortar-agent mortar-privileged
      echo '127.0.0.1 localhost' >/etc/hosts
      mkdir -p /mnt/plain
      mount -t glusterfs ${first.address}:/plain /mnt/plain`);
    // This expands it onto a server that is not in the volume yet.
    expect(await run('policy', 'plain', '--set', 'placement.excludeServers=gluster1')).toMatchObject({
      code: 0,
    });
    const plan = await carryOut(mortar, '/v1/volumes/plain/plans', { goal: 'grow' });
    expect(plan).toMatchObject({ status: 'done', message: null });
    const bricks = (await first.sh('gluster volume info plain')).match(/(?<=^Brick\d+: )[^:]+/gm) ?? [];
    expect(bricks.length).toBeGreaterThan(1);
    expect(servers.map(({ address }) => address)).toEqual(expect.arrayContaining(bricks));
    await client.sh('mkdir /mnt/plain/new; for n in $(seq 24); do echo $n >/mnt/plain/new/$n; done');
    const files = await first.sh('find /bricks/*/plain* -path "*/new/*" -size +0 | wc -l');
    expect(Number(files)).toBeLessThan(24);
  });

  test('whose client mounts a directory grows once auth.allow is complete, and that client finds all files', async () => {
    const [first] = servers as [Server];
    await first.sh(`gluster volume create parts ${first.address}:/bricks/b2/parts; gluster volume start parts
      mkdir /mnt/parts; mount -t glusterfs localhost:/parts /mnt/parts; mkdir /mnt/parts/a
      for n in $(seq 40); do echo $n >/mnt/parts/a/$n; done; umount -l /mnt/parts
      gluster volume set parts auth.allow '/a(${client.address})'`);
    const [, command = ''] = await mortar.until('the refusal', async () =>
      /would crash its bricks. To list them: (.+?'.+?')/.exec(
        (await run('grow', 'parts', '--dry-run')).stdout,
      ),
    );
    await first.sh(command);
    expect(await carryOut(mortar, '/v1/volumes/parts/plans', { goal: 'grow' })).toMatchObject({
      status: 'done',
    });
    const read = `mkdir /mnt/a; mount -t glusterfs ${first.address}:/parts/a /mnt/a; cd /mnt/a; cat $(seq 40) | wc -l`;
    await expectIntact(async () => expect(await client.sh(read)).toBe('40\n'));
  });

  test('whose servers differ in who may mount it is repaired once it is declared, and keeps its pool through a replaced brick', async () => {
    await mortar.until('the finding', async () =>
      (await findings()).some(({ code, subject }) => code === 'allow-lists-differ' && subject === 'films'),
    );
    const path = join(mortar.directory, 'cluster.toml');
    const machines = servers.map(
      ({ name, address }) => `[[servers]]\nname = "${name}"\naddress = "${address}"\n`,
    );
    const films = '[[volumes]]\nname = "films"\ntype = "replica 3"\nsubvolumes = 1\nallow = ["10.0.0.*"]\n';
    await writeFile(path, [...machines, films].join(''));
    expect(await run('apply', '-f', path)).toMatchObject({ code: 0 });
    await mortar.until('one configuration of films', async () => {
      const { isConsistent, options } = await mortar.get('/v1/volumes/films');
      return isConsistent === true && options['auth.allow'].endsWith('gluster1,gluster2,gluster3');
    });

    const brick = { host: 'gluster3', path: '/bricks/b1/films-2' };
    const plan = await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'replace-brick', brick });
    expect(plan).toMatchObject({ status: 'done' });
    const checksums = await Promise.all(
      servers.map((server) => server.sh('cat /var/lib/glusterd/vols/films/cksum')),
    );
    expect(new Set(checksums).size).toBe(1);
    await servers[1]?.sh('systemctl restart glusterd');
    await waitUntilConnected(servers);
  });

  test('stays up if multiplexing is turned off while its brick shares a process', async () => {
    const pids = await servers[0]?.sh(`
      volume() { gluster --mode=script volume "$@" >/dev/null; }
      volume set all cluster.brick-multiplex on
      for name in one two; do volume create $name gluster1:/bricks/b2/$name; volume start $name; done
      sleep 2
      volume set all cluster.brick-multiplex off
      volume create later gluster1:/bricks/b2/later; volume start later
      sort -u /run/gluster/vols/one/*.pid /run/gluster/vols/two/*.pid`);
    expect(pids).toMatch(/^\d+\s*$/);
    // The last volume proves that the report is newer than the option.
    await mortar.until('all three bricks to be up', async () => {
      const items: { path: string; isUp: boolean }[] = (await mortar.get('/v1/bricks')).items;
      return items.filter(({ path, isUp }) => isUp && /\/(one|two|later)$/.test(path)).length === 3;
    });
  });
});
