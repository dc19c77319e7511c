// Follows a device of LVM, mdraid or dm-crypt down to the disks that it is made of.
import { join } from 'node:path';
import { readTextOrNull, unlessMissing } from '../../../shared/runtime/files.ts';
import type { DiskEdges } from './disk-edges.ts';
import { type BlockDevice, findBlockDevice } from './find-block-device.ts';

export interface DeviceStack {
  /** Null stands for one that is gone. */
  readonly disks: readonly (BlockDevice | null)[];
  /** Whether a thin pool of LVM lies in between. */
  readonly isThin: boolean;
}

export async function readDeviceStack(top: string, edges: DiskEdges): Promise<DeviceStack> {
  const { filesystem, sysDirectory } = edges;
  const disks: (BlockDevice | null)[] = [];
  let isThin = false;
  // The loop also visits what it adds, each device once.
  const paths = new Set([top]);
  for (const path of paths) {
    const found = await findBlockDevice(path, edges);
    if (!found.ok) {
      disks.push(null);
      continue;
    }
    const directory = join(sysDirectory, 'dev/block', found.device.number);
    const below = (await unlessMissing(filesystem.readdir(join(directory, 'slaves')))) ?? [];
    if (below.length === 0) disks.push(found.device);
    else
      isThin ||= /-tpool$/m.test((await readTextOrNull(filesystem, join(directory, 'dm/uuid'), 4096)) ?? '');
    for (const name of below) paths.add(`/dev/${name}`);
  }
  return { disks, isThin };
}
