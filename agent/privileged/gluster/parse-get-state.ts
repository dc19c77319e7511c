// Parses the file written by `gluster get-state`, the state of one server's glusterd. It is the cheapest read: local and without a lock.
// Only fields in use are required, because an entry that lacks a required field is rejected.
import type { Unread } from '../../../shared/model/report/gluster.ts';
import type { RebalanceStatus } from '../../../shared/model/volume/volume.ts';
import type { InfoBrick, VolumeInfo } from './parse-volume-info.ts';
import { type EntryNames, readEach } from './read-each.ts';
import {
  fieldsUnder,
  firstOf,
  need,
  numbered,
  numberedOrEmpty,
  readSections,
  type StateFields,
} from './state-fields.ts';
import {
  badOutput,
  nullUuid,
  parseBrickName,
  parseCount,
  parseFlag,
  parseHost,
  parseUuid,
  parseWord,
  pickWord,
  quote,
  requireSize,
} from './strict-text.ts';
import { volumeStatuses } from './volume-words.ts';

export type GetState = {
  uuid: string;
  opVersion: number;
  peers: StatePeer[];
  volumes: StateVolume[];
  /** Whether the quota daemon is running; null if the output does not show it. */
  isQuotaServed: boolean | null;
  /** Peers and volumes that exist but could not be parsed. */
  unread: Unread[];
};

export type StatePeer = {
  uuid: string;
  hostname: string;
  otherNames: string[];
  /** "Peer in Cluster" for a full member, which may still be disconnected. */
  state: string;
  connected: boolean;
};

export type StateBrick = Omit<InfoBrick, 'hostUuid'>;

export type StateVolume = Omit<VolumeInfo, 'bricks'> & { rebalance: StateRebalance; bricks: StateBrick[] };

/**
 * This server's part of the volume's task. `id` is the task ID returned at the start; null before the first start and after a stop. A
 * server without a brick of the volume has the ID but stays `not-started`. A fix-layout reports `started` and `completed` like a full
 * rebalance, and add-brick resets neither.
 */
export type StateRebalance = {
  id: string | null;
  status: RebalanceStatus;
  failures: number;
  skipped: number;
  /** Files moved by this server so far. `bytes` is parsed from Gluster's formatted size; null if the format is unknown. */
  files: number | null;
  bytes: number | null;
  /** Whether a brick was replaced or reset since, which clears the status: the task has ended. */
  isReset: boolean;
};

/**
 * Parses a complete `get-state` file. Throws `bad-output` if it is truncated or lacks the data of glusterd itself, or `output-too-large`. A
 * peer or volume with a missing or invalid line is listed in `unread`.
 */
export function parseGetState(text: string): GetState {
  requireSize(text, 'get-state');
  const sections = readSections(text);
  const peers = readEach('peer', numberedOrEmpty(sections.Peers, 'Peer'), namesOfPeer, parsePeer);
  const volumes = readEach('volume', numberedOrEmpty(sections.Volumes, 'Volume'), namesOfVolume, parseVolume);
  return {
    uuid: need(sections.Global, 'MYUUID', parseUuid),
    opVersion: need(sections.Global, 'op-version', parseCount),
    peers: peers.read,
    volumes: volumes.read,
    isQuotaServed: isServiceOnline(sections.Services, 'quotad'),
    unread: [...peers.unread, ...volumes.unread],
  };
}

/**
 * Parses a `get-state` file that ends early because glusterd failed at a volume: everything before the volumes. Null if it ends before
 * that; throws as `parseGetState` does.
 */
export function parseCutState(text: string): GetState | null {
  const end = text.indexOf('\n[Volumes]\n');
  return end < 0 ? null : parseGetState(`${text.slice(0, end)}\n[Volumes]\n[Services]\n[Misc]\n`);
}

/** Not all versions list all services. */
function isServiceOnline(services: StateFields, name: string): boolean | null {
  const service = numberedOrEmpty(services, 'svc').find((each) => firstOf(each, 'name') === name);
  const status = service && firstOf(service, 'online_status');
  return status === 'Online' ? true : status === 'Offline' ? false : null;
}

function namesOfPeer(fields: StateFields): EntryNames {
  return { name: firstOf(fields, 'primary_hostname'), id: firstOf(fields, 'uuid') };
}

function namesOfVolume(fields: StateFields): EntryNames {
  return { name: firstOf(fields, 'name'), id: firstOf(fields, 'id') };
}

