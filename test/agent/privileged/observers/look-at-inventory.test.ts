// What is reported of undeclared disks: real loop devices with real signatures, and how often they are read.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type DeadDisk, systemDisks } from '../../../../agent/privileged/disks/disk-edges.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { chooseDisks, createInventory } from '../../../../agent/privileged/observers/look-at-inventory.ts';
import type { SeenDisk } from '../../../../shared/model/report/disk.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run } from '../disks/loop-disk.ts';

const sizeBytes = 64 * 1024 ** 2;

describe.skipIf(!canMakeLoopDisks())('the inventory', () => {
  let root: string;
  let disk: LoopDisk;
  /** How often the disk was read. */
  let reads: number;
  let dead: DeadDisk[];
  let look: () => Promise<SeenDisk[]>;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'mortar-inventory-'));
    disk = makeLoopDisk(sizeBytes);
    run('ln', '-s', disk.device, join(root, 'scsi-ACME'));
    reads = 0;
    dead = [];
    look = createInventory(
      {
        ...{ ...systemDisks, procDirectory: '/proc', fstabPath: join(root, 'fstab'), byIdDirectory: root },
        declared: () => [],
        dead: async () => dead,
        filesystem: systemFilesystem,
        readMounts: () => readMounts(systemFilesystem),
        runCommand: ((command) => {
          if (command.args.at(-1) === disk.device) reads += 1;
          return runCommand(command);
        }) as typeof runCommand,
      },
      createOneAtATime(createManualClock()),
    );
  });
  afterEach(() => {
    disk.close();
    rmSync(root, { recursive: true });
  });

  const own = async () => (await look()).find(({ device }) => device === disk.device);

  test('names a blank disk with its size and its links', async () => {
    expect(await own()).toEqual({
      ...{ device: disk.device, links: [join(root, 'scsi-ACME')], sizeBytes, serials: [], mountPoints: [] },
      ...{ isBlank: true, sentence: `${disk.device} is blank` },
    });
  });

  test('names sectors that are larger than usual', async () => {
    disk.close();
    disk = makeLoopDisk(sizeBytes, false, 4096);
    expect(await own()).toMatchObject({ isBlank: true, sectorBytes: 4096 });
  });

  test('reads a disk again only when something was written to it', async () => {
    await own();
    await own();
    expect(reads).toBe(1);
    run('mkfs.ext4', '-q', '-L', 'data', disk.device);
    expect(await own()).toMatchObject({
      isBlank: false,
      sentence: expect.stringMatching(/not blank: it has ext4 “data”/),
    });
    expect(reads).toBe(2);
  });

  test('does not take a disk that cannot be read for a blank one', async () => {
    const broken = makeLoopDisk(sizeBytes, true);
    try {
      const found = (await look()).find(({ device }) => device === broken.device);
      expect(found).toMatchObject({ isBlank: null, sentence: expect.stringContaining('cannot read') });
    } finally {
      broken.close();
    }
  });

  test('ignores the line of a dead disk in fstab, but not that it may be that disk', async () => {
    writeFileSync(join(root, 'fstab'), `${disk.device} /data xfs defaults 0 0\n`);
    expect(await own()).toMatchObject({ isBlank: false, sentence: expect.stringContaining('fstab') });
    const deadAs = (device: string) => [
      { mountPoint: '/data', uuid: null, devices: [{ device, serial: null }] },
    ];
    dead = deadAs('/dev/sdzz');
    expect(await own()).toMatchObject({ isBlank: true });
    dead = deadAs(disk.device);
    expect(await own()).toMatchObject({ isBlank: false, sentence: expect.stringContaining('xfs_repair') });
  });

  test('says who uses a disk, without reading it', async () => {
    run('mkfs.ext4', '-q', disk.device);
    run('mkdir', join(root, 'mnt'));
    run('mount', disk.device, join(root, 'mnt'));
    try {
      expect(await own()).toMatchObject({
        isBlank: false,
        sentence: `${disk.device} is mounted on ${join(root, 'mnt')}`,
        mountPoints: [join(root, 'mnt')],
      });
      expect(reads).toBe(0);
    } finally {
      run('umount', join(root, 'mnt'));
    }
  });
});

test('hundreds of logical volumes do not displace the disks', () => {
  const volumes = Array.from({ length: 600 }, (_, at) => ({ path: `/dev/dm-${at}` }));
  const disks = [{ path: '/dev/nvme0n1' }, { path: '/dev/sda' }];
  expect(chooseDisks([...volumes, ...disks])).toEqual([...volumes.slice(0, 510), ...disks]);
});
