// Reads the files of a brick that were deleted while a client has them open. GlusterFS keeps them in .glusterfs/unlink until they are closed.
import { join } from 'node:path';
import { type DeletedFiles, mostDeletedFiles } from '../../../shared/model/report/brick.ts';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { bookkeepingPaths } from './own-entries.ts';

const blockBytes = 512;

/** Can hang on a failed disk, so the caller must limit the time. */
export async function readDeletedFiles(path: string, filesystem: Filesystem): Promise<DeletedFiles> {
  const directory = join(path, bookkeepingPaths.unlinked);
  const found = { count: 0, bytes: 0 };
  for (const name of (await unlessMissing(readFirstNames(filesystem, directory, mostDeletedFiles))) ?? []) {
    const stats = await unlessMissing(filesystem.lstat(join(directory, name)));
    if (stats === null) continue;
    found.count += 1;
    found.bytes += (stats.blocks ?? 0) * blockBytes;
  }
  return found;
}
