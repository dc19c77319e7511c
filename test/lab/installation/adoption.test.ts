// Adopts a pool that was created by hand, with addresses instead of names: nothing in it may change. Then the coordinator loses its
// database, which is restored as the guide describes, and the volume is expanded.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { waitUntilConnected } from '../machinery/cluster/gluster-pool.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, startMortarLab } from '../mortar.ts';

const units = 'mortar-agent mortar-privileged';
/** Everything that an adoption must not change: Gluster's files, names, mounts, firewall rules, and the content of the disks. */
const look = `
  cd /var/lib/glusterd
  cat vols/old/info vols/old/cksum peers/* glusterd.info /etc/hosts /etc/fstab
  nft list ruleset
  ls -A /etc/systemd/system /bricks/b1 /bricks/b2 /mnt/old
  gluster volume info`;

describeLab('a pool that was made by hand', () => {
  let mortar: MortarLab;
  let servers: readonly Server[];
  let before: string[];
  const looks = () => Promise.all(servers.map((server) => server.sh(look)));
  const run = (...args: string[]) => runMortar(args, { url: mortar.url });

  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'adoption', servers: 3, disks: 2, diskSizeBytes: 400 * 1024 ** 2, isBare: true },
      slots: ['/bricks/b1', '/bricks/b2'],
    });
    ({ servers } = mortar.lab);
    await mortar.stopCoordinator();
    const [first] = servers as [Server];
    for (const server of servers) {
      await server.sh(`systemctl stop ${units}`);
      await server.formatDisk(1, '/bricks/b1');
      await server.formatDisk(2, '/bricks/b2');
      await server.sh('systemctl enable --quiet --now glusterd; mkdir -p /mnt/old');
    }
    for (const { address } of servers.slice(1)) await first.sh(`gluster --mode=script peer probe ${address}`);
    await waitUntilConnected(servers);
    const bricks = servers.map(({ address }) => `${address}:/bricks/b1/data`).join(' ');
    await first.sh(`
      command gluster --mode=script volume create old replica 3 ${bricks}
      gluster --mode=script volume set old performance.cache-size 64MB
      gluster --mode=script volume start old
      mount -t glusterfs ${first.address}:/old /mnt/old
      echo kept >/mnt/old/file`);
    before = await looks();
    await mortar.startCoordinator();
    await Promise.all(servers.map((server) => server.sh(`systemctl start ${units}`)));
  });
  afterAll(() => mortar?.stop());

  test('is known as it is, and nothing of it is changed', async () => {
    const volume = await mortar.until('a decision about the volume', async () => {
      const { status, body } = await mortar.send('GET', '/v1/volumes/old');
      return (
        status === 200 &&
        body.bricksUp.up === 3 &&
        body.isConsistent === true &&
        body.decision !== null &&
        body
      );
    });
    const names = servers.map(({ name }) => name);
    expect(volume.subvolumes).toHaveLength(1);
    expect(
      volume.subvolumes[0].bricks.map(({ server, isUp }: { server: string; isUp: boolean }) => [
        server,
        isUp,
      ]),
    ).toEqual(names.map((name) => [name, true]));
    const plans = async () => (await mortar.get('/v1/plans')).items;
    await mortar.until('the proposal to close it', async () => (await plans()).length > 0);
    expect(await plans()).toMatchObject([{ id: expect.stringMatching(/^repair-old-/), status: 'proposed' }]);
    expect(await looks()).toEqual(before);
  });

  test('has its policies back from a backup after its coordinator’s database was damaged', async () => {
    expect(await run('policy', 'old', '--set', 'level.freePercent=17')).toMatchObject({ code: 0 });
    const { stdout } = await run('backup', '--json');
    const { file } = JSON.parse(stdout);
    await mortar.stopCoordinator('SIGKILL');
    const state = join(mortar.directory, 'state');
    await writeFile(join(state, 'intents.db'), 'x'.repeat(8192));
    await expect(mortar.startCoordinator()).rejects.toThrow(
      `mortar coordinator restore ${file} --state-directory ${state}`,
    );
    expect(await run('restore', file, '--state-directory', state)).toMatchObject({ code: 0, stderr: '' });
    await mortar.startCoordinator();
    expect(await mortar.get('/v1/volumes/old/policy')).toMatchObject({
      policy: { level: { freePercent: 17 } },
    });
    expect(await run('server', 'confirm', '--all')).toMatchObject({ code: 0 });
    expect(await run('thaw', '--yes')).toMatchObject({ code: 0 });
  });

  // The orders come from the restored coordinator: the agents know its key and accept its epoch.
  test('grows by a brick set of its own shape', async () => {
    const plan = await carryOut(mortar, '/v1/volumes/old/plans', { goal: 'grow' });
    expect(plan).toMatchObject({ status: 'done', message: null });
    await expectIntact(async () =>
      expect(await servers[0]?.sh('gluster volume info old; cat /mnt/old/file')).toMatch(
        /Number of Bricks: 2 x 3 = 6[\s\S]*kept\n$/,
      ),
    );
  });
});
