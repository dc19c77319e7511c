// Searches the places where GlusterFS keeps entries that have no name on this brick. Whether another brick names them, or a client has them
// open, is not known here. Unlike the walk, this reads no attributes of ordinary files, and so takes minutes instead of days.
import { lstat, opendir } from 'node:fs/promises';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { shardAt, shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import type { WasteKind } from '../../../../shared/model/report/waste.ts';
import { unlessMissing } from '../../../../shared/runtime/files.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';

export interface Remains {
  readonly kind: Exclude<WasteKind, 'unlisted'>;
  /** Relative to the brick, as a text of `pathText`. */
  readonly path: string;
  readonly inode: bigint;
  readonly bytes: number;
  readonly isSymlink?: boolean;
}

const blockBytes = 512;
/** A line has about 100 bytes. */
const inodesPerSearch = 100_000;
const limits = { timeoutMs: hourMs, maxOutputBytes: 64 * 1024 ** 2, ignoresStderr: true };
const markerDirectory = `${shardDirectory}/.remove_me`;

const print = (kind: Remains['kind']): string[] => ['-printf', `${kind} %y %i %b %p\\0`];

const prefixes = Array.from({ length: 256 }, (_, at) => at.toString(16).padStart(2, '0'));
const emptyDirectory = ['-type', 'd', '-name', '??', '-empty', ...print('directories')];

/** Only the links of directories are followed, because that of a client can lead to a mount that hangs. */
const inStore = [
  ...['-maxdepth', '2', ...emptyDirectory, '-o'],
  ...['!', '-type', 'd', '-links', '1', '('],
  ...['!', '-lname', '../../*', ...print('orphans'), '-o', '-xtype', 'l', ...print('links'), ')'],
];

/** All but shards, in parts that fit in memory. `usedInodes` are those of the filesystem; 0 if it does not count them. */
export async function* findRemains(
  root: string,
  usedInodes: number,
  runCommand: RunCommand,
): AsyncGenerator<Remains[]> {
  const search = (directories: readonly string[], tests: readonly string[]) =>
    runFind(root, directories, tests, runCommand);
  yield await search(['unlink'], ['-maxdepth', '1', '-type', 'f', '-links', '1', ...print('deleted')]);
  yield await search(['landfill'], ['(', '-type', 'd', '-o', '-links', '-3', ')', ...print('landfill')]);
  const step = usedInodes === 0 ? 4 : Math.ceil((prefixes.length * inodesPerSearch) / usedInodes);
  for (let at = 0; at < prefixes.length; at += step)
    yield await search(prefixes.slice(at, at + step), inStore);
}

/** Reads no inodes of files, so it ends within an order. */
export function findEmptyDirectories(root: string, runCommand: RunCommand): Promise<Remains[]> {
  return runFind(root, prefixes, ['-maxdepth', '1', ...emptyDirectory], runCommand);
}

/** Exit code 1 is accepted: a directory may be missing, and what is not found is only not deleted. */
async function runFind(
  root: string,
  directories: readonly string[],
  tests: readonly string[],
  runCommand: RunCommand,
): Promise<Remains[]> {
  const starts = directories.map((name) => `${root}/.glusterfs/${name}`);
  const args = [
    '--idle',
    '0',
    'find',
    ...starts,
    '-ignore_readdir_race',
    '-xdev',
    '-mindepth',
    '1',
    ...tests,
  ];
  const { code, stdout } = await runCommand({ file: 'chrt', args, ...limits });
  if (code === null || code > 1) throw new MortarError('command-failed', `cannot search ${root}/.glusterfs`);
  return stdout.split('\0').flatMap((line) => {
    const [, kind, type, inode = '', blocks, path] = /^(\w+) (\w) (\d+) (\d+) (.+)$/s.exec(line) ?? [];
    if (path === undefined) return [];
    return {
      kind: kind as Remains['kind'],
      path: pathText(Buffer.from(path.slice(root.length + 1))),
      inode: BigInt(inode),
      isSymlink: type === 'l',
      bytes: Number(blocks) * blockBytes,
    };
  });
}

/** The gfid of the file to which the shard or the marker at `path` belongs; null for any other entry. */
export function ownerAt(path: string): string | null {
  const asShard = path.startsWith(`${markerDirectory}/`)
    ? `${shardDirectory}${path.slice(markerDirectory.length)}.0`
    : path;
  return shardAt(asShard)?.gfid ?? null;
}

/** The shards and markers of the brick, each with the gfid of its file. */
export async function* listShards(root: string): AsyncGenerator<{ path: string; owner: string }> {
  for (const directory of [shardDirectory, markerDirectory]) {
    const names = await unlessMissing(opendir(`${root}/${directory}`, { bufferSize: 512 }));
    for await (const { name } of names ?? []) {
      const path = `${directory}/${name}`;
      const owner = ownerAt(path);
      if (owner !== null) yield { path, owner };
    }
  }
}

/** The shards and markers of the files `owners`. Those without a gfid link stay: their file may only have lost its link, too. */
export async function* findShards(root: string, owners: ReadonlySet<string>): AsyncGenerator<Remains> {
  if (owners.size === 0) return;
  for await (const { path, owner } of listShards(root)) {
    const stats = owners.has(owner) ? await unlessMissing(lstat(`${root}/${path}`, { bigint: true })) : null;
    if (stats?.isFile() && stats.nlink === 2n)
      yield { kind: 'shards', path, inode: stats.ino, bytes: Number(stats.blocks) * blockBytes };
  }
}
