// The calls that read local files all the time. Waking a thread of the pool costs more than the read itself, so files in memory are read
// synchronously. The others use Node's callback functions, which cost less than those of `node:fs/promises`.
import * as fs from 'node:fs';
import { promisify } from 'node:util';

/**
 * Files that never block a reader: those that the kernel creates from memory, and the notes of glusterd and udev on tmpfs.
 * Other files of /proc can block, if their process hangs on its disk. Volumes may be mounted in other places of /run. A virtio disk is asked
 * for its serial number.
 */
const inMemory =
  /^\/(sys\/(?!.*\/serial$)|proc\/(self\/mountinfo|swaps)$|run\/(gluster\/vols|udev\/data)(\/|$))/;

export function isInMemory(path: string): boolean {
  return inMemory.test(path);
}

const pooled = {
  stat: promisify(fs.stat),
  lstat: promisify(fs.lstat),
  readdir: promisify(fs.readdir),
  realpath: promisify(fs.realpath.native),
};

export const statfs: (path: string) => Promise<fs.StatsFs> = promisify(fs.statfs);

export async function stat(path: string): Promise<fs.Stats> {
  return isInMemory(path) ? fs.statSync(path) : pooled.stat(path);
}

export function lstat(path: string): Promise<fs.Stats> {
  return pooled.lstat(path);
}

export async function realpath(path: string): Promise<string> {
  return isInMemory(path) ? fs.realpathSync.native(path) : pooled.realpath(path);
}

export async function readdir(path: string): Promise<string[]> {
  return isInMemory(path) ? fs.readdirSync(path) : pooled.readdir(path);
}

export function readEntries(path: string): Promise<fs.Dirent[]> {
  return pooled.readdir(path, { withFileTypes: true });
}