function parsePeer(fields: StateFields): StatePeer {
  return {
    uuid: need(fields, 'uuid', parsePeerUuid),
    hostname: need(fields, 'primary_hostname', parseHost),
    otherNames: need(fields, 'othernames', parseNames),
    state: need(fields, 'state', parseSentence),
    connected: need(fields, 'connected', (text, where) => pickWord(text, connections, where)),
  };
}

/** glusterd does not know the UUID before the peer has responded. */
function parsePeerUuid(text: string, where: string): string {
  if (text !== '(null)') return parseUuid(text, where);
  throw badOutput(`${where} is not known yet, as while a server is being probed`);
}

const connections = { Connected: true, Disconnected: false };

function parseNames(text: string, where: string): string[] {
  const names = text.split(',').map((name) => name.trim());
  return text.trim() === '' ? [] : names.filter((name) => name !== '').map((name) => parseHost(name, where));
}

function parseSentence(text: string, where: string): string {
  if (text.trim() === '') throw badOutput(`${where} is empty`);
  return text;
}

function parseVolume(fields: StateFields): StateVolume {
  const counts = {
    replicaCount: need(fields, 'replica_count', parseCount),
    arbiterCount: need(fields, 'arbiter_count', parseCount),
    disperseCount: need(fields, 'disperse_count', parseCount),
    redundancyCount: need(fields, 'redundancy_count', parseCount),
  };
  return {
    name: need(fields, 'name', parseWord),
    id: need(fields, 'id', parseUuid),
    status: need(fields, 'status', (text, where) => pickWord(text, volumeStatuses, where)),
    ...counts,
    rebalance: parseRebalance(fields),
    options: fieldsUnder(fields, 'options.'),
    bricks: parseStateBricks(fields, counts),
  };
}

function parseRebalance(fields: StateFields): StateRebalance {
  const id = need(fields, 'rebalance.id', parseUuid);
  return {
    id: id === nullUuid ? null : id,
    status: need(fields, 'rebalance.status', (text, where) => pickWord(text, rebalanceStatuses, where)),
    failures: need(fields, 'rebalance.failures', parseCount),
    skipped: need(fields, 'rebalance.skipped', parseCount),
    files: need(fields, 'rebalance.files', parseCount),
    bytes: need(fields, 'rebalance.data', parseHumanBytes),
    isReset: false,
  };
}

/** `17.9MB`, `0Bytes`: powers of 1024. */
function parseHumanBytes(text: string): number | null {
  const [, number, unit = ''] = /^([0-9]+(?:\.[0-9])?)(Bytes|KB|MB|GB|TB|PB)$/.exec(text.trim()) ?? [];
  const power = ['Bytes', 'KB', 'MB', 'GB', 'TB', 'PB'].indexOf(unit);
  return number === undefined ? null : Math.round(Number(number) * 1024 ** power);
}

const rebalanceStatuses: Readonly<Record<string, RebalanceStatus>> = {
  not_started: 'not-started',
  started: 'started',
  stopped: 'stopped',
  completed: 'completed',
  failed: 'failed',
  layout_fix_started: 'fix-layout-started',
  layout_fix_stopped: 'fix-layout-stopped',
  layout_fix_complete: 'fix-layout-completed',
  layout_fix_failed: 'fix-layout-failed',
};

/** Returns the bricks in Gluster's order. Their numbers must match the volume's own counts, so a damaged line cannot hide a brick. */
function parseStateBricks(
  volume: StateFields,
  counts: { replicaCount: number; arbiterCount: number },
): StateBrick[] {
  const bricks = numbered(volume, 'Brick').map(parseBrick);
  const brickCount = need(volume, 'brickcount', parseCount);
  if (bricks.length !== brickCount) {
    throw badOutput(
      `get-state has ${bricks.length} bricks for ${volume.where}, but a brickcount of ${brickCount}`,
    );
  }
  const arbiters = bricks.filter((brick) => brick.isArbiter).length;
  if (arbiters * counts.replicaCount !== bricks.length * counts.arbiterCount) {
    throw badOutput(`get-state has ${arbiters} arbiters for ${volume.where}, which its counts do not allow`);
  }
  return bricks;
}

function parseBrick(fields: StateFields): StateBrick {
  const { host, path } = need(fields, 'path', parseBrickName);
  const named = need(fields, 'hostname', parseHost);
  if (named !== host) throw badOutput(`get-state has the host ${quote(named)} for a brick of ${quote(host)}`);
  return {
    host,
    path,
    isArbiter: fields.values.has('is_arbiter') && need(fields, 'is_arbiter', parseFlag),
  };
}
