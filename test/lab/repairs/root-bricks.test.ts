// Volumes that were created by hand on root filesystems, as in the usual recipe for Docker Swarm, are changed like any others.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, type Shape, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, startMortarLab, untilReported, writerProgram } from '../mortar.ts';

const mebibyte = 1024 ** 2;

describeLab('bricks on root filesystems', () => {
  let mortar: MortarLab;
  let first: Server;
  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'root-bricks', servers: 3, slots: ['/bricks/b1'], diskSizeBytes: 600 * mebibyte },
      layout: { bricks: 'root' },
      agentLines: ['[root_slot]', 'path = "/srv/offered"'],
    });
    first = mortar.lab.server(1);
    // More than a disk holds, so plans must tell the system's files from those of bricks.
    for (const server of mortar.lab.servers) await server.sh('fallocate -l 550M /opt/system');
    await create('swarm', 'replica 3', 3);
    await create('seed', 'distribute', 1);
  });
  afterAll(() => mortar?.stop());

  async function create(name: string, shape: Shape, bricks: number): Promise<void> {
    await makeVolume(mortar.lab.servers, { name, shape, slot: '/srv' });
    await first.sh(`${writerProgram} write /mnt/${name} /opt/${name}.jsonl ${8 * mebibyte} 1000000000`);
    await untilReported(mortar, name, bricks);
  }

  /** Returns `gluster volume info` afterwards. */
  async function change(name: string, request: object): Promise<string> {
    await carryOut(mortar, `/v1/volumes/${name}/plans`, request);
    await expectVerified(first.sh(`${writerProgram} verify /mnt/${name} /opt/${name}.jsonl`));
    return first.sh(`gluster volume info ${name}`);
  }

  const succeeds = (...words: string[]) =>
    mortar.until(words.join(' '), async () => {
      const { code, stdout, stderr } = await runMortar(words, { url: mortar.url });
      if (code !== 0) throw new Error(stdout + stderr);
      return true;
    });

  test('have the space that a client sees, and allow a maintenance', async () => {
    await mortar.until('the space of df', async () => {
      const { freeBytes } = await spaceOf(first, '/mnt/swarm');
      return Math.abs((await mortar.get('/v1/volumes/swarm')).space.freeBytes - freeBytes) < 2 * mebibyte;
    });
    await succeeds('maintenance', 'gluster2', '--check');
  });

  test('leave the root by an expansion and a shrink', async () => {
    expect(await change('seed', { goal: 'grow' })).not.toContain('/srv/offered');
    expect(await change('seed', { goal: 'shrink', subvolume: 0 })).not.toContain('/srv/');
  });

  test('are replaced by a disk, and that by a root slot with a reserve', async () => {
    const replace = (path: string) =>
      change('swarm', { goal: 'replace-brick', brick: { host: 'gluster2', path } });
    expect(await replace('/srv/swarm-1')).toContain('gluster2:/bricks/b1/swarm-1');
    expect(await replace('/bricks/b1/swarm-1')).toMatch(
      /gluster2:\/srv\/offered\/swarm-1.*storage\.reserve: 10\n/s,
    );
    await succeeds('health');
  });

  test('take no space from the disks of a volume in mode auto until an operator approves', async () => {
    const { servers } = mortar.lab;
    for (const server of servers) await server.sh('rm /opt/system');
    const bricks = servers.map(({ host }) => `${host}:/bricks/b1/tight`).join(' ');
    await first.sh(`gluster --mode=script volume create tight replica 3 ${bricks}; gluster volume start tight
      gluster volume set tight user.mortar-check-io off # The roots have ext4, and the disks XFS.
      mkdir /mnt/tight; mount -t glusterfs ${first.host}:/tight /mnt/tight
      fallocate -l $(( $(stat -f -c '(%a - %b * 15 / 100) * %S' /mnt/tight) )) /mnt/tight/film`);
    await untilReported(mortar, 'tight', 3);
    await succeeds('policy', 'tight', '--set', 'mode=auto', 'limits.maxBricks=6', 'holdSeconds=0');
    const newestPlan = (): Promise<string> =>
      mortar.until(
        'a plan for tight',
        async () => (await mortar.get('/v1/volumes/tight')).decision.plan ?? false,
      );
    const { status, risks } = await mortar.get(`/v1/plans/${await newestPlan()}`);
    expect([status, risks]).toEqual([
      'proposed',
      expect.arrayContaining([expect.objectContaining({ code: 'reserve-raised' })]),
    ]);
    // More than the new reserve would leave.
    const { sizeBytes, freeBytes } = await spaceOf(first, '/mnt/tight');
    expect(freeBytes / sizeBytes).toBeGreaterThan(0.12);
    await first.sh('dd if=/dev/zero of=/mnt/tight/log bs=1M count=48 conv=fsync; rm /mnt/tight/log');
    expect(await first.sh('gluster volume info tight')).not.toContain('storage.reserve');

    // While the log filled the bricks, the reserve was impossible, so the proposal may be a new one.
    await carryOut(mortar, '/v1/volumes/tight/plans', { goal: 'grow' });
    expect(await first.sh('gluster volume info tight')).toMatch(
      /\/srv\/offered\/tight.*storage\.reserve: 10\n/s,
    );
  });
});
