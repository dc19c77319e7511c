// Reads the mounts of this process, which are those of the machine because its unit has no mount namespace.
import { MortarError } from '../../../shared/lib/errors.ts';
import { keepLast } from '../../../shared/lib/memoize.ts';
import { createMountTable, type MountTable } from '../../../shared/lib/mount-table.ts';
import { readTextFile } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';

/** Enough for about ten thousand mounts. */
const maxBytes = 4 * 1024 * 1024;

const tableIn = keepLast(createMountTable);

/** Returns the mount table in a mountinfo file, parsed only if its text has changed. Throws MortarError('bad-output'). */
export async function readMounts(filesystem: Filesystem, path = '/proc/self/mountinfo'): Promise<MountTable> {
  try {
    return tableIn(await readTextFile(filesystem, path, { maxBytes }));
  } catch (error) {
    throw new MortarError('bad-output', `cannot read the mounts from ${path}`, { cause: error });
  }
}
