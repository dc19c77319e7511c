// What needs a kernel of its own: LVM, udev, the kernel's NFS client, and a real boot. The tests share one virtual machine, which boots twice.
// The second server is a container, and the NFS gateway.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runStep } from '../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../agent/privileged/orders/table.ts';
import { present } from '../../../shared/lib/assert.ts';
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import type { Command } from '../../../shared/runtime/run-command.ts';
import { runMortar } from '../../coordinator/cli/run-mortar.ts';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { makeVolume, mountCommand, spaceOf } from '../machinery/cluster/volume.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { readRecord } from '../machinery/host/lab-record.ts';
import { isAlive } from '../machinery/host/process-identity.ts';
import { tracesOf } from '../machinery/host/traces.ts';
import { printedMount } from '../machinery/operator/printed-mount.ts';
import { installOptional, provideOptional } from '../machinery/servers/optional-packages.ts';
import type { Server } from '../machinery/servers/server.ts';
import { carryOut, type MortarLab, planLimitMs, startMortarLab, untilReported } from '../mortar.ts';

const MiB = 1024 ** 2;

describeLab('a server with its own kernel', () => {
  let mortar: MortarLab;
  let guest: Server;
  let gateway: Server;

  beforeAll(async () => {
    mortar = await startMortarLab({
      ...{ name: 'own-kernel', servers: 2, virtualMachines: 1, disks: 2, slots: [] },
      binds: [await provideOptional('bookworm', ['nfs-ganesha', 'nfs-ganesha-gluster'])],
      coordinatorLines: ['[disks]', 'volume_group = "bricks"', 'size = "512MiB"', 'max_size = "2GiB"'],
    });
    [guest, gateway] = [mortar.lab.server(1), mortar.lab.server(2)];
    await installOptional(gateway, ['nfs-ganesha']);
    await guest.sh('vgcreate bricks /dev/vdb');
  }, 1_800_000);
  afterAll(() => mortar?.stop());

  async function command(...words: string[]): Promise<string> {
    const { code, stdout, stderr } = await runMortar(words, { url: mortar.url });
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  }

  async function declare(...disks: string[]): Promise<void> {
    const server = ({ name, address }: Server): string =>
      `[[servers]]\nname = "${name}"\naddress = "${address}"`;
    const lines = [
      ...[server(guest), ...disks, server(gateway)],
      ...['[[volumes]]', 'name = "films"', 'type = "distribute"', 'subvolumes = 1'],
      `policy = { "placement.excludeServers" = ["${gateway.name}"] }`,
      ...['[nfs]', `gateways = ["${gateway.name}"]`],
    ];
    const path = join(mortar.directory, 'cluster.toml');
    await writeFile(path, lines.join('\n'));
    await command('apply', '-f', path, '--wait');
  }

  describe('a logical volume', () => {
    const runCommand = ({ file, args }: Command) => guest.run([file, ...args]);
    const provide = (sizeBytes: number | null, volumeGroup: string | null = 'bricks') =>
      runStep(
        {
          ...{ kind: 'provide-disk', server: 'any' as ServerName, name: 'mortar-any-1', volumeGroup },
          ...{ mountPoint: '/bricks/any' as AbsolutePath, sizeBytes },
        },
        { runCommand } as unknown as VerbEdges,
      );
    const deviceBytes = async (): Promise<number> =>
      Number(await guest.sh('blockdev --getsize64 /dev/bricks/mortar-any-1'));

    test('is created once, enlarged and removed', async () => {
      expect(await provide(50_000_001)).toMatchObject({ kind: 'done' });
      expect(await provide(50_000_001)).toEqual({ kind: 'done', message: 'already done' });
      expect(await deviceBytes()).toBe(48 * MiB);
      expect(await provide(100 * MiB)).toMatchObject({ kind: 'done' });
      expect(await deviceBytes()).toBe(100 * MiB);
      expect(await provide(null)).toMatchObject({ kind: 'done' });
      expect(await provide(null)).toEqual({ kind: 'done', message: 'already done' });
      await expect(deviceBytes()).rejects.toThrow('No such file');
    });

    test('is not created without space or without its group, and the reason is LVM’s', async () => {
      const full = await provide(10_000 * MiB);
      expect(full).toMatchObject({ kind: 'failed' });
      expect(full.message).toContain('insufficient free space');
      const missing = await provide(50 * MiB, 'missing');
      expect(missing).toMatchObject({ kind: 'busy' });
      expect(missing.message).toContain('Volume group "missing" not found');
      expect(await provide(50 * MiB, null)).toMatchObject({ kind: 'refused' });
    });
  });

  test('gets a formatted and mounted logical volume for a declared volume', async () => {
    await declare();
    expect(await guest.sh('findmnt -no SOURCE,FSTYPE /bricks/mortar-1')).toMatch(
      /^\/dev\/mapper\/bricks-\S+ +xfs/,
    );
    await gateway.sh(`mkdir /mnt/films; ${mountCommand(gateway, 'films', '/mnt/films')}`);
    await gateway.sh('head -c 4M /dev/urandom | tee /opt/film >/mnt/films/film');
  });

  test('has it enlarged while it is in use, beyond the first size of its disk', async () => {
    guest.growDisk(1, 2048 * MiB);
    await guest.sh('pvresize /dev/vdb');
    const enlargement = { goal: 'enlarge-disk', mount: '/bricks/mortar-1', sizeBytes: 1536 * MiB };
    await carryOut(mortar, `/v1/servers/${guest.name}/plans`, enlargement);
    await mortar.until('the larger device to be reported', async () => {
      const { body } = await mortar.send('POST', '/v1/volumes/films/plans', { goal: 'grow' });
      return JSON.stringify(body).includes('grow-filesystem');
    });
    await carryOut(mortar, '/v1/volumes/films/plans', { goal: 'grow' });
    expect((await spaceOf(gateway, '/mnt/films')).sizeBytes).toBeGreaterThan(1400 * MiB);
  });

  test('has a disk found by its serial number, and partitioned while udev watches it', async () => {
    await declare('[[servers.disks]]', 'serial = "LAB-2"', 'partition = true', 'mount = "/bricks/b2"');
    expect(await guest.sh('findmnt -no SOURCE /bricks/b2')).toBe('/dev/vdc1\n');
  });

  test('mounts a share over NFS with the printed command', async () => {
    await gateway.formatDisk(1, '/bricks/b1');
    await makeVolume([gateway], { name: 'shared', shape: 'distribute', slot: '/bricks/b1' });
    await untilReported(mortar, 'shared', 1);
    await command(
      'share',
      'create',
      'photos',
      '--volume=shared',
      '--size=64MiB',
      `--allow=${guest.address}`,
      '--nfs',
      '--yes',
    );
    const printed = printedMount(await command('shares', 'photos'), 'nfs4');
    await mortar.until('the export', () => guest.sh(printed.command));
    await guest.sh(`echo hello >/mnt/photos/hello; echo '${printed.fstab}' >>/etc/fstab`);
    expect((await spaceOf(guest, '/mnt/photos')).sizeBytes).toBe(64 * MiB);
    await expectIntact(async () =>
      expect(await gateway.readFile('/bricks/b1/shared-1/shares/photos/hello')).toBe('hello\n'),
    );
  });

  test('has its disks, its brick and the share back after a reboot, without help from the agent', async () => {
    await guest.sh('systemctl disable --quiet --no-reload mortar-agent mortar-privileged');
    await guest.reboot();
    await guest.sh('mountpoint /bricks/mortar-1; mountpoint /bricks/b2');
    await mortar.until('the share', () => guest.sh('mountpoint /mnt/photos'));
    await mortar.until('the brick', () => gateway.sh('touch /mnt/films/later'), planLimitMs);
    await expectIntact(() => gateway.sh('cmp /opt/film /mnt/films/film'));
    await expectIntact(async () => expect(await guest.readFile('/mnt/photos/hello')).toBe('hello\n'));
  });

  test('leaves nothing on this machine', async () => {
    const record = present(readRecord(mortar.lab.name), 'the record');
    const qemu = guest.init();
    expect(tracesOf(record)).toContain(`helper process ${qemu.pid}`);
    await mortar.stop();
    expect([isAlive(qemu), tracesOf(record)]).toEqual([false, []]);
  });
});
