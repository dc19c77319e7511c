// Saves an entry before a repair overwrites or deletes it. The copy is a tar archive, because this process may neither give files away nor
// set their setuid bits. Its name depends on the state of the entry, so a repeated step finds its copy and never overwrites an earlier one.
import type { BigIntStats } from 'node:fs';
import { mkdir, rename, rm, stat, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { inOctal, pathBytes } from '../../../../shared/lib/path-text.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import {
  keptFreeBytes,
  mostSavedBytes,
  mostSavedEntries,
  noteFormat,
  type SavedGroup,
  type SavedNote,
  type SavedShards,
  savedRoot,
} from '../../../../shared/model/plan/saved-copies.ts';
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { isThere, sweepUnfinished, syncPath, writeFileDurably } from '../../../../shared/runtime/files.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { onOneLine, type RunCommand } from '../../../../shared/runtime/run-command.ts';
import { gfidIn, heldSizeOf, isFragment, isLinkFile, shardedSizeOf } from '../attributes.ts';
import { type Attributes, type Facts, typeOf } from '../entry.ts';
import { forEachChild, type OpenEntry, withEntry } from './open-entry.ts';

export interface SaveEdges {
  readonly runCommand: RunCommand;
  /** Replaces /var/backups/mortar. */
  readonly savedRoot?: string;
  /** The storage.reserve of the volume, which copies on the filesystem of its brick must not use up. */
  readonly reserve?: string | undefined;
  /** What the brick alone does not show of the entry. */
  readonly origin?: Pick<SavedNote, 'volumePath'> & {
    readonly isArbiter: boolean;
    readonly group?: SavedGroup;
  };
}

/** With the attributes for its note. */
type Described = OpenEntry & { readonly attributes: Attributes };

export interface SavedCopy {
  readonly archive: string;
  /** The `contentVersion` of each entry in it. */
  readonly versions: ReadonlySet<string>;
}

interface Survey extends Pick<SavedCopy, 'versions'> {
  readonly sizeBytes: number;
  /** Differs after any change of an entry. */
  readonly state: string;
}

/** An order has eleven minutes. */
const timeoutMs = 8 * minuteMs;

/**
 * Saves `entry` with all that it contains in `folder`, and resolves when the copy survives a power failure. Throws MortarError:
 * 'order-refused' if a limit forbids it, 'conflict' if the entry has changed since it was opened.
 */
export async function saveCopy(entry: Described, folder: string, edges: SaveEdges): Promise<SavedCopy> {
  const found = await survey(entry);
  const stem = await stemFor(entry, found.state, folder, edges);
  const archive = `${stem}.tar`;
  if (!(await isThere(systemFilesystem, archive))) await writeArchive(entry, found, archive, edges);
  // This also syncs the name of the archive.
  await writeNote(entry, stem, entry.stats.isDirectory() ? { sizeBytes: found.sizeBytes } : {}, edges);
  return { archive, versions: found.versions };
}

/** The same for a repair that only changes owner, mode or attributes. Returns the path of the JSON file that has them. */
export async function saveAttributes(entry: Described, folder: string, edges: SaveEdges): Promise<string> {
  const stem = await stemFor(entry, `attributes ${stateOf(entry.stats)}`, folder, edges);
  await expectRoom(entry, dirname(stem), 0, edges);
  return writeNote(entry, stem, { holds: 'attributes' }, edges);
}

/** Records which shards of a file the brick with the root `top` had, so that a restore can tell a hole from a missing archive. */
export async function saveShardList(
  top: Described,
  list: Pick<SavedNote, 'volumePath' | 'sizeBytes'> & { readonly shards: SavedShards },
  folder: string,
  edges: SaveEdges,
): Promise<string> {
  const stem = await stemFor(top, JSON.stringify(list), folder, edges);
  await expectRoom(top, dirname(stem), 0, edges);
  return writeNote(top, stem, { ...list, type: 'file', holds: 'shard-list' }, edges);
}

/** The `contentVersion` of `entry` and of all that it contains. Throws as `saveCopy` does. */
export async function versionsIn(entry: OpenEntry): Promise<ReadonlySet<string>> {
  return entry.stats.isDirectory() ? (await survey(entry)).versions : new Set([contentVersion(entry.stats)]);
}

/** Differs after a write, but not after the removal of another hard link. */
export function contentVersion({ ino, size, mtimeNs }: BigIntStats): string {
  return `${ino} ${size} ${mtimeNs}`;
}

export function changedMeanwhile({ root, path }: OpenEntry): MortarError {
  return new MortarError('conflict', `${join(root, path)} has just changed; stop the programs that use it`);
}

function stateOf(stats: BigIntStats): string {
  return `${contentVersion(stats)} ${stats.ctimeNs}`;
}

async function survey(top: OpenEntry): Promise<Survey> {
  const versions = new Set<string>();
  const states: string[] = [];
  let sizeBytes = 0;
  async function add(entry: OpenEntry): Promise<void> {
    const { stats } = entry;
    if (stats.dev !== top.stats.dev) throw refusal(top, `a filesystem is mounted on ${entry.path}`);
    if (states.push(stateOf(stats)) > mostSavedEntries)
      throw refusal(top, `it has more than ${mostSavedEntries} entries`);
    sizeBytes += Math.min(Number(stats.size), Number(stats.blocks) * 512);
    if (sizeBytes > mostSavedBytes) throw refusal(top, `it has more than ${formatBytes(mostSavedBytes)}`);
    versions.add(contentVersion(stats));
    await forEachChild(entry, add);
  }
  await add(top);
  return { versions, sizeBytes, state: sha256Hex(states.sort().join()) };
}

