// Reads the files in which glusterd stores its volumes: the generation and checksum of each, and the server of every brick. No lock-free
// command returns this data, and the files are available while glusterd is down. The `info` files also contain passwords, so only the named
// keys are returned.
import { basename, join } from 'node:path';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import type { UnsupportedPart } from '../../../shared/model/volume/volume.ts';
import { wait } from '../../../shared/runtime/clock.ts';
import { describeFailure } from '../../../shared/runtime/failures.ts';
import { isThere, readTextOrNull, unlessMissing } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { parseServedBricks } from './parse-client-volfile.ts';
import {
  parseCksum,
  parseSessions,
  parseVolumeStore,
  type Session,
  unsupportedParts,
} from './parse-store.ts';

/** The info of a volume with 1,000 bricks is about 60 KiB, and its volfile 600 KiB. */
export const maxFileBytes = 4 * 1024 * 1024;
/** The global options are a few lines. */
const maxOptionsBytes = 64 * 1024;

/** glusterd changes these at each change of a volume. It rewrites `cksum` in place and replaces all others. */
const signsOfChange = ['', 'bricks', 'info', 'cksum'];
/** A file may change again within the resolution of its timestamp. */
const settledMs = 1_000;
/** The limit of a report. */
const mostVolumes = 1_000;

/** On a busy server an empty `info` was observed for less than a second. */
const emptyTurns = 5;
const emptyDelayMs = 200;

/** The path on Debian. */
const glusterdProgram = '/usr/sbin/glusterd';

const noUuidYet =
  'glusterd.info contains no UUID: glusterd has never run, or has not needed one; to create it: gluster system:: uuid get';
/** A full system disk can leave the file empty. With a new UUID, glusterd would not recognise its bricks. */
const uuidLost =
  'glusterd.info contains no UUID, but there are volumes: restore the file with the former UUID, which "gluster pool list" shows on a peer';

export type StoreEdges = Pick<HostEdges, 'filesystem' | 'clock'>;

export interface StoredBrick {
  host: string;
  path: string;
  /** UUID of the peer that has the brick. */
  peer: string;
  /** Whether its removal has started. */
  isLeaving: boolean;
  /** The number by which the brick divides its space in `df`. Only known for several bricks of a volume on this server. */
  sharers?: number;
}

export interface VolumeShape {
  readonly subvolumes: number;
  /** Into how many parts a subvolume divides each file. */
  readonly dataBricks: number;
}

export interface StoredVolume {
  name: string;
  id: string;
  /** Both are null if glusterd was writing during the read. */
  version: number | null;
  checksum: number | null;
  /** Whether Gluster stores the times of its files itself. */
  hasTimes: boolean;
  isDispersed: boolean;
  isStarted: boolean;
  shape: VolumeShape;
  unsupported: UnsupportedPart[];
  /** Its geo-replication sessions. */
  sessions: Session[];
  bricks: StoredBrick[];
  /** How many bricks glusterd would load at its start; 0 if that is unknown. */
  brickCount: number;
  /** The bricks that its clients get, as `HOST:PATH`. Empty if they are unknown. */
  served: string[];
}

export interface Store {
  /** UUID of this server's glusterd. */
  uuid: string;
  volumes: StoredVolume[];
  /** The volumes whose files cannot be read, by name, with the reason. */
  unread: ReadonlyMap<string, string>;
}

/** Returns the store in `directory`. Throws MortarError: 'never-started' if it is missing, 'bad-output' if it is unreadable. */
export async function readStore(edges: StoreEdges, directory: string): Promise<Store> {
  try {
    const uuid = valueIn('UUID', (await readOrNull(edges, join(directory, 'glusterd.info'))) ?? '');
    const names = await namesIn(edges, join(directory, 'vols'));
    if (!uuid && names.length === 0) throw new MortarError('never-started', noUuidYet);
    if (!uuid) throw new MortarError('bad-output', uuidLost);
    const volumes: StoredVolume[] = [];
    const unread = new Map<string, string>();
    for (const name of names) {
      try {
        const volume = await readChanged(edges, join(directory, 'vols', name), uuid);
        if (volume) volumes.push(volume);
      } catch (error) {
        unread.set(name, describeFailure(error));
      }
    }
    return { uuid, volumes, unread };
  } catch (error) {
    const code = errorCodeOf(error) === 'never-started' ? 'never-started' : 'bad-output';
    throw new MortarError(code, `cannot read glusterd's store in ${directory}`, { cause: error });
  }
}

