// Checks a directory before a volume is mounted on it the first time. Problems are a line in fstab, a symbolic link in the path, and files
// that the mount would hide.
import { dirname } from 'node:path';
import { readTextOrNull, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host-edges.ts';
import { parseFstab } from '../parse-fstab.ts';

const maxFstabBytes = 1024 * 1024;
/** Listing a directory takes milliseconds on a healthy disk. */
const placeLimitMs = 5_000;

export type PlaceEdges = Pick<HostEdges, 'filesystem' | 'oneAtATime' | 'fstabPath'>;

/** Returns one sentence about the line for `at` in fstab; null if there is none. */
export async function whyInFstab(at: string, { filesystem, fstabPath }: PlaceEdges): Promise<string | null> {
  const text = await readTextOrNull(filesystem, fstabPath, maxFstabBytes);
  if (text === null) return null;
  const line = parseFstab(text).find(({ where }) => where === at);
  return line === undefined ? null : `${fstabPath} has a line for ${at} (${line.spec}): remove it first`;
}

/** Returns one sentence with the problem of the unmounted directory `at`; null if a volume may be mounted there. */
export async function whyNoPlace(at: string, { filesystem, oneAtATime }: PlaceEdges): Promise<string | null> {
  return oneAtATime.run(`the directory ${at}`, placeLimitMs, async () => {
    const there = await nearest(at, filesystem);
    const real = await filesystem.realpath(there);
    if (real !== there) return `${there} is a symbolic link to ${real}: use that path for at`;
    if (!(await filesystem.lstat(there)).isDirectory()) return `${there} is not a directory`;
    if (there !== at) return null;
    const names = await filesystem.readdir(at);
    return names.length === 0 ? null : `${at} is not empty, and a mount would hide its content`;
  });
}

/** Returns `path`, or its nearest existing parent directory. */
async function nearest(path: string, filesystem: Filesystem): Promise<string> {
  if (path === '/' || (await unlessMissing(filesystem.lstat(path))) !== null) return path;
  return nearest(dirname(path), filesystem);
}