/** Creates the folder, and returns the path of the copy without an extension. */
async function stemFor(entry: OpenEntry, state: string, folder: string, edges: SaveEdges): Promise<string> {
  const root = edges.savedRoot ?? savedRoot;
  const directory = join(root, folder);
  for (const [path, forbidden] of [
    [root, 0o022],
    [directory, 0o077],
  ] as const) {
    await mkdir(path, { recursive: true, mode: 0o700 });
    const { uid, mode } = await stat(path);
    if (uid !== process.getuid?.() || (mode & forbidden) !== 0)
      throw refusal(entry, `${path} must belong to root with mode 0700`);
    await syncPath(systemFilesystem, dirname(path));
  }
  // Orders run one at a time, so there is no other writer.
  await sweepUnfinished(systemFilesystem, directory);
  const source = join(entry.root, entry.path);
  const label = basename(source).replace(/^[.-]|[^\w.-]+/g, '_');
  const hash = sha256Hex(`${source} ${state}${edges.origin?.group?.id ?? ''}`);
  return join(directory, `${label.slice(0, 64)}.${hash.slice(0, 16)}`);
}

/** Returns the bytes that may be written. */
async function expectRoom(
  entry: OpenEntry,
  directory: string,
  sizeBytes: number,
  edges: SaveEdges,
): Promise<number> {
  const { bavail, blocks, bsize } = await statfs(directory);
  const isOnBrick = (await stat(directory, { bigint: true })).dev === entry.stats.dev;
  const keptBytes = keptFreeBytes(blocks * bsize, isOnBrick ? edges.reserve : undefined);
  const roomBytes = bavail * bsize - keptBytes;
  if (sizeBytes < roomBytes) return roomBytes;
  throw refusal(
    entry,
    `its ${formatBytes(sizeBytes)} would leave less than ${formatBytes(keptBytes)} free in ${directory}. Free some space, or make ${dirname(directory)} a link to a larger disk`,
  );
}

async function writeArchive(
  entry: OpenEntry,
  found: Survey,
  archive: string,
  edges: SaveEdges,
): Promise<void> {
  const roomBytes = await expectRoom(entry, dirname(archive), found.sizeBytes, edges);
  const temporary = join(dirname(archive), `.${systemFilesystem.randomName()}.tmp`);
  try {
    // The kernel enforces the limit, because a compressed or growing file needs more than was counted. tar follows no link.
    const { code, signal, stderr, isTimedOut } = await edges.runCommand({
      file: 'env',
      args: [
        // tar would open the directory, which fails on a dispersed set while its versions differ.
        ...[`--chdir=${entry.parent}`, 'prlimit'],
        ...[`--fsize=${roomBytes}`, '--core=0', 'tar', '--create', `--file=${temporary}`, '--sparse'],
        ...['--numeric-owner', '--xattrs', '--xattrs-include=*'],
        // It leaves out sockets, which have no content.
        '--warning=no-file-ignored',
        ...['--unquote', inOctal(pathBytes(basename(entry.path)))],
      ],
      timeoutMs,
      maxOutputBytes: 1024 * 1024,
    });
    if ((await withEntry(entry.root, entry.path, survey))?.state !== found.state)
      throw changedMeanwhile(entry);
    if (isTimedOut) throw refusal(entry, `this takes more than ${timeoutMs / minuteMs} minutes`);
    if (signal === 'SIGXFSZ') throw refusal(entry, `${dirname(archive)} has too little free space`);
    // tar only warns about what it leaves out.
    if (code !== 0 || stderr !== '') throw refusal(entry, onOneLine(stderr, 300) || 'tar was stopped');
    await syncPath(systemFilesystem, temporary);
    await rename(temporary, archive);
  } finally {
    await rm(temporary, { force: true });
  }
}

async function writeNote(
  entry: Described,
  stem: string,
  known: Partial<SavedNote>,
  { origin }: SaveEdges,
): Promise<string> {
  const { stats, root, attributes } = entry;
  const facts = { status: { mode: Number(stats.mode), size: Number(stats.size) }, attributes };
  const volumePath = origin === undefined ? entry.path : origin.volumePath;
  // Content on an arbiter was written there directly.
  const isOnlyName =
    origin?.isArbiter && gfidIn(attributes) !== null && (!stats.isFile() || stats.size === 0n);
  const note: SavedNote = {
    format: noteFormat,
    path: join(root, entry.path),
    owner: `${stats.uid}:${stats.gid}`,
    mode: (stats.mode & 0o7777n).toString(8),
    modified: stats.mtime.toISOString(),
    attributes,
    savedAt: new Date().toISOString(),
    volumePath,
    type: typeOf(facts),
    sizeBytes: heldSizeOf(facts),
    holds: isOnlyName ? 'nothing' : partIn(facts, volumePath),
    ...(origin?.group && { group: origin.group }),
    ...known,
  };
  const path = `${stem}.json`;
  if (await isThere(systemFilesystem, path)) await syncPath(systemFilesystem, dirname(path));
  else await writeFileDurably(systemFilesystem, path, `${JSON.stringify(note, null, 2)}\n`, { mode: 0o600 });
  return path;
}

function partIn(facts: Facts, path: string | null): SavedNote['holds'] {
  if (isLinkFile(facts)) return 'nothing';
  if (isFragment(facts)) return 'fragment';
  if (shardAt(path) !== null) return 'shard';
  return shardedSizeOf(facts) === null ? 'content' : 'first-shard';
}

function refusal({ root, path }: OpenEntry, why: string): MortarError {
  return new MortarError('order-refused', `cannot save ${join(root, path)}: ${why}`);
}