type InfoEdges = Pick<HostEdges, 'filesystem' | 'storeDirectory'>;

/** Returns the unsupported features of a volume; empty if it is not in the store. */
export async function readUnsupported(volume: VolumeName, edges: InfoEdges): Promise<UnsupportedPart[]> {
  return unsupportedParts(await readInfoFile(volume, edges));
}

/** Returns the geo-replication sessions of a volume; empty if it is not in the store. */
export async function readSessions(volume: VolumeName, edges: InfoEdges): Promise<Session[]> {
  return parseSessions(await readInfoFile(volume, edges));
}

/** Undefined if it has its default. */
export async function readStoredOption(
  volume: string,
  option: string,
  edges: InfoEdges,
): Promise<string | undefined> {
  return valueIn(option, await readInfoFile(volume as VolumeName, edges));
}

/** Returns the interval of a volume's health checks in seconds, and the longest normal time between two; null if they are turned off. */
export async function readHealthCheck(
  volume: VolumeName,
  edges: InfoEdges,
): Promise<{ interval: number; limitMs: number } | null> {
  const info = await readInfoFile(volume, edges);
  const interval = Number(valueIn('storage.health-check-interval', info) ?? 30);
  const timeout = Number(valueIn('storage.health-check-timeout', info) ?? 20);
  return interval === 0 ? null : { interval, limitMs: (interval + timeout) * 1_000 };
}

/** Returns the options that were set with `gluster volume set all`. */
export async function readPoolOptions(edges: InfoEdges): Promise<ReadonlyMap<string, string>> {
  const path = join(edges.storeDirectory, 'options');
  const text = (await readTextOrNull(edges.filesystem, path, maxOptionsBytes)) ?? '';
  return new Map(text.matchAll(/^([^=\n]+)=(.*)$/gm).map(([, key = '', value = '']) => [key, value]));
}

export async function hasMultiplexing(edges: InfoEdges): Promise<boolean> {
  const options = await readPoolOptions(edges);
  return /^(on|enable|true|yes|1)$/i.test(options.get('cluster.brick-multiplex') ?? '');
}

/** The text contains passwords, so it must not be exported. */
async function readInfoFile(volume: VolumeName, edges: InfoEdges): Promise<string> {
  return (await readOrNull(edges, join(edges.storeDirectory, 'vols', volume, 'info'))) ?? '';
}

type KnownVolumes = Map<string, { readonly sign: string; readonly volume: StoredVolume | null }>;

/** By directory. The store is read several times a minute and rarely changes, and each brick has its own file. */
const knownIn = new WeakMap<Filesystem, KnownVolumes>();

/** As readVolume, which is only called if the files have changed. */
async function readChanged(edges: StoreEdges, directory: string, uuid: string): Promise<StoredVolume | null> {
  const sign = await signOf(edges, directory);
  const known: KnownVolumes = knownIn.getOrInsertComputed(edges.filesystem, () => new Map());
  const before = known.get(directory);
  if (sign !== null && before?.sign === sign) return before.volume;
  const volume = await readVolume(edges, directory, uuid);
  if (known.size >= mostVolumes) known.clear();
  if (sign === null) known.delete(directory);
  else known.set(directory, { sign, volume });
  return volume;
}

/** Returns a text that is different after each change of the volume; null if it has just changed, or that is unknown. */
async function signOf({ filesystem, clock }: StoreEdges, directory: string): Promise<string | null> {
  try {
    const stats = await Promise.all(signsOfChange.map((name) => filesystem.lstat(join(directory, name))));
    const isSettled = stats.every(
      ({ ctimeMs }) => ctimeMs !== undefined && ctimeMs < clock.now() - settledMs,
    );
    return isSettled ? stats.map(({ ino, ctimeMs }) => `${ino} ${ctimeMs}`).join(' ') : null;
  } catch {
    // Reading the volume reports the reason.
    return null;
  }
}

