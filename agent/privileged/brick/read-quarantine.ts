// Reads the corrupt files that the scrubber of `gluster volume bitrot` has found on a brick. Its `scrub status` would lock the volume.
import { join } from 'node:path';
import { type DamagedFile, mostDamagedFiles } from '../../../shared/model/report/damaged-files.ts';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { gfidLink } from './handles.ts';
import { bookkeepingPaths } from './own-entries.ts';

/** It has an entry for the gfid of each file. */
const { quarantine } = bookkeepingPaths;
const mostEntries = 1_000;

/** Can hang on a failed disk, so the caller must limit the time. */
export async function readCorruptFiles(brick: string, filesystem: Filesystem): Promise<DamagedFile[]> {
  const entries = await unlessMissing(readFirstNames(filesystem, join(brick, quarantine), mostEntries));
  const files: DamagedFile[] = [];
  for (const gfid of entries?.sort() ?? []) {
    const path = gfidLink(gfid);
    // The entry of a file stays after a rename has replaced the file.
    if ((await unlessMissing(filesystem.lstat(join(brick, path)))) !== null)
      files.push({ sign: 'corrupt', path, gfid });
    if (files.length === mostDamagedFiles) break;
  }
  return files;
}
