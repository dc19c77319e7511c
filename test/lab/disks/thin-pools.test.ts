// Real thin pools on a virtual machine. films is made by hand in vg/pool, and logs by the LVM provider in vg/small. Both have a thin volume
// of 1 GiB in a pool of 256 MiB. The client is a container.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runStep } from '../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../agent/privileged/orders/table.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Command } from '../../../shared/runtime/run-command.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';
import { runRepair } from '../remedies/run-repair.ts';

const MiB = 1024 ** 2;
const limitMs = 1_800_000;
const automatic = ['mode=auto', 'limits.maxBricks=1', 'thinPools.allow=vg/pool,vg/small'].map(
  (each) => `--set=${each}`,
);

describeLab('thin pools', () => {
  let mortar: MortarLab;
  let guest: Server;
  let client: Server;
  let files = 0;

  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'thin-pools', servers: 2, virtualMachines: 1, clients: 1, disks: 1, slots: [] },
      diskSizeBytes: 4096 * MiB,
      coordinatorLines: ['[disks]', 'volume_group = "vg"', 'thin_pool = "small"', 'size = "1GiB"'],
    });
    [guest, client] = [mortar.lab.server(1), mortar.lab.server(2)];
    await guest.sh('vgcreate vg /dev/vdb; lvcreate -L 256m -T vg/small');
    await guest.sh('lvcreate -L 256m -T vg/pool -V 1g -n b1');
    await guest.sh(`mkfs.xfs -q /dev/vg/b1; mkdir -p /bricks/b1
      echo '/dev/vg/b1 /bricks/b1 xfs defaults 0 0' >>/etc/fstab; mount /bricks/b1`);
    await makeVolume([guest], { name: 'films', shape: 'distribute', slot: '/bricks/b1' });
    await mount('films');
  }, limitMs);
  afterAll(() => mortar?.stop());

  async function command(...words: string[]): Promise<string> {
    const { code, stdout, stderr } = await runMortar(words, { url: mortar.url });
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  async function mount(volume: string): Promise<void> {
    await untilReported(mortar, volume, 1);
    await client.sh(`mkdir /mnt/${volume}; ${mountCommand(guest, volume, `/mnt/${volume}`)}`);
  }

  /** Writes 4 MiB. The pause stands for the slowness of the emulated server, on which LVM takes seconds. */
  async function write(volume: string, pauseSeconds = 1): Promise<void> {
    const path = `/mnt/${volume}/${++files}`;
    await client.sh(`head -c 4M /dev/urandom >/opt/file; echo "$(md5sum </opt/file | cut -c-32)  ${path}" >>/opt/sums
      dd if=/opt/file of=${path} bs=1M conv=fsync status=none; sleep ${pauseSeconds}`);
  }

  async function findingAbout(pool: string): Promise<Record<string, string> | undefined> {
    const { items } = await mortar.get('/v1/findings');
    return items.find(({ subject }: { subject: string }) => subject === `${guest.name}:${pool}`);
  }

  const sizeOf = async (volume: string, field = 'lv_size'): Promise<number> =>
    Number(await guest.sh(`lvs --noheadings --nosuffix --units=b -o ${field} ${volume}`));

  test('limit the space that Mortar shows', async () => {
    const { space } = await mortar.get('/v1/volumes/films');
    expect(space.sizeBytes).toBe(256 * MiB);
    expect(space.freeBytes).toBeLessThan(200 * MiB);
    expect(await command('df')).toMatch(/gluster1:vg\/pool +thin-pool +256/);
  });

  test('get the blocks of deleted files back', async () => {
    await command('policy', 'films', '--set=mode=off');
    await guest.sh('dd if=/dev/zero of=/bricks/b1/old bs=1M count=150 oflag=direct; rm /bricks/b1/old; sync');
    await mortar.until('the warning', async () => (await findingAbout('vg/pool'))?.code === 'thin-pool-low');
    await command('policy', 'films', ...automatic);
    await mortar.until('the trim', async () => (await findingAbout('vg/pool')) === undefined);
    expect(await sizeOf('vg/pool')).toBe(256 * MiB);
  });

  test('are extended in time while a client writes twice their size', { timeout: limitMs }, async () => {
    for (let written = 0; written < 512; written += 4) await write('films');
    expect(await sizeOf('vg/pool')).toBeGreaterThan(576 * MiB);
    expect(await guest.sh('dmesg')).not.toContain('(error IO)');
  });

  test('get more metadata and data in one step, once', async () => {
    const step = {
      kind: 'extend-thin-pool',
      pool: 'vg/pool',
      dataBytes: 2048 * MiB,
      metadataBytes: 16 * MiB,
    };
    const edges = {
      runCommand: ({ file, args }: Command) => guest.run([file, ...args]),
    } as unknown as VerbEdges;
    expect(await runStep(step as Step, edges)).toMatchObject({ kind: 'done' });
    expect(await runStep(step as Step, edges)).toMatchObject({ message: 'already done' });
    expect(await sizeOf('vg/pool', 'lv_metadata_size')).toBe(16 * MiB);
    expect(await runStep({ ...step, pool: 'vg/b1' } as Step, edges)).toMatchObject({ kind: 'refused' });
  });

  test('let an expansion enlarge a thin volume', async () => {
    await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect((await spaceOf(client, '/mnt/films')).sizeBytes).toBeGreaterThan(1400 * MiB);
  });

  test('get thin volumes from the provider', { timeout: limitMs }, async () => {
    const path = join(mortar.directory, 'cluster.toml');
    const server = `[[servers]]\nname = "${guest.name}"\naddress = "${guest.address}"`;
    await writeFile(
      path,
      `${server}\n[[volumes]]\nname = "logs"\ntype = "distribute"\nsubvolumes = 1\nallow = ["${client.address}"]\n`,
    );
    await command('apply', '-f', path, '--wait');
    expect(await guest.sh('lvs --noheadings -o pool_lv $(findmnt -no SOURCE /bricks/mortar-1)')).toContain(
      'small',
    );
    await mount('logs');
  });

  test('are critical before a write is lost if their group has no room', { timeout: limitMs }, async () => {
    await guest.sh('lvcreate -l 100%FREE -n rest vg');
    await command('policy', 'logs', ...automatic);
    await guest.sh('dd if=/dev/zero of=/bricks/mortar-1/other bs=1M count=130 oflag=direct');
    // A write to the full pool fails, which ends the loop too.
    while ((await findingAbout('vg/small'))?.severity !== 'critical') await write('logs', 4);
    const finding = await findingAbout('vg/small');
    expect(finding?.sentence).toContain('cannot be extended: the volume group vg has only 0 B free');
    expect(await guest.sh('dmesg')).not.toContain('(error IO)');
  });

  test('are extended by a repair without permission in the policy', async () => {
    await command('policy', 'logs', '--set=thinPools.allow=none');
    await guest.sh('lvremove --yes vg/rest');
    await runRepair(mortar, ['thin-pool-full', `${guest.name}:vg/small`]);
    expect(await sizeOf('vg/small')).toBeGreaterThan(256 * MiB);
  });

  test('have all files after a reboot', { timeout: limitMs }, async () => {
    await client.sh('umount /mnt/films /mnt/logs');
    await guest.reboot();
    for (const volume of ['films', 'logs'])
      await mortar.until(volume, () => client.sh(mountCommand(guest, volume, `/mnt/${volume}`)), planLimitMs);
    await expectIntact(() => client.sh('md5sum --quiet -c /opt/sums', { timeoutMs: limitMs }));
  });
});
