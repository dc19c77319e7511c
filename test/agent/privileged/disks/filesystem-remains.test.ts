// Real filesystems in image files, which no record knows: damaged ones are not blank, and wiped ones are.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { whyDeadDisk } from '../../../../agent/privileged/disks/dead-disks.ts';
import { systemDevices } from '../../../../agent/privileged/disks/devices.ts';
import type { BlockDevice } from '../../../../agent/privileged/disks/find-block-device.ts';
import { run } from './loop-disk.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-remains-'));
const path = join(directory, 'disk');
afterAll(() => rmSync(directory, { recursive: true }));

const sh = (script: string): string => run('sh', '-ec', script, path);
const zero = (size: string): string => sh(`dd if=/dev/zero of=$0 bs=${size} count=1 conv=notrunc`);
const create = (mebibytes: number, command: string): string =>
  sh(`rm -f $0; truncate -s ${mebibytes}M $0; ${command} $0`);

function whyNotBlank(): Promise<string | null> {
  const device: Partial<BlockDevice> = { serials: [], sizeBytes: Number(sh('stat -c %s $0')) };
  return whyDeadDisk({ ...device, path } as BlockDevice, [], systemDevices);
}

describe.each([
  ['mkfs.ext4', '', 1024, '4K', 'e2fsck'],
  ['mkfs.ext4', '-b 1024', 310, '16M', 'e2fsck'],
  ['mkfs.xfs', '', 1001, '512', 'xfs_repair'],
  ['mkfs.xfs', '-d agcount=16,su=64k,sw=4', 3001, '16M', 'xfs_repair'],
  ['mkfs.btrfs', '', 1024, '1M', 'btrfs rescue super-recover'],
])('%s %s', (program, options, mebibytes, damage, checker) => {
  test(`needs its checker after ${damage} of zeros`, async () => {
    create(mebibytes, `${program} -q ${options}`);
    zero(damage);
    expect(sh('wipefs $0')).toBe('');
    expect(await whyNotBlank()).toContain(`which ${checker} may restore`);
  });

  test('is blank after wipefs', async () => {
    create(mebibytes, `${program} -q ${options}`);
    sh('wipefs -a $0');
    expect(await whyNotBlank()).toBeNull();
  });
});

test('a damaged partition is found, and the advice makes it blank', async () => {
  create(1024, 'mkfs.ext4 -q -b 4096 -E offset=1048576');
  zero('2M');
  const why = await whyNotBlank();
  expect(why).toContain('a damaged ext4 filesystem');
  // Only a file is shortened by dd.
  sh(`${why?.split('needed: ')[1]?.replace('count=', 'conv=notrunc count=').replace('-f', '-fK')}`);
  expect(await whyNotBlank()).toBeNull();
});

test('an unused disk is blank', async () => {
  create(1024, ':');
  expect(await whyNotBlank()).toBeNull();
});
