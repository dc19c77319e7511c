// What may be formatted and what not, on real loop devices with real signatures. Nothing here formats anything but these.
import { spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  type DeclaredDisk,
  type DiskEdges,
  systemDisks,
} from '../../../../agent/privileged/disks/disk-edges.ts';
import { judgeDisk } from '../../../../agent/privileged/disks/judge-disk.ts';
import { writeMountUnit } from '../../../../agent/privileged/disks/mount-unit.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { lookAtDisks } from '../../../../agent/privileged/observers/look-at-disks.ts';
import { mountUnitName } from '../../../../shared/lib/mount-unit-name.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { canMakeLoopDisks, type LoopDisk, makeLoopDisk, run } from './loop-disk.ts';

const readHere = () => readMounts(systemFilesystem);
const MiB = 1024 ** 2;
const sizeBytes = 512 * MiB;
const uuid = '11111111-2222-4333-8444-555555555555';

describe.skipIf(!canMakeLoopDisks())('a declared disk', () => {
  let root: string;
  let disk: LoopDisk;
  let edges: DiskEdges;
  let declared: DeclaredDisk;
  const others: (() => void)[] = [];

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'mortar-disks-'));
    disk = makeLoopDisk(sizeBytes);
    declared = {
      mountPoint: join(root, 'slot') as AbsolutePath,
      device: disk.device as AbsolutePath,
      serial: null,
      sizeBytes,
      hasPartition: false,
    };
    const fstabPath = join(root, 'fstab');
    edges = {
      ...{ ...systemDisks, procDirectory: '/proc', unitDirectory: root, fstabPath },
      ...{ declared: () => [declared], runCommand, filesystem: systemFilesystem, readMounts: readHere },
    };
  });
  afterEach(() => {
    for (const undo of others.splice(0).reverse()) undo();
    disk.close();
    rmSync(root, { recursive: true });
  });

  const write = (offset: number, bytes: Buffer | string): void => {
    const file = openSync(disk.device, 'r+');
    writeSync(file, typeof bytes === 'string' ? Buffer.from(bytes, 'latin1') : bytes, 0, undefined, offset);
    closeSync(file);
  };
  const judge = () => judgeDisk(declared, edges);

  test('with nothing on it is blank, and the look at it changes nothing', async () => {
    expect(await judge()).toMatchObject({ kind: 'blank', device: { path: disk.device, sizeBytes } });
    expect(await judge()).toMatchObject({ kind: 'blank' });
    expect(await lookAtDisks(edges, createOneAtATime(createManualClock()))).toEqual([
      {
        ...{ mountPoint: declared.mountPoint, device: disk.device, hasPartition: false, state: 'blank' },
        sentence: `${disk.device} is blank and may be formatted`,
        ...{ deviceNumber: expect.stringMatching(/^7:\d+$/), sizeBytes, serial: null },
      },
    ]);
  });

  test('is reported with its large sectors', async () => {
    disk.close();
    disk = makeLoopDisk(sizeBytes, false, 4096);
    declared.device = disk.device as AbsolutePath;
    expect(await lookAtDisks(edges, createOneAtATime(createManualClock()))).toMatchObject([
      { state: 'blank', sectorBytes: 4096 },
    ]);
  });

  test('is found by a link to it, as udev makes them', async () => {
    const link = join(root, 'by-id');
    run('ln', '-s', disk.device, link);
    declared.device = link as AbsolutePath;
    expect(await judge()).toMatchObject({ kind: 'blank', device: { path: disk.device } });
  });

  test.each<[string, () => void, RegExp]>([
    [
      'ext4',
      () => run('mkfs.ext4', '-q', '-L', 'home', disk.device),
      /is not blank: it has ext4 “home” \(UUID \S+\)/,
    ],
    ['swap', () => run('mkswap', '-L', 'swap1', disk.device), /it has swap “swap1”/],
    ['a physical volume of LVM', () => write(512, lvmLabel()), /it has LVM2_member/],
    [
      'LUKS',
      () => write(0, Buffer.concat([Buffer.from('LUKS\xba\xbe\x00\x01', 'latin1'), Buffer.alloc(584)])),
      /it has crypto_LUKS/,
    ],
    ['a table of DOS', () => write(510, '\x55\xaa'), /it has dos/],
    ['an XFS whose checksum is wrong', () => write(0, xfsSuperblock()), /it has xfs/],
    ['encrypted data without a header', () => write(0, randomBytes(4096)), /it begins with random data/],
  ])('with %s on it is refused, with what was found', async (_, put, sentence) => {
    put();
    expect(await judge()).toMatchObject({ kind: 'refused', sentence: expect.stringMatching(sentence) });
  });

  test.each<[string, () => void, RegExp]>([
    [
      'is not there',
      () => Object.assign(declared, { device: '/dev/mortar-none' }),
      /^there is no \/dev\/mortar-none$/,
    ],
    [
      'is a file',
      () => Object.assign(declared, { device: '/etc/passwd' }),
      /^\/etc\/passwd is not a block device$/,
    ],
    [
      'has another size',
      () => Object.assign(declared, { sizeBytes: sizeBytes + 512 }),
      /has 536870912 bytes, but 536871424 bytes are declared/,
    ],
    [
      'has no serial number',
      () => Object.assign(declared, { serial: 'S1' }),
      /has no serial number, but S1 is declared/,
    ],
    [
      'is named in fstab',
      () => writeFileSync(edges.fstabPath, `# disks\n${disk.device} /home ext4 defaults 0 2\n`),
      /fstab has a line for \/dev\/loop\d+, on \/home/,
    ],
    [
      'has its place named in fstab',
      () => writeFileSync(edges.fstabPath, `UUID=1 ${declared.mountPoint} xfs defaults 0 0\n`),
      /fstab has a line for .*: UUID=1/,
    ],
    [
      'has its place named in fstab with a slash at the end',
      () => writeFileSync(edges.fstabPath, `UUID=1 ${declared.mountPoint}/ xfs defaults 0 0\n`),
      /fstab has a line for .*: UUID=1/,
    ],
    [
      'would hide files',
      () => mkdirSync(join(declared.mountPoint, 'precious'), { recursive: true }),
      /is not empty, and a mount would hide/,
    ],
    [
      'has a unit that an operator wrote',
      () => writeFileSync(join(root, mountUnitName(declared.mountPoint)), '[Mount]\n'),
      /there is a unit .*, which is not Mortar's/,
    ],
    [
      'is another loop device’s',
      () => others.push(loopOn(disk.device)),
      /is held by the loop device loop\d+/,
    ],
    [
      'is opened exclusively',
      () => others.push(claim(disk.device)),
      /is in use by a program, or mounted where it cannot be seen/,
    ],
  ])('that %s is refused', async (_, arrange, sentence) => {
    arrange();
    expect(await judge()).toMatchObject({ kind: 'refused', sentence: expect.stringMatching(sentence) });
  });

  test('that another program claims for a moment, as udev does, is not refused', async () => {
    const release = claim(disk.device);
    setTimeout(release, 300);
    expect(await judge()).toMatchObject({ kind: 'blank' });
  });

  test('that cannot be read is not blank, although wipefs finds no signature on it', async () => {
    const broken = makeLoopDisk(sizeBytes, true);
    others.push(() => broken.close());
    declared.device = broken.device as AbsolutePath;
    await expect(judge()).rejects.toThrow(`cannot read ${broken.device}`);
    const [seen] = await lookAtDisks(edges, createOneAtATime(createManualClock()));
    expect(seen).toMatchObject({
      state: 'refused',
      sentence: expect.stringContaining(`cannot read ${broken.device}`),
    });
    expect(seen).not.toHaveProperty('isMissing');
  });

  test('that is not attached is reported as missing', async () => {
    declared.device = join(root, 'detached') as AbsolutePath;
    expect(await lookAtDisks(edges, createOneAtATime(createManualClock()))).toMatchObject([
      { isMissing: true },
    ]);
  });

  test('that is too small for XFS is refused', async () => {
    const tiny = makeLoopDisk(200 * MiB);
    others.push(() => tiny.close());
    declared = { ...declared, device: tiny.device as AbsolutePath, sizeBytes: null };
    expect(await judge()).toMatchObject({
      kind: 'refused',
      sentence: expect.stringMatching(/only 200 MiB, but XFS requires 302 MiB/),
    });
  });

  test('that is mounted elsewhere is refused', async () => {
    run('mkfs.ext4', '-q', disk.device);
    edges.readMounts = async () => {
      const number = run('stat', '--format', '%Hr:%Lr', disk.device).trim();
      const table = await readHere();
      const mount = { ...table.visible[0]!, deviceNumber: number, mountPoint: '/home' };
      return { ...table, visible: [...table.visible, mount] };
    };
    expect(await judge()).toMatchObject({ kind: 'refused', sentence: `${disk.device} is mounted on /home` });
  });

  test('whose own partition cannot be read is not taken for one without a filesystem', async () => {
    declared.hasPartition = true;
    await writeMountUnit({ mountPoint: declared.mountPoint, device: disk.device, uuid }, edges);
    run('addpart', disk.device, '1', '2048', '819200');
    // Only the kernel has the partition, because the machine may lack a program that writes the table.
    edges.runCommand = async (command) => {
      const result = await runCommand(command);
      const stdout = command.file.endsWith('blkid') ? `PTUUID=${uuid}` : '{"signatures":[{"type":"gpt"}]}';
      return command.args.at(-1) === disk.device ? { ...result, stdout } : result;
    };
    expect(await judge()).toMatchObject({
      kind: 'begun',
      target: { path: `${disk.device}p1` },
      filesystem: 'none',
    });
    edges.devices = { ...edges.devices, read: () => Promise.reject(new Error('EIO')) };
    await expect(judgeDisk(declared, edges)).rejects.toThrow(`cannot read ${disk.device}p1`);
  });

  test('with Mortar’s own XFS on it has been begun, and with another’s it is refused', async () => {
    write(0, xfsSuperblock());
    await writeMountUnit({ mountPoint: declared.mountPoint, device: disk.device, uuid }, edges);
    expect(await judge()).toMatchObject({ kind: 'begun', target: { path: disk.device }, filesystem: 'made' });
    write(126, '\x01');
    expect(await judge()).toMatchObject({ kind: 'begun', filesystem: 'half-made' });
    const other = uuid.replace('1', '2');
    await writeMountUnit({ mountPoint: declared.mountPoint, device: disk.device, uuid: other }, edges);
    expect(await judge()).toMatchObject({ kind: 'refused', sentence: expect.stringContaining(uuid) });
  });
});

