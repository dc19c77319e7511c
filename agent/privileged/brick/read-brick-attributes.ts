// Reads the extended attributes of a brick's root directory: the volume ID, which Gluster checks before it starts a brick, whether the
// brick still needs data from the others, its ACLs, and the quota usage. Node cannot read extended attributes, so getfattr is used. Its time limit
// also detects a hanging disk.
import { join } from 'node:path';
import { Value } from 'typebox/value';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import type { BrickQuota, BrickShare } from '../../../shared/model/report/brick.ts';
import { mostShares, ShareName } from '../../../shared/model/share/share.ts';
import { readFirstNames } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { splitByPath } from './parse-entries.ts';

export type BrickAttributes =
  | {
      kind: 'read';
      /** A UUID; null if the attribute is missing. */
      volumeId: string | null;
      /** Whether it is marked dirty. Gluster marks a new brick so until it was compared with the others. */
      isRootDirty: boolean;
      aclCount: number;
      hasCommitHash?: true;
      quota: BrickQuota;
    }
  /** The attributes are unknown: no directory, no getfattr, or a disk error. */
  | { kind: 'unknown' }
  /** The disk does not respond; nothing else may access it. */
  | { kind: 'hanging' };

const names = {
  volumeId: 'trusted.glusterfs.volume-id',
  dirty: 'trusted.afr.dirty',
  commitHash: 'trusted.glusterfs.dht.commithash',
  quotaLimit: 'trusted.glusterfs.quota.limit-set',
  quotaSize: 'trusted.glusterfs.quota.size',
} as const;
const pattern = `^(${Object.values(names).join('|').replaceAll('.', '\\.')})(\\.[0-9]+)?$`;

interface Query {
  readonly pattern: string;
  readonly maxBytesPerPath: number;
}
const withoutAcls: Query = { pattern, maxBytesPerPath: 16 * 1024 };
/** Each of the two can have 64 KiB, which are printed in hexadecimal digits. */
const withAcls: Query = { pattern: `${pattern}|^system\\.posix_acl_`, maxBytesPerPath: 272 * 1024 };

/** A healthy disk responds in 2 ms, a busy one in tens of ms. */
const timeoutMs = 5_000;
/** For all bricks together. If one does not respond in this time, each gets its own program and its own limit. */
const allTimeoutMs = 2_000;

export async function readBrickAttributes(path: string, runCommand: RunCommand): Promise<BrickAttributes> {
  const result = await runGetfattr([path], withAcls, timeoutMs, runCommand);
  if (result === null) return { kind: 'unknown' };
  if (result.isTimedOut) return { kind: 'hanging' };
  if (result.code !== 0) return { kind: 'unknown' };
  return attributesIn(result.stdout);
}

/** Throws `not-found` unless the brick is at its path. With an unmounted disk, or a new one, every file would seem to be missing. */
export async function expectBrick(
  { volumeId, path }: { volumeId: string; path: string },
  runCommand: RunCommand,
): Promise<void> {
  const state = await readBrickAttributes(path, runCommand);
  if (state.kind !== 'read' || state.volumeId !== volumeId)
    throw new MortarError('not-found', `there is no brick of its volume at ${path} (${state.kind})`);
}

/**
 * Reads many bricks with one program, because starting one costs more than reading a brick. Omits the bricks that it returns nothing for,
 * which must be read one by one. Returns nothing if one of the disks does not respond.
 */
export async function readAllBrickAttributes(
  paths: readonly string[],
  runCommand: RunCommand,
  query = withAcls,
): Promise<ReadonlyMap<string, BrickAttributes>> {
  const found = new Map<string, BrickAttributes>();
  if (paths.length < 2) return found;
  const result = await runGetfattr(paths, query, allTimeoutMs, runCommand);
  // With exit code 1, one of the paths could not be read. The others were. Without a code, the program was killed and its output is cut off.
  if (result === null || result.isTimedOut || result.code === null) return found;
  for (const [path, text] of splitByPath(result.stdout)) found.set(path, attributesIn(text));
  return found;
}

/** Null if the program cannot be run, or prints too much. */
async function runGetfattr(
  paths: readonly string[],
  query: Query,
  timeoutMs: number,
  runCommand: RunCommand,
) {
  const limits = { timeoutMs, maxOutputBytes: query.maxBytesPerPath * paths.length };
  const options = ['--absolute-names', '-d', '-m', query.pattern, '-e', 'hex', '--'];
  try {
    return await runCommand({ file: 'getfattr', args: [...options, ...paths], ...limits });
  } catch (error) {
    if (error instanceof MortarError) return null;
    throw error;
  }
}

