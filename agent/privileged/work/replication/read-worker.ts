// Reads the geo-replication workers of a brick from the files that they write, because `gluster volume geo-replication status` takes a lock
// on all servers. Without a session, nothing is read.

import { join } from 'node:path';
import { dayMs } from '../../../../shared/lib/time.ts';
import type { PeerUuid } from '../../../../shared/model/names.ts';
import {
  type BrickReplica,
  targetSpec,
  type WorkerState,
} from '../../../../shared/model/report/replication.ts';
import type { Clock } from '../../../../shared/runtime/clock.ts';
import { readTextOrNull, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { bookkeepingPaths } from '../../brick/own-entries.ts';
import type { Session } from '../../gluster/parse-store.ts';
import type { StoredVolume } from '../../gluster/read-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Comparisons } from './comparisons.ts';

const maxBytes = 64 * 1024;
/** A session that has not copied anything for longer is found by its state. */
const mostDays = 31;

export type WorkerEdges = Pick<HostEdges, 'filesystem' | 'storeDirectory' | 'runDirectory' | 'procDirectory'>;

export interface Worker {
  readonly state: WorkerState;
  /** All changes until this time are copied, ms since 1970; null until the first copy of all files has ended. */
  readonly syncedAt: number | null;
}

/** Returns the worker of the brick at `path` of `volume`. */
export async function readWorker(
  volume: string,
  path: string,
  other: Session,
  edges: WorkerEdges,
): Promise<Worker> {
  const session = await readSession(volume, other, edges);
  if (session === null) return { state: 'missing', syncedAt: null };
  const file = join(directoryOf(volume, other, edges), `brick_${quotePlus(path)}.status`);
  const status = parseStatus(await readTextOrNull(edges.filesystem, file, maxBytes));
  const pidFile = join(edges.runDirectory, `gsyncd-${volume}-${other.host}-${other.volume}.pid`);
  const isRunning = ['Started', 'Paused'].includes(session) && (await isAlive(pidFile, edges));
  if (!isRunning) return { ...status, state: 'stopped' };
  return session === 'Paused' ? { ...status, state: 'paused' } : status;
}

type Other = Pick<Session, 'host' | 'volume'>;
type StoreEdges = Pick<WorkerEdges, 'filesystem' | 'storeDirectory'>;

/** Returns gsyncd's word for the session on this server, `Created` before its first start. Null if this server does not take part. */
export async function readSession(volume: string, other: Other, edges: StoreEdges): Promise<string | null> {
  const path = join(directoryOf(volume, other, edges), 'monitor.status');
  return (await readTextOrNull(edges.filesystem, path, maxBytes))?.trim() ?? null;
}

function directoryOf(volume: string, other: Other, { storeDirectory }: StoreEdges): string {
  return join(storeDirectory, 'geo-replication', `${volume}_${other.host}_${other.volume}`);
}

const states: Readonly<Record<string, WorkerState>> = {
  Active: 'active',
  Passive: 'passive',
  Faulty: 'faulty',
};

/** The file is empty until the worker has started. */
function parseStatus(text: string | null): Worker {
  const [, state = ''] = /"worker_status": "([^"]*)"/.exec(text ?? '') ?? [];
  const seconds = Number(/"last_synced": (\d{1,12})\b/.exec(text ?? '')?.[1] ?? 0);
  return { state: states[state] ?? 'starting', syncedAt: seconds === 0 ? null : seconds * 1_000 };
}

/** Whether the process in `pidFile` runs. Its file may be left over, and its number may be that of another process. */
async function isAlive(pidFile: string, edges: WorkerEdges): Promise<boolean> {
  const pid = /^\d+/.exec((await readTextOrNull(edges.filesystem, pidFile, maxBytes)) ?? '')?.[0];
  if (pid === undefined) return false;
  const cmdline = await readTextOrNull(edges.filesystem, join(edges.procDirectory, pid, 'cmdline'), maxBytes);
  return cmdline?.includes('gsyncd') === true;
}

/** As Python's quote_plus, which names the file of a brick. */
function quotePlus(path: string): string {
  const quoted = encodeURIComponent(path).replaceAll('%20', '+');
  return quoted.replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
}

/**
 * Returns the time of the first change of the brick after `syncedAt`, in ms since 1970; null if there is none. Changes are in a file for each
 * 15 seconds with any, in one directory per day.
 */
export async function findFirstChange(
  path: string,
  syncedAt: number,
  now: number,
  filesystem: Filesystem,
): Promise<number | null> {
  for (let day = Math.max(syncedAt, now - mostDays * dayMs); day < now + dayMs; day += dayMs) {
    const date = new Date(day).toISOString().slice(0, 10).replaceAll('-', '/');
    const names =
      (await unlessMissing(filesystem.readdir(join(path, bookkeepingPaths.changelogs, date)))) ?? [];
    // A worker notes the second before the name of the last file.
    const times = names.map((name) => 1_000 * Number(/^CHANGELOG\.(\d{1,12})$/.exec(name)?.[1] ?? 0));
    const later = times.filter((time) => time > syncedAt + 1_000);
    if (later.length > 0) return Math.min(...later);
  }
  return null;
}

export interface ReplicaEdges extends WorkerEdges {
  clock: Clock;
  /** Compares files with their geo-replicated copies. */
  comparisons: Comparisons;
}

/** Returns the workers of the brick at `path`, one for each session of its volume, with what they have not copied yet. */
export function readReplicas(
  { name: volume, sessions }: StoredVolume,
  path: string,
  edges: ReplicaEdges,
): Promise<BrickReplica[]> {
  return Promise.all(
    sessions.map(async (session): Promise<BrickReplica> => {
      const { state, syncedAt } = await readWorker(volume, path, session, edges);
      const isCopying = state !== 'passive' && syncedAt !== null;
      if (isCopying && state !== 'active')
        edges.comparisons.noteInterruption({ volume, path, syncedAt }, session);
      return {
        target: targetSpec(session),
        creator: session.creator as PeerUuid,
        state,
        syncedAt,
        behindSince: isCopying
          ? await findFirstChange(path, syncedAt, edges.clock.now(), edges.filesystem)
          : null,
        check:
          state === 'active' && syncedAt !== null
            ? edges.comparisons.checkOf({ volume, path, syncedAt }, session)
            : null,
      };
    }),
  );
}
