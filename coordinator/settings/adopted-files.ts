// The copies of secret files that a standby got from its leader. Each is below adopted/files of the state directory, at its original path.

import { constants } from 'node:fs/promises';
import { join } from 'node:path';
import { canAccess } from '../../shared/runtime/files.ts';

const folder = '/adopted/files/';

export function copyPath(stateDirectory: string, original: string): string {
  return join(stateDirectory, folder, join('/', original));
}

/** Returns `path` itself if it is not a copy. */
export function originalPath(path: string): string {
  const at = path.indexOf(folder);
  return at === -1 ? path : path.slice(at + folder.length - 1);
}

/** Returns the path of `original` as the file `naming` means it: a copy names copies. */
export function pathNamedBy(naming: string, original: string): string {
  const at = naming.indexOf(folder);
  return at === -1 ? original : copyPath(naming.slice(0, at), original);
}

/** Returns the file to read for `path`. A readable original counts instead of its copy, because that is where operators replace a secret. */
export async function currentPath(path: string): Promise<string> {
  const original = originalPath(path);
  return (await canAccess(original, constants.R_OK)) ? original : path;
}
