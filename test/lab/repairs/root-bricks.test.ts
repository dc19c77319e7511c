// Volumes that were created by hand on root filesystems, as in the usual recipe for Docker Swarm, are changed like any others.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectVerified } from '../machinery/clients/expect-intact.ts';
import { makeVolume, type Shape, skipLinkCheck, spaceOf } from '../machinery/cluster/volume.ts';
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
    await first.sh(
      `${skipLinkCheck(name)}; ${writerProgram} write /mnt/${name} /opt/${name}.jsonl ${8 * mebibyte} 1000000000`,
    );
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
});
