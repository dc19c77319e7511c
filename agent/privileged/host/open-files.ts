// Reads processes and their open files. The calls are synchronous, because /proc is in memory and thousands of thread pool calls would cost ten
// times as much. A process may end or close a file between any two reads.
import { lstatSync, opendirSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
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

/** A file that was deleted, or replaced by a rename. */
export interface NamelessFile {
  readonly inode: number;
  /** One for each of its descriptors. */
  readonly links: string[];
  /** Whether it has no hard link left. */
  readonly isReplaced: boolean;
  /** Whether a descriptor allows writes. A dispersed volume keeps a closed one as long as the file is being read. */
  readonly isWritable: boolean;
  readonly mtimeMs: number;
}

export function isReplacedAndWritten(
  { isReplaced, isWritable, mtimeMs }: NamelessFile,
  now: number,
): boolean {
  return isReplaced && isWritable && Math.abs(now - mtimeMs) < 30_000;
}

/** The nameless files that the process of a brick has open below `realPath`. It reads only their inodes, which are in memory. */
export function listNameless(procDirectory: string, pid: number, realPath: string): NamelessFile[] {
  const open = listFileLinks(procDirectory, pid).flatMap((link) => {
    const path = readFileLink(link) ?? '';
    const isNameless = path.endsWith(' (deleted)') || path.startsWith(`${realPath}/.glusterfs/unlink/`);
    const status = isNameless && path.startsWith(`${realPath}/`) ? tryOrNull(() => statSync(link)) : null;
    return status?.isFile() ? [{ link, status }] : [];
  });
  return [...Map.groupBy(open, ({ status }) => status.ino)].map(([inode, descriptors]) => ({
    inode,
    links: descriptors.map(({ link }) => link),
    isReplaced: descriptors.some(({ status }) => status.nlink === 0),
    mtimeMs: Math.max(...descriptors.map(({ status }) => status.mtimeMs)),
    isWritable: descriptors.some(({ link }) => (tryOrNull(() => lstatSync(link).mode) ?? 0) & 0o200),
  }));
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