function attributesIn(text: string): BrickAttributes {
  const id = hexOf(text, names.volumeId);
  if (id !== null && id.length !== 32) return { kind: 'unknown' };
  return {
    kind: 'read',
    volumeId: id === null ? null : uuidOf(id),
    isRootDirty: /[^0]/.test(hexOf(text, names.dirty) ?? ''),
    aclCount: text.match(/^system\.posix_acl_(access|default)=/gm)?.length ?? 0,
    ...(hexOf(text, names.commitHash) !== null && { hasCommitHash: true }),
    quota: quotaIn(text),
  };
}

function quotaIn(text: string): BrickQuota {
  const numbersOf = quotaNumbersIn(text);
  return { limitBytes: numbersOf('limit-set')[0] || null, usedBytes: numbersOf('size')[0] ?? null };
}

/** The numbers in a quota attribute; none if it is missing. A limit begins with the hard one, and `size` has bytes, files and directories. */
export type QuotaNumbers = (name: 'limit-set' | 'limit-objects' | 'size') => number[];

/**
 * The attributes contain big-endian 64-bit numbers. Since 3.7.6 their names end with the number of times quota was enabled. Attributes of
 * earlier times are removed later and are ignored here.
 */
function quotaNumbersIn(text: string): QuotaNumbers {
  const attribute = /^trusted\.glusterfs\.quota\.(limit-set|limit-objects|size)(?:\.(\d+))?=0x([0-9a-f]+)/gim;
  const found = [...text.matchAll(attribute)].map(([, name, time = 0, hex = '']) => ({
    name,
    time: Number(time),
    hex,
  }));
  const newest = Math.max(...found.map(({ time }) => time));
  return (wanted) => {
    const words =
      found.find(({ name, time }) => name === wanted && time === newest)?.hex.match(/.{16}/g) ?? [];
    // A removed limit may be stored as -1, and so may a wrong count.
    return words.map((hex) => Math.max(0, Number(BigInt.asIntN(64, BigInt(`0x${hex}`)))));
  };
}

/** Reads the quota attributes of `directories` of the brick at `path`, omitting those without any. Null if they cannot be read. */
export async function readQuotaNumbers(
  path: string,
  directories: readonly string[],
  runCommand: RunCommand,
): Promise<Map<string, QuotaNumbers> | null> {
  const query = { ...withoutAcls, pattern: `${pattern}|^trusted\\.glusterfs\\.quota\\.limit-objects` };
  const result = await runGetfattr([path, ...directories], query, allTimeoutMs, runCommand);
  if (result === null || result.isTimedOut || result.code === null) return null;
  const found = new Map([...splitByPath(result.stdout)].map(([each, text]) => [each, quotaNumbersIn(text)]));
  return found.has(path) ? found : null;
}

function hexOf(text: string, name: string): string | null {
  const line = text.split('\n').find((each) => each.startsWith(`${name}=0x`));
  return line === undefined ? null : line.slice(name.length + 3);
}

export function uuidOf(hex: string): string {
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

const mostShareEntries = 10 * mostShares;

/** Returns the limit and the use of each share of the brick at `path`, sorted by name. Null if they cannot be read. */
export async function readBrickShares(
  path: string,
  filesystem: Filesystem,
  runCommand: RunCommand,
): Promise<BrickShare[] | null> {
  const directory = join(path, 'shares');
  let names: string[];
  try {
    // Clients can create any number of files there, with any name.
    const all = await readFirstNames(filesystem, directory, mostShareEntries + 1);
    if (all.length > mostShareEntries) return null;
    names = all
      .filter((name) => Value.Check(ShareName, name))
      .sort()
      .slice(0, mostShares);
  } catch (error) {
    return systemCodeOf(error) === 'ENOENT' ? [] : null;
  }
  if (names.length === 0) return [];
  const paths = names.map((name) => join(directory, name));
  // The brick itself always has attributes, so its absence means that nothing could be read.
  const found = await readAllBrickAttributes([path, ...paths], runCommand, withoutAcls);
  if (!found.has(path)) return null;
  return names.flatMap((name) => {
    const attributes = found.get(join(directory, name));
    return attributes?.kind === 'read' ? [{ name, ...attributes.quota }] : [];
  });
}
