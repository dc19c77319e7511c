// Parses files of glusterd's store: `glusterd.info`, and a volume's `cksum`, `info` and `node_state.info`. Servers with a different (volume
// id, version, cksum) have diverged. `info` also contains the volume's password, which is never returned.
import { mostSessions } from '../../../shared/model/report/replication.ts';
import { isTaskActive, type UnsupportedPart } from '../../../shared/model/volume/volume.ts';
import type { VolumeSnapshot } from '../../../shared/model/volume/volume-snapshot.ts';
import type { StateRebalance } from './parse-get-state.ts';
import { badOutput, nullUuid, parseCount, parseUuid, requireSize } from './strict-text.ts';
import { rebalanceTexts } from './volume-words.ts';

/** Parses the 32-bit checksum in `vols/V/cksum` ("info=865628872"). Throws `bad-output`. */
export function parseCksum(text: string): number {
  const cksum = needLine(text, 'info', 'cksum', parseCount);
  if (cksum > 0xffff_ffff) throw badOutput(`cksum is ${cksum}, more than 32 bits`);
  return cksum;
}

/**
 * Parses the configuration generation and volume ID in `vols/V/info`, and whether Gluster stores file times itself (`features.ctime`, on by
 * default). Throws `bad-output`.
 */
export function parseVolumeStore(text: string): { version: number; volumeId: string; hasTimes: boolean } {
  return {
    hasTimes: !/^features\.ctime=(off|disable|false|no|0)$/im.test(text),
    version: needLine(text, 'version', 'info', parseCount),
    volumeId: needLine(text, 'volume-id', 'info', parseUuid),
  };
}

/**
 * Returns the value of `key` in a file of glusterd's store. Errors never quote a line, because the store contains secrets. Only complete
 * lines count, so a truncated number is rejected.
 */
function needLine<T>(text: string, key: string, file: string, parse: (text: string, where: string) => T): T {
  requireSize(text, `glusterd's ${file} file`);
  const values = text
    .split('\n')
    .slice(0, -1)
    .filter((line) => line.startsWith(`${key}=`));
  if (values.length !== 1)
    throw badOutput(`glusterd's ${file} file has ${values.length} lines for ${key}, expected one`);
  return parse((values[0] as string).slice(key.length + 1), `${key} in glusterd's ${file} file`);
}

/** Throws `bad-output`. */
export function parseGlusterdInfo(text: string): { uuid: string; opVersion: number } {
  return {
    uuid: needLine(text, 'UUID', 'glusterd.info', parseUuid),
    opVersion: needLine(text, 'operating-version', 'glusterd.info', parseCount),
  };
}

/** The values of `rebalance_status` for no task and for a fix-layout. */
const [noTask, layoutTask] = [0, 4];

/** Whether the task in the text of `node_state.info` is a fix-layout. Throws `bad-output`. */
export function isLayoutTask(text: string): boolean {
  return needLine(text, 'rebalance_status', 'node_state.info', parseCount) === layoutTask;
}

/**
 * Parses this server's part of the volume's task. Throws `bad-output`. A status that is not known is `unknown`. The moved files and bytes are null
 * while the task runs, because they are only in glusterd's memory, and after the replacement of a brick has erased them.
 */
export function parseNodeState(text: string): StateRebalance {
  const need = <T>(key: string, parse: (value: string, where: string) => T) =>
    needLine(text, key, 'node_state.info', parse);
  const id = need('rebalance-id', parseUuid);
  const [words, status] = rebalanceTexts[need('status', parseCount)] ?? [];
  const isRunning = status !== undefined && isTaskActive(status);
  const isReset = words?.startsWith('reset') === true;
  const isErased = isReset && ![noTask, layoutTask].includes(need('rebalance_status', parseCount));
  const isCounted = !isRunning && !isErased;
  return {
    id: id === nullUuid ? null : id,
    status: status ?? 'unknown',
    failures: need('failures', parseCount),
    skipped: need('skipped', parseCount),
    files: isCounted ? need('rebalanced-files', parseCount) : null,
    bytes: isCounted ? need('size', parseCount) : null,
    isReset,
  };
}

