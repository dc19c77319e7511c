// One server of the simulated pool and its glusterd, with the state in its store and the state in its memory.
import type { Clock } from '../../../shared/runtime/clock.ts';
import type { Machine } from './machine.ts';
import type { VolumeConfig } from './volume-config.ts';

export const nullUuid = '00000000-0000-0000-0000-000000000000';

export interface Peer {
  uuid: string;
  /** The first name is the one in Gluster's messages. */
  names: string[];
  state: 'Peer in Cluster' | 'Peer Rejected';
}

export type TaskKind = 'fix-layout' | 'rebalance' | 'remove-brick';

/** This server's part of a volume's task. A server without any of the bricks has the ID, but nothing to do. */
export interface Task {
  kind: TaskKind;
  id: string;
  /** The last two replace any status except the first one when a brick of the volume is replaced or reset. */
  status: 'not-started' | 'started' | 'stopped' | 'completed' | 'failed' | 'replace-brick' | 'reset-brick';
  startedAt: number;
  files: number;
  bytes: number;
  lookups: number;
  failures: number;
  skipped: number;
  /** PID of the task's process; null if it is not running. */
  pid: number | null;
  /** Remaining work of a fix-layout. */
  workLeftMs: number;
  /** The bricks that a remove-brick removes. */
  bricks: readonly string[];
}

export interface Daemon {
  readonly name: string;
  /** The name by which a probed server first knows this one. */
  readonly reverseName: string;
  readonly machine: Machine;
  readonly clock: Clock;
  readonly random: () => number;
  readonly newUuid: () => string;

  // Stored on disk, so it survives a restart:
  readonly uuid: string;
  opVersion: number;
  version: string;
  peers: Peer[];
  readonly volumes: Map<string, VolumeConfig>;
  readonly tasks: Map<string, Task>;

  /** Whether it starts at boot. */
  isEnabled: boolean;

  // Only in memory:
  isRunning: boolean;
  /** How much longer each new task takes, as on a large tree. */
  extraTaskMs?: number;
  /** As after a SIGSTOP: connected, but not responding. */
  isFrozen: boolean;
  /** Increases at each start, so that waiting callers notice a restart. */
  incarnation: number;
  /** It does not respond before this time, because it sleeps while it starts a rebalance. */
  busyUntil: number;
  /** The holder of each volume's lock (`*` for the pool), and the time when it was taken. */
  readonly locks: Map<string, { owner: string; at: number }>;
  /** The brick processes, by path. */
  readonly brickPids: Map<string, { pid: number; port: number }>;
  /** Added to each response to a peer. */
  slownessMs: number;
  /** Number of following commits that fail, as with a crashed brick or a full disk. */
  failingCommits: number;
}

export function createDaemon(
  edges: Pick<Daemon, 'name' | 'reverseName' | 'machine' | 'clock' | 'random' | 'newUuid'>,
): Daemon {
  return {
    ...edges,
    uuid: edges.newUuid(),
    opVersion: 100_000,
    version: '10.3',
    peers: [],
    volumes: new Map(),
    tasks: new Map(),
    isEnabled: true,
    isRunning: true,
    isFrozen: false,
    incarnation: 1,
    busyUntil: 0,
    locks: new Map(),
    brickPids: new Map(),
    slownessMs: 0,
    failingCommits: 0,
  };
}

/** Returns the UUID of `host` as known here: this server's own or a peer's; null if no server has this name. */
export function uuidOfHost(daemon: Daemon, host: string): string | null {
  const name = host.toLowerCase();
  if (name === daemon.name) return daemon.uuid;
  return daemon.peers.find(({ names }) => names.includes(name))?.uuid ?? null;
}

export function nameOfPeer(daemon: Daemon, uuid: string): string {
  return daemon.peers.find((peer) => peer.uuid === uuid)?.names[0] ?? uuid;
}