/** Null for the remains of a failed `volume create`: a directory with an empty or missing `info`. */
async function readVolume(edges: StoreEdges, directory: string, uuid: string): Promise<StoredVolume | null> {
  const info = await readWhole(edges, join(directory, 'info'));
  if (info === null) return null;
  const { volumeId, version, hasTimes } = parseVolumeStore(info);
  const cksum = await readOrNull(edges, join(directory, 'cksum'));
  const bricks: StoredBrick[] = [];
  for (const file of await namesIn(edges, join(directory, 'bricks'))) {
    const text = (await readOrNull(edges, join(directory, 'bricks', file))) ?? '';
    const [host, path, peer] = [valueIn('hostname', text), valueIn('path', text), valueIn('uuid', text)];
    const isLeaving = valueIn('decommissioned', text) === '1';
    if (host && path && peer) bricks.push({ host, path, peer, isLeaving });
  }
  const own = bricks.filter(({ peer }) => peer === uuid);
  if (own.length > 1) for (const brick of own) brick.sharers = await readSharers(edges, directory, brick);
  const served = await readServed(edges, directory);
  // Each file is consistent, but the set may not be. The checksum belongs to the version only if `info` has not changed.
  const isUnchanged = info === (await readOrNull(edges, join(directory, 'info')));
  return {
    name: basename(directory),
    id: volumeId,
    version: isUnchanged ? version : null,
    checksum: isUnchanged && cksum !== null ? parseCksum(cksum) : null,
    hasTimes,
    isDispersed: Number(valueIn('disperse_count', info)) > 0,
    isStarted: valueIn('status', info) === '1',
    shape: shapeIn(info),
    unsupported: unsupportedParts(info),
    sessions: parseSessions(info),
    bricks,
    brickCount: Number(valueIn('count', info)) || 0,
    served,
  };
}

function shapeIn(info: string): VolumeShape {
  const count = (key: string): number => Number(valueIn(key, info)) || 0;
  return {
    subvolumes: count('count') / (count('disperse_count') || count('replica_count') || 1),
    dataBricks: Math.max(1, count('disperse_count') - count('redundancy_count')),
  };
}

/** An unreadable volfile must not hide the volume. */
async function readServed(edges: StoreEdges, directory: string): Promise<string[]> {
  const path = join(directory, `trusted-${basename(directory)}.tcp-fuse.vol`);
  const text = await readOrNull(edges, path).catch(() => null);
  // Without the copy, the names would keep the whole text in memory, with its password.
  return structuredClone(parseServedBricks(text ?? ''));
}

/** The number of bricks that glusterd believes to be on the filesystem of `brick`, from the file that configures its process. */
async function readSharers(
  edges: StoreEdges,
  directory: string,
  { host, path }: StoredBrick,
): Promise<number> {
  const file = `${basename(directory)}.${host}.${path.slice(1).replaceAll('/', '-')}.vol`;
  const text = (await readOrNull(edges, join(directory, file))) ?? '';
  return Number(/^\s*option shared-brick-count (\d{1,4})$/m.exec(text)?.[1] ?? 1);
}

/** While `volume create` runs, its `info` is empty for a moment. If it stays empty, there is no volume. */
async function readWhole(edges: StoreEdges, path: string): Promise<string | null> {
  for (let turn = 0; turn < emptyTurns; turn += 1) {
    const text = await readOrNull(edges, path);
    if (text !== '') return text;
    await wait(edges.clock, emptyDelayMs);
  }
  return null;
}

function valueIn(key: string, text: string): string | undefined {
  return text
    .split('\n')
    .find((line) => line.startsWith(`${key}=`))
    ?.slice(key.length + 1);
}

/** Null if the file is gone, because a volume may be deleted between two reads. */
function readOrNull({ filesystem }: Pick<StoreEdges, 'filesystem'>, path: string): Promise<string | null> {
  return readTextOrNull(filesystem, path, maxFileBytes);
}

async function namesIn({ filesystem }: StoreEdges, directory: string): Promise<string[]> {
  const names = (await unlessMissing(filesystem.readdir(directory))) ?? [];
  // glusterd writes a new file next to the old one and renames it.
  return names.filter((name) => !name.endsWith('.tmp')).sort();
}

/**
 * Throws MortarError('not-installed') if there is no glusterd and never was, as on a host that only mounts volumes. The store is checked too,
 * because a server still has its bricks after the program was uninstalled.
 */
export async function expectGlusterd(filesystem: Filesystem, storeDirectory: string): Promise<void> {
  if (await isThere(filesystem, join(storeDirectory, 'glusterd.info'))) return;
  if (await isThere(filesystem, glusterdProgram)) return;
  throw new MortarError('not-installed', 'glusterd is not installed on this host');
}
