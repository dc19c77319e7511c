// The hosts file on disk. It is read as bytes and replaced atomically. Anything but a regular file owned by root is refused: a symbolic
// link means that another tool manages the target, and a rename would replace the link.

import { basename, dirname } from 'node:path';
import { describeError, MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { normalizeAddress } from '../../../shared/lib/ip-address.ts';
import type { HostsEntry } from '../../../shared/model/configuration/bundle.ts';
import {
  type HostsConflict,
  mostConflicts,
} from '../../../shared/model/configuration/configuration-state.ts';
import {
  readFileBytes,
  sweepUnfinished,
  unlessMissing,
  writeFileDurably,
} from '../../../shared/runtime/files.ts';
import type { FileStats, Filesystem } from '../../../shared/runtime/filesystem.ts';
import { describeDifference } from './describe-difference.ts';
import { type HostsTable, isAsDeclared, joinHosts, renderBlock, splitHosts } from './hosts-block.ts';
import type { Part } from './part.ts';

/** Blocklists with a million hosts have about this size. */
const maxBytes = 32 * 1024 * 1024;

export function createHostsFile(filesystem: Filesystem, path: string): Part<'hosts'> {
  return {
    name: path,
    begin: () => sweepUnfinished(filesystem, dirname(path), basename(path)),
    async look({ content }) {
      const read = await readTable(filesystem, path);
      if (read.kind === 'refused') return { ...read, facts: { conflicts: [] } };
      const facts = { conflicts: findConflicts(read.table, content) };
      if (isAsDeclared(read.table, content)) return { kind: 'as-wanted', facts };
      const difference = describeDifference(renderBlock(content), read.table.block ?? '');
      return { kind: 'differs', difference, facts };
    },
    async write({ content }) {
      const read = await readTable(filesystem, path);
      if (read.kind === 'refused') return read.sentence;
      if (isAsDeclared(read.table, content)) return null;
      const bytes = Buffer.from(joinHosts(read.table, content), 'latin1');
      const mayReplace = async () => (await readBytes(filesystem, path)).equals(read.bytes);
      try {
        await writeFileDurably(filesystem, path, bytes, { mode: read.mode, mayReplace });
        return null;
      } catch (error) {
        return describeError(error);
      }
    },
    async stop() {},
  };
}

type ReadTable =
  { kind: 'read'; bytes: Buffer; mode: number; table: HostsTable } | { kind: 'refused'; sentence: string };

async function readTable(filesystem: Filesystem, path: string): Promise<ReadTable> {
  try {
    const stats = await statsOf(filesystem, path);
    const problem = stats === null ? null : whyNotOurs(stats, path);
    if (problem !== null) return { kind: 'refused', sentence: problem };
    const bytes = await readBytes(filesystem, path);
    const table = splitHosts(bytes.toString('latin1'));
    if (table.kind === 'refused') return { kind: 'refused', sentence: `in ${path}, ${table.sentence}` };
    return { kind: 'read', bytes, mode: stats === null ? 0o644 : stats.mode & 0o7777, table };
  } catch (error) {
    if (!(error instanceof MortarError)) throw error;
    return { kind: 'refused', sentence: describeError(error) };
  }
}

/** Null if the file does not exist, which counts as an empty hosts file. */
async function statsOf(filesystem: Filesystem, path: string): Promise<FileStats | null> {
  try {
    return await filesystem.lstat(path);
  } catch (cause) {
    if (systemCodeOf(cause) === 'ENOENT') return null;
    throw new MortarError('internal', `cannot look at ${path}`, { cause });
  }
}

function whyNotOurs(stats: FileStats, path: string): string | null {
  if (stats.isSymbolicLink())
    return `${path} is a symbolic link, which Mortar does not change: replace it with a file`;
  if (stats.isDirectory()) return `${path} is a directory`;
  if (stats.uid !== process.getuid?.()) return `${path} does not belong to root, but would after a change`;
  return null;
}

async function readBytes(filesystem: Filesystem, path: string): Promise<Buffer> {
  return (await unlessMissing(readFileBytes(filesystem, path, { maxBytes }))) ?? Buffer.alloc(0);
}

/**
 * Returns the lines outside of Mortar's block that assign another address to a name in `entries`. A resolver then returns both addresses, or
 * the wrong one. Mortar never changes these lines, it only reports them.
 */
export function findConflicts(
  { before, block, after }: HostsTable,
  entries: readonly HostsEntry[],
): HostsConflict[] {
  const declared = new Map(
    entries.flatMap(({ address, names }) => names.map((name) => [name as string, address])),
  );
  const conflicts: HostsConflict[] = [];
  const read = (text: string, linesBefore: number): void => {
    for (const [index, line] of text.split('\n').entries()) {
      const [address = '', ...names] = (line.split('#', 1)[0] ?? '').trim().split(/\s+/);
      const given = normalizeAddress(address);
      if (given === null) continue;
      for (const name of new Set(names.map((each) => each.toLowerCase()))) {
        const own = declared.get(name);
        if (own === undefined || normalizeAddress(own) === given) continue;
        conflicts.push({ line: linesBefore + index + 1, name, address, declared: own });
      }
    }
  };
  read(before, 0);
  read(after, linesIn(before) + linesIn(block ?? ''));
  return conflicts.slice(0, mostConflicts);
}

function linesIn(text: string): number {
  return text.split('\n').length - 1;
}