/** A label as pvcreate writes it, with LVM's own checksum. */
function lvmLabel(): Buffer {
  const label = Buffer.alloc(512);
  label.write('LABELONE', 0, 'latin1');
  label.writeBigUInt64LE(1n, 8);
  label.writeUInt32LE(32, 20);
  label.write('LVM2 001', 24, 'latin1');
  label.write('abcdefghijklmnopqrstuvwxyz012345', 32, 'latin1');
  let crc = 0xf597a6cf;
  for (const byte of label.subarray(20)) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  label.writeUInt32LE(crc >>> 0, 16);
  return label;
}

/** Enough of an XFS for wipefs to know it: 4096 blocks of 4 KiB in one group, inodes of 512 bytes, version 4. */
function xfsSuperblock(): Buffer {
  const block = Buffer.alloc(512);
  block.write('XFSB', 0, 'latin1');
  block.writeUInt32BE(4096, 4);
  block.writeBigUInt64BE(131_072n, 8);
  block.write(uuid.replaceAll('-', ''), 32, 'hex');
  block.writeUInt32BE(1, 80);
  block.writeUInt32BE(32_768, 84);
  block.writeUInt32BE(4, 88);
  block.writeUInt32BE(16_384, 96);
  block.writeUInt16BE(0xb4a4, 100);
  block.writeUInt16BE(512, 102);
  block.writeUInt16BE(512, 104);
  block.writeUInt16BE(8, 106);
  Buffer.from([12, 9, 9, 3, 15, 0, 0, 25]).copy(block, 120);
  return block;
}

function loopOn(device: string): () => void {
  const second = run('losetup', '--find', '--show', device).trim();
  return () => void spawnSync('/usr/sbin/losetup', ['--detach', second]);
}

/** As mount, swapon and LVM claim a disk. */
function claim(device: string): () => void {
  const file = openSync(device, 0o200);
  return () => closeSync(file);
}
