// The directory of this process with epoch, journal and the temporary files for get-state. Write access by others could delete the record
// of obeyed orders, so the permissions are checked each time.

import { dirname, join } from 'node:path';
import { MortarError } from '../../../shared/lib/errors.ts';
import { sweepUnfinished } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import { openFirstFormat } from '../../../shared/runtime/stored-format.ts';

/**
 * Creates `directory` and its parents, and an empty directory for temporary files in it. Returns the path of the latter. Throws
 * MortarError('bad-config') if other users can change the directory or its parent, and as `openFirstFormat` does.
 */
export async function openStateDirectory(filesystem: Filesystem, directory: string): Promise<string> {
  await filesystem.mkdir(directory, { recursive: true, mode: 0o755 });
  // /var/lib/mortar may be a link to a larger disk.
  const real = await filesystem.realpath(directory);
  for (const path of [dirname(real), real]) {
    const { uid, mode } = await filesystem.lstat(path);
    const isSticky = (mode & 0o1000) !== 0;
    if ((uid !== process.getuid?.() && uid !== 0) || ((mode & 0o022) !== 0 && !isSticky)) {
      throw new MortarError(
        'bad-config',
        `${path} can be changed by others; it must belong to root with mode 0755`,
      );
    }
  }
  await openFirstFormat(filesystem, directory);
  await sweepUnfinished(filesystem, directory);
  const scratch = join(directory, 'scratch');
  // Temporary files of a killed process are useless.
  await filesystem.rm(scratch, { recursive: true, force: true });
  await filesystem.mkdir(scratch, { mode: 0o700 });
  return scratch;
}
