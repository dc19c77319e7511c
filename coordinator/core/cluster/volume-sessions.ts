// The geo-replication sessions of a volume, combined from the workers of its bricks. One worker of each subvolume copies its files.

import { minuteMs } from '../../../shared/lib/time.ts';
import type { PeerUuid } from '../../../shared/model/names.ts';
import type { BrickReplica, ReplicaCheck } from '../../../shared/model/report/replication.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from './cluster.ts';

/** From the best to the worst. `unknown`: no online server of a subvolume reports a worker. */
export const replicaStates = [
  'active',
  'unknown',
  'starting',
  'paused',
  'faulty',
  'stopped',
  'missing',
] as const;
export type ReplicaState = (typeof replicaStates)[number];

/** The usual delay while files are written: GlusterFS collects changes for 15 seconds, then copies them. */
export const shortDelayMs = minuteMs;

export interface VolumeReplica {
  /** `USER@HOST::VOLUME` */
  readonly target: string;
  /** The peer on which it was created. */
  readonly creator: PeerUuid | null;
  /** The state of the worst subvolume. */
  readonly state: ReplicaState;
  /** Servers whose workers are in that state. */
  readonly servers: readonly string[];
  /** Servers with bricks of the volume that do not report their worker. */
  readonly silent: readonly string[];
  /** Whether all reported workers are stopped. */
  readonly isStopped: boolean;
  /** Whether a subvolume is still being copied for the first time. Its delay is unknown until then. */
  readonly isFirstCopy: boolean;
  /** The time of the first change that is not copied, in ms since 1970. Null if there is none. */
  readonly behindSince: number | null;
  /** The last comparisons of all subvolumes, with the time of the oldest one. Null until each was compared, unless one shows a problem. */
  readonly check: ReplicaCheck | null;
}

/** The subject of the findings about a session. */
export function replicaSubject(volume: string, target: string): string {
  return `${volume}/${target}`;
}

/** The part of a session that copies one subvolume. */
type Part = VolumeReplica;

/** Returns the sessions of the volume, sorted by their first brick. */
export function sessionsOf(volume: ClusterVolume): VolumeReplica[] {
  const parts = volume.subvolumes.map(partsIn);
  const targets = new Set(parts.flat().map(({ target }) => target));
  return [...targets].map((target) => {
    // Every subvolume belongs to every session.
    const own = volume.subvolumes.map(
      (subvolume, index) => parts[index]?.find((part) => part.target === target) ?? partOf(subvolume, target),
    );
    const state = worstOf(own.map((part) => part.state));
    const delays = own.flatMap(({ behindSince }) => behindSince ?? []);
    const checks = own.flatMap(({ check }) => check ?? []);
    const isWrong = checks.some(({ differing, problem }) => differing.length > 0 || problem !== null);
    return {
      target,
      creator: own.find(({ creator }) => creator !== null)?.creator ?? null,
      state,
      servers: [...new Set(own.flatMap((part) => (part.state === state ? part.servers : [])))],
      silent: [...new Set(own.flatMap(({ silent }) => silent))],
      isStopped: own.every(({ isStopped }) => isStopped),
      isFirstCopy: own.some(({ isFirstCopy }) => isFirstCopy),
      behindSince: delays.length === 0 ? null : Math.min(...delays),
      check: isWrong || checks.length === own.length ? sumOf(checks) : null,
    };
  });
}

function partsIn(subvolume: Subvolume): Part[] {
  const workers = subvolume.bricks.flatMap(workersOf);

  return [...new Set(workers.map(({ target }) => target))].map((target) => partOf(subvolume, target));
}

function partOf({ bricks }: Subvolume, target: string): Part {
  const members = bricks.map((brick) => ({
    server: brick.server?.name ?? brick.brick.host,
    worker: workersOf(brick).find((worker) => worker.target === target),
  }));
  const workers = members.flatMap(({ worker }) => worker ?? []);
  const state = stateOf(workers);
  const copying = workers.find((worker) => worker.state === 'active');
  const namesOf = (those: typeof members) => those.map(({ server }) => server);
  return {
    target,
    creator: workers[0]?.creator ?? null,
    state,
    servers: namesOf(members.filter(({ worker }) => stateIn(worker) === state)),
    silent: namesOf(members.filter(({ worker }) => worker === undefined)),
    isStopped: workers.every((worker) => worker.state === 'stopped'),
    isFirstCopy: workers.length > 0 && workers.every(({ syncedAt }) => syncedAt === null),
    // Without an active worker, the one that has copied the most knows what is left.
    behindSince: copying === undefined ? lastOf(workers) : copying.behindSince,
    check: copying?.check ?? null,
  };
}

function workersOf({ server, seen }: ClusterBrick): readonly BrickReplica[] {
  return server?.isFresh === true ? (seen?.replicas ?? []) : [];
}

/** A passive worker counts as starting, because it only matters where none is active. */
function stateIn(worker: BrickReplica | undefined): ReplicaState {
  if (worker === undefined) return 'unknown';
  return worker.state === 'passive' ? 'starting' : worker.state;
}

/** A worker that does not run cannot take over from the active one, so it counts even if the files are copied. */
function stateOf(workers: readonly BrickReplica[]): ReplicaState {
  const worst = worstOf(workers.map(stateIn));
  const isRunning = worst !== 'missing' && worst !== 'stopped';
  return isRunning && workers.some(({ state }) => state === 'active') ? 'active' : worst;
}

function worstOf(states: readonly ReplicaState[]): ReplicaState {
  return replicaStates.findLast((state) => states.includes(state)) ?? 'unknown';
}

function lastOf(workers: readonly BrickReplica[]): number | null {
  const [newest] = workers.toSorted((a, b) => (b.syncedAt ?? 0) - (a.syncedAt ?? 0));
  return newest?.behindSince ?? null;
}

function sumOf(checks: readonly ReplicaCheck[]): ReplicaCheck {
  return {
    at: Math.min(...checks.map(({ at }) => at)),
    files: checks.reduce((sum, { files }) => sum + files, 0),
    differing: checks.flatMap(({ differing }) => differing),
    problem: checks.find(({ problem }) => problem !== null)?.problem ?? null,
  };
}
