// Geo-replication between two real clusters, set up by the command. The other cluster loses power, and the remedies of the findings, typed as
// they are printed, make both volumes equal again.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { startGluster } from '../machinery/cluster/gluster-pool.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { followRemedy } from '../machinery/operator/follow-remedy.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { wantsAllCases } from '../machinery/shortcuts.ts';
import { type MortarLab, planLimitMs, startMortarLab } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

/** The lab's image has no gsyncd, which belongs to glusterfs-common. */
const packages = ['openssh-server', 'openssh-client', 'rsync', 'glusterfs-common'];
/** gsyncd of Debian 13 does not run with its Python. */
const distribution = 'bookworm';
const target = 'root@gluster2::copy';
const session = `films/${target}`;
/** Lost copies take two more minutes, because Mortar compares at most once a minute. */
const areCopiesLost = wantsAllCases();

describeLab(`geo-replication on ${distribution}`, () => {
  let mortar: MortarLab;
  let one: Server;
  let other: Server;
  beforeAll(async () => {
    const bind = await provideOptional(distribution, packages);
    mortar = await startMortarLab({
      ...{ name: `geo-${distribution}`, distribution, servers: 2, isBare: true, binds: [bind] },
      ...{ diskSizeBytes: 400 * 1024 ** 2, slots: ['/bricks/b1'] },
    });
    [one, other] = [mortar.lab.server(1), mortar.lab.server(2)];
    await Promise.all(
      [one, other].map(async (server) => {
        await installOptional(server);
        await server.formatDisk(1, '/bricks/b1');
      }),
    );
    await startGluster([one, other]);
    await Promise.all([createVolume(one, 'films'), createVolume(other, 'copy')]);
    const key = await one.sh(`mkdir -p -m 700 ~root/.ssh; ssh-keygen -q -N '' -f ~root/.ssh/id_rsa
      cat ~root/.ssh/id_rsa.pub`);
    await other.sh(`mkdir -p -m 700 ~root/.ssh; echo '${key.trim()}' >~root/.ssh/authorized_keys
      ssh-keygen -A; systemctl enable --quiet --now ssh`);
  });
  afterAll(() => mortar?.stop());

  /** Its changes are copied every 2 seconds instead of 15. */
  async function createVolume(server: Server, name: string): Promise<void> {
    await server.sh(`gluster --mode=script volume create ${name} ${server.name}:/bricks/b1/${name}
      gluster --mode=script volume set ${name} changelog.rollover-time 2
      gluster --mode=script volume start ${name}`);
    await mount(server, name);
  }
  const mount = (server: Server, name: string) =>
    server.sh(`mkdir -p /mnt/${name}
      until mountpoint -q /mnt/${name}; do mount -t glusterfs localhost:/${name} /mnt/${name} || sleep 1; done`);
  const write = (name: string) =>
    one.sh(`mkdir /mnt/films/${name}
      for n in $(seq 6); do head -c 100000 /dev/urandom >/mnt/films/${name}/$n; done`);
  const sumsOf = (server: Server, volume: string) =>
    server.sh(
      `cd /mnt/${volume}; find . -type f -not -path './.trashcan/*' -exec sha256sum {} + | sort -k 2`,
    );
  const areEqual = async () => (await sumsOf(one, 'films')) === (await sumsOf(other, 'copy'));
  /** A copy that is missing or still empty is only late. */
  async function expectNoWrongCopy(directory: string): Promise<void> {
    const originals = await sumsOf(one, `films/${directory}`);
    const copies = (await sumsOf(other, `copy/${directory}`)).split('\n');
    const wrong = copies.filter((line) => !originals.includes(line) && !line.startsWith(sha256Hex('')));
    await expectIntact(() => expect(wrong).toEqual([]));
  }
  const untilEqual = () =>
    mortar.until('equal contents', areEqual, planLimitMs).finally(() => expectNoWrongCopy('.'));
  const replica = async () => (await mortar.get('/v1/volumes/films')).replicas[0];
  /** Returns what is printed about the finding, or false if there is none. */
  async function printed(code: string): Promise<string[] | false> {
    const { stdout } = await runMortar(['findings', code, session], { url: mortar.url });
    return stdout.includes(`${session}, since`) && stdout.split('\n').map((line) => line.trim());
  }
  const explain = (code: string) => mortar.until(code, () => printed(code), planLimitMs);

  test('the command sets up a session that copies old files, and new ones unless a finding says otherwise', async () => {
    await write('old');
    const wanted = ['geo-replicate', 'films', target, '--from', one.name];
    const { stdout } = await mortar.until('the plan', async () => {
      const ended = await runMortar(wanted, { url: mortar.url });
      return ended.code === 0 && ended;
    });
    expect(stdout).toContain('ssh-copy-id root@gluster2');
    const approval = /mortar (plan approve .+)$/m.exec(stdout)?.[1]?.split(' ') ?? [];
    expect(await runMortar([...approval, '--wait'], { url: mortar.url })).toMatchObject({ code: 0 });
    await write('new');
    // By chance, GlusterFS never tells a new worker of later changes. Mortar must report that, and the next test's remedy copies them.
    await mortar.until(
      'equal contents, or the finding',
      async () => (await areEqual()) || printed('replication-behind'),
      planLimitMs,
    );
    await expectNoWrongCopy('old');
    expect(await sumsOf(other, 'copy/old')).toBe(await sumsOf(one, 'films/old'));
    await mortar.until('an active session', async () => (await replica()).state === 'active');
    expect(await replica()).toMatchObject({ target });
  });

  test.each(['pause', 'stop'])('mortar repair continues a session after %s', async (verb) => {
    await one.sh(`gluster volume geo-replication films ${target} ${verb}`);
    await write(verb);
    await runRepair(mortar, ['replication-broken', session]);
    // Only a new worker is certain to notice the changes.
    if (verb === 'stop') await untilEqual();
  });

  test('a session that falls behind while the other cluster has no power is found, and the remedies make it catch up', {
    timeout: 4 * planLimitMs,
  }, async () => {
    await other.sh('sync --file-system /bricks/b1');
    await other.powerCut();
    await write('meanwhile');
    const behind = await explain('replication-behind');
    // The finding may be older than the outage.
    await mortar.until('the interruption', async () => (await replica()).state !== 'active');
    await other.boot();
    // XFS leaves empty files if their data was not on the disk. Which ones depends on the time of the power cut, so all are emptied here.
    if (areCopiesLost) {
      await other.sh(
        "find /bricks/b1/copy -name .glusterfs -prune -o -type f -exec truncate --size 0 '{}' +",
      );
    }
    await mount(other, 'copy');
    await followRemedy(mortar, session, behind).catch(async (error: unknown) => {
      // A session that has caught up meanwhile has nothing to repair.
      if (await printed('replication-behind')) throw error;
    });
    if (areCopiesLost) await followRemedy(mortar, session, await explain('replica-differs'));
    await untilEqual();
    // Agents look at their bricks every 30 seconds. If a comparison had no file, as after a stalled worker, the next is five minutes later.
    const recovered = await mortar.until(
      'the findings to end',
      async () => {
        const found = await replica();
        return found.findings.length === 0 && found.check?.files > 0 && found;
      },
      2 * planLimitMs,
    );
    expect(recovered).toMatchObject({ state: 'active', behindSince: null, check: { differing: [] } });
  });
});
