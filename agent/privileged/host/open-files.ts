// Reads processes and their open files. The calls are synchronous, because /proc is in memory and thousands of thread pool calls would cost ten
// times as much. A process may end or close a file between any two reads.
import { opendirSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { tryOrNull } from '../../../shared/runtime/failures.ts';

/** One link for each open file, the lowest descriptor first; none if the process has ended. A busy brick has hundreds of thousands. */
export function* listFileLinks(procDirectory: string, pid: number): Generator<string> {
  const directory = tryOrNull(() => opendirSync(join(procDirectory, `${pid}`, 'fd')));
  if (directory === null) return;
  const next = () => tryOrNull(() => directory.readSync());
  try {
    for (let entry = next(); entry !== null; entry = next()) yield `${directory.path}/${entry.name}`;
  } finally {
    directory.closeSync();
  }
}

/** A path, or a name such as `socket:[123]`; null if the file was closed. */
export function readFileLink(link: string): string | null {
  return tryOrNull(() => readlinkSync(link));
}

export function hasOpen(procDirectory: string, pid: number, path: string): boolean {
  return listFileLinks(procDirectory, pid).some((link) => readFileLink(link) === path);
}

/** The inode of a socket; null if the open file is not a socket, or is closed. */
export function socketAt(link: string): number | null {
  const inode = /^socket:\[([0-9]+)\]$/.exec(readFileLink(link) ?? '')?.[1];
  return inode === undefined ? null : Number(inode);
}

/** The PIDs of all processes, in ascending order. */
export function listProcesses(procDirectory: string): number[] {
  return readdirSync(procDirectory)
    .map(Number)
    .filter(Number.isInteger)
    .sort((a, b) => a - b);
}

/** Empty if the process has ended. Unlike its command line, the name can be read while the process hangs. */
export function readProcessName(procDirectory: string, pid: number): string {
  return tryOrNull(() => readFileSync(join(procDirectory, `${pid}`, 'comm'), 'utf8').trim()) ?? '';
}

export function listProcessesNamed(procDirectory: string, name: string): number[] {
  return listProcesses(procDirectory).filter((pid) => readProcessName(procDirectory, pid) === name);
}
