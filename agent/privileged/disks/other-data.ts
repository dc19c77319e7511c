// Finds what a disk holds beside its bricks. Only the directories above the bricks are read.
import { dirname, join } from 'node:path';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import type { Mount } from '../../../shared/lib/parse-mountinfo.ts';
import { mostOtherData } from '../../../shared/model/report/brick.ts';
import { readFirstNames } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';

/** Returns some paths that belong to none of `bricks`; undefined if the mount does not show that. */
export async function findOtherData(
  { mountPoint, root }: Mount,
  bricks: readonly string[],
  filesystem: Filesystem,
): Promise<string[] | undefined> {
  // A bind mount shows only a part of the disk, and a symbolic link hides the place of a brick.
  if (root !== '/' || !bricks.every((path) => isWithin(path, mountPoint))) return undefined;
  const own = new Set([join(mountPoint, 'lost+found'), ...bricks]);
  const above = new Set<string>();
  for (const brick of bricks)
    for (let path = brick; path !== mountPoint; path = dirname(path)) above.add(dirname(path));
  const others: string[] = [];
  for (const directory of above) {
    const names = await readFirstNames(filesystem, directory, own.size + above.size + mostOtherData);
    others.push(
      ...names.map((name) => join(directory, name)).filter((path) => !own.has(path) && !above.has(path)),
    );
  }
  return others.sort().slice(0, mostOtherData);
}
