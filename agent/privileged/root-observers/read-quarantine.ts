// Reads whether the scrubber of `gluster volume bitrot` has found corrupt files on a brick. Its `scrub status` would lock the volume.
import { join } from 'node:path';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';

const mostEntries = 1_000;

/** Can hang on a failed disk, so the caller must limit the time. */
export async function hasCorruptFiles(path: string, filesystem: Filesystem): Promise<boolean> {
  const store = join(path, '.glusterfs');
  const entries = await unlessMissing(readFirstNames(filesystem, join(store, 'quarantine'), mostEntries));
  // The entry of a file stays after a rename has replaced the file.
  for (const gfid of entries ?? []) {
    const link = join(store, gfid.slice(0, 2), gfid.slice(2, 4), gfid);
    if ((await unlessMissing(filesystem.lstat(link))) !== null) return true;
  }
  return false;
}
