// The attributes that each report needs: of a brick's root, its shares and its quotas. These reads use getfattr instead of the reader, whose
// start costs thirty times as much CPU time. Their time limit also detects a hanging disk.
import { join } from 'node:path';
import { Value } from 'typebox/value';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { pathBytes } from '../../../shared/lib/path-text.ts';
import type { BrickQuota, BrickShare } from '../../../shared/model/report/brick.ts';
import { mostShares, ShareName } from '../../../shared/model/share/share.ts';
import { readFirstNames } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import {
  aclAttributes,
  anyOf,
  attribute,
  isPending,
  type QuotaNumbers,
  quotaAttributes,
  quotaNumbersIn,
  volumeIdIn,
} from './attributes.ts';
import type { Attributes } from './entry.ts';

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

interface Query {
  /** Selects the attributes. It must also be a POSIX extended regular expression. */
  readonly pattern: RegExp;
  readonly maxBytesPerPath: number;
  readonly timeoutMs: number;
  /** Of getfattr. */
  readonly options?: readonly string[];
}

interface Dump {
  /** By path. Omits those that have none of the attributes, and those that do not exist. */
  readonly found: ReadonlyMap<string, Attributes>;
  /** Whether all could be read. */
  readonly isComplete: boolean;
  readonly isTimedOut: boolean;
}

/** A healthy disk responds in 2 ms, a busy one in tens of ms. Each of the two ACLs can have 64 KiB, in hexadecimal digits twice as much. */
const ofRoot: Query = {
  pattern: anyOf(attribute.volumeId, attribute.dirty, attribute.commitHash, quotaAttributes, aclAttributes),
  maxBytesPerPath: 272 * 1024,
  timeoutMs: 5_000,
};
/** For all bricks together. If one does not respond in this time, each gets its own program and its own limit. */
const ofAllRoots: Query = { ...ofRoot, timeoutMs: 2_000 };
/** A brick itself always has its ID, so its absence means that nothing could be read. */
const ofQuotas: Query = {
  pattern: anyOf(attribute.volumeId, quotaAttributes),
  maxBytesPerPath: 16 * 1024,
  timeoutMs: 2_000,
  // A client's link among the shares can lead anywhere on this server, also to a dead mount.
  options: ['--no-dereference'],
};

/** What getfattr says of something that was just deleted, or of a client's link that leads to no attributes. */
const absent =
  /^$|: (No such (attribute|file or directory)|Not a directory|Too many levels of symbolic links|File name too long|Operation not supported)$/;

/** The only place that runs getfattr. Finds nothing if that cannot be run, is killed, prints too much, or cannot read what exists. */
export async function dumpAttributes(
  paths: readonly string[],
  { pattern, maxBytesPerPath, timeoutMs, options = [] }: Query,
  runCommand: RunCommand,
): Promise<Dump> {
  const args = ['--absolute-names', ...options, '-d', '-m', pattern.source, '-e', 'hex', '--', ...paths];
  const limits = { timeoutMs, maxOutputBytes: maxBytesPerPath * paths.length };
  const { code, stdout, stderr, isTimedOut } = await runCommand({ file: 'getfattr', args, ...limits }).catch(
    (error: unknown) => {
      if (error instanceof MortarError) return { code: null, stdout: '', stderr: '', isTimedOut: false };
      throw error;
    },
  );
  const found = new Map<string, Attributes>();
  // It leaves out a value that it cannot read, and still ends with 0.
  const hasUnread = stderr.split('\n').some((line) => !absent.test(line));
  if (isTimedOut || code === null || hasUnread) return { found, isComplete: false, isTimedOut };
  let [path = ''] = paths;
  for (const line of stdout.split('\n')) {
    const [name = '', hex] = line.split('=0x');
    if (line.startsWith('# file: '))
      path = Buffer.from(pathBytes(line.replace(/^# file: |(?<=\S)\/$/g, ''))).toString();
    else if (hex !== undefined) found.set(path, { ...found.get(path), [name]: hex });
  }
  return { found, isComplete: code === 0, isTimedOut };
}

export async function readBrickAttributes(path: string, runCommand: RunCommand): Promise<BrickAttributes> {
  const { found, isComplete, isTimedOut } = await dumpAttributes([path], ofRoot, runCommand);
  if (!isComplete) return { kind: isTimedOut ? 'hanging' : 'unknown' };
  const [attributes = {}] = found.values();
  return rootWith(attributes);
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
 * which must be read one by one. Returns nothing if one of the disks fails or does not respond.
 */
export async function readAllBrickAttributes(
  paths: readonly string[],
  runCommand: RunCommand,
): Promise<ReadonlyMap<string, BrickAttributes>> {
  if (paths.length < 2) return new Map();
  const { found } = await dumpAttributes(paths, ofAllRoots, runCommand);
  return new Map([...found].map(([path, attributes]) => [path, rootWith(attributes)]));
}

function rootWith(attributes: Attributes): BrickAttributes {
  const volumeId = volumeIdIn(attributes);
  if (volumeId === null && attribute.volumeId in attributes) return { kind: 'unknown' };
  return {
    kind: 'read',
    volumeId,
    isRootDirty: isPending(attributes, attribute.dirty),
    aclCount: Object.keys(attributes).filter((name) => aclAttributes.test(name)).length,
    ...(attribute.commitHash in attributes && { hasCommitHash: true }),
    quota: quotaOf(quotaNumbersIn(attributes)),
  };
}

function quotaOf(numbersOf: QuotaNumbers): BrickQuota {
  return { limitBytes: numbersOf('limit-set')[0] || null, usedBytes: numbersOf('size')[0] ?? null };
}

/**
 * Reads the quota attributes of `directories` of the brick at `path`, omitting those without any. Null if they cannot be read. A link is
 * only followed if its path ends with a slash, which the result omits.
 */
export async function readQuotaNumbers(
  path: string,
  directories: readonly string[],
  runCommand: RunCommand,
): Promise<Map<string, QuotaNumbers> | null> {
  const { found } = await dumpAttributes([`${path}/`, ...directories], ofQuotas, runCommand);
  if (!found.has(path)) return null;
  return new Map([...found].map(([each, attributes]) => [each, quotaNumbersIn(attributes)]));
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
  const found = await readQuotaNumbers(path, paths, runCommand);
  if (found === null) return null;
  return names.flatMap((name) => {
    const numbersOf = found.get(join(directory, name));
    return numbersOf === undefined ? [] : { name, ...quotaOf(numbersOf) };
  });
}
