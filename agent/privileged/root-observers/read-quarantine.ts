// Reads whether the scrubber of `gluster volume bitrot` has found corrupt files on a brick. Its `scrub status` would lock the volume.
import { join } from 'node:path';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { linkPath } from '../walk/look-at-entries.ts';

const mostEntries = 1_000;

/** Can hang on a failed disk, so the caller must limit the time. */
export async function hasCorruptFiles(path: string, filesystem: Filesystem): Promise<boolean> {
  const directory = join(path, '.glusterfs/quarantine');
  const entries = await unlessMissing(readFirstNames(filesystem, directory, mostEntries));
  // The entry of a file stays after a rename has replaced the file.
  for (const gfid of entries ?? []) {
    if ((await unlessMissing(filesystem.lstat(linkPath(path, gfid)))) !== null) return true;
  }
  return false;
}