/** The description by which the schedule knows its own snapshots, even after the coordinator has lost its state. */
export const scheduledDescription = 'Scheduled by Mortar';

export interface StoredSnapshot {
  readonly volume: string;
  readonly snapshot: VolumeSnapshot;
}

/** The `status` of a snapshot that is complete, and of a volume that is started. */
const [snapshotInUse, volumeStarted] = [2, 1];

/** Parses the `info` of a snapshot and that of its own volume; null while it is being created. Throws `bad-output`. */
export function parseSnapshot(name: string, info: string, volumeInfo: string): StoredSnapshot | null {
  const file = `snaps/${name}/info`;
  if (needLine(info, 'status', file, parseCount) < snapshotInUse) return null;
  const snapshot = {
    name,
    id: needLine(info, 'snap-id', file, parseUuid),
    createdAt: needLine(info, 'time-stamp', file, parseCount) * 1000,
    isScheduled: info.includes(`\ndesc=${scheduledDescription}\n`),
    isActive: needLine(volumeInfo, 'status', file, parseCount) === volumeStarted,
  };
  return { volume: needLine(volumeInfo, 'parent_volname', file, String), snapshot };
}

/** The other volume of a session, as an operator typed it. */
export interface Session {
  /** The UUID of the peer on which it was created. */
  readonly creator: string;
  readonly user: string;
  readonly host: string;
  readonly volume: string;
}

const sessionLine =
  /^(?:secondary|slave)\d+=([0-9a-f-]{36}):ssh:\/\/(?:([\w.-]+)@)?([\w.:%-]+?)::([\w-]+)(?::[0-9a-f-]{36})?$/gm;

/**
 * Finds the geo-replication sessions in a volume's `info`, because no lock-free command lists them. A line is
 * `secondary1=UUID:ssh://USER@HOST::VOLUME:UUID`, without the user if it is root.
 */
export function parseSessions(info: string): Session[] {
  return [...info.matchAll(sessionLine)]
    .map(([, creator = '', user = 'root', host = '', volume = '']) => ({ creator, user, host, volume }))
    .slice(0, mostSessions);
}

/** No redundancy, replica, disperse. */
const knownTypes: ReadonlySet<string> = new Set(['0', '2', '4']);
const knownCounts: ReadonlySet<string> = new Set([
  'sub_count',
  'replica_count',
  'arbiter_count',
  'disperse_count',
  'redundancy_count',
]);
const mostParts = 16;

/**
 * Returns the features in a volume's `info` that Mortar does not support; get-state and `volume info` do not show them. Unknown counts and
 * kinds of bricks are unsupported, so future volume types are detected too. One example is a thin arbiter: add-brick crashes glusterd on such
 * a volume, and the other changes are not available. The file also contains secrets, so only counts and the hosts of bricks are returned.
 */
export function unsupportedParts(info: string): UnsupportedPart[] {
  const parts = info.split('\n').flatMap((line): UnsupportedPart[] => {
    const [, key = '', value = ''] = /^([^=]+)=(.*)$/.exec(line) ?? [];
    const kind = /^([a-z-]+)-brick-\d+$/.exec(key)?.[1];
    if (kind !== undefined) {
      const what = kind === 'ta' ? 'a thin arbiter' : `a brick of the kind "${kind}"`;
      return [{ what, host: value.slice(0, Math.max(0, value.lastIndexOf(':'))).toLowerCase() || null }];
    }
    return isSupported(key, value) ? [] : [{ what: `${key}=${value}`, host: null }];
  });
  return parts.slice(0, mostParts);
}

function isSupported(key: string, value: string): boolean {
  if (key === 'type') return knownTypes.has(value);
  if (key === 'tier-enabled') return value === '0';
  // A stripe of one brick is not a stripe. A thin arbiter is counted here but has a line of its own.
  if (key === 'stripe_count') return value === '0' || value === '1';
  if (key === 'thin_arbiter_count' || knownCounts.has(key)) return true;
  return !/^[a-z_]+_count$/.test(key) || !/^[1-9]\d{0,9}$/.test(value);
}
