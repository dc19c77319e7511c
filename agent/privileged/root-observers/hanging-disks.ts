// Detects bricks whose disk finishes no writes: its filesystem is frozen, or its device does not respond. Such a brick still answers pings,
// so clients wait for it forever, and statfs is answered from memory.
//
// Mortar writes nothing to find out. Each brick rewrites a file as its own health check, which hangs too: its time limit does not cover
// opening the file.
import { join } from 'node:path';
import type { Brick } from '../../../shared/model/brick.ts';
import type { HostEdges } from '../host-edges.ts';
import { readHealthCheckMs } from '../read-store.ts';
import { isThreadBlocked } from './process-activity.ts';

const checkFile = '.glusterfs/health_check';
const checkThread = 'glfs_posixhc';
/** The default of storage.health-check-timeout, after which GlusterFS means to stop the brick. */
const overdueMs = 20_000;
/** The file is in the kernel's cache. */
const statLimitMs = 1_000;

export type HangEdges = Pick<
  HostEdges,
  'clock' | 'filesystem' | 'oneAtATime' | 'procDirectory' | 'storeDirectory'
>;

interface Check {
  readonly pid: number;
  /** The change time of the file; null if unknown. */
  readonly writtenAt: number | null;
  /** Since when the other values are the same, by `clock.elapsed`. */
  readonly since: number;
}

/** Returns a function that takes the bricks of each look, and sets `isDiskHanging`. */
export function watchHangingDisks(edges: HangEdges): (bricks: Brick[]) => Promise<Brick[]> {
  const { clock } = edges;
  let last = new Map<string, Check>();

  return async (bricks) => {
    const checks = new Map<string, Check>();
    // With brick multiplexing, hundreds of bricks share a process with thousands of threads.
    const blocked = new Map<number, boolean>();

    async function mark(brick: Brick): Promise<Brick> {
      const { path, pid } = brick;
      if (pid === null) return brick;
      const writtenAt = await lastCheckOf(brick, edges);
      const before = last.get(path);
      const isSame = before?.pid === pid && (writtenAt === null || writtenAt === before.writtenAt);
      const check = isSame ? before : { pid, writtenAt, since: clock.elapsed() };
      checks.set(path, check);
      if (!(await isOverdue(brick, clock.elapsed() - check.since, edges))) return brick;
      // An overdue check proves nothing: each change of an option restarts its timer.
      if (!blocked.has(pid)) blocked.set(pid, isThreadBlocked(edges.procDirectory, pid, checkThread));
      return blocked.get(pid) ? { ...brick, isDiskHanging: true } : brick;
    }

    const marked: Brick[] = [];
    for (const brick of bricks) marked.push(await mark(brick));
    last = checks;
    return marked;
  };
}

/** Does not access a brick whose attributes were unreadable, because the call could block a thread forever. */
async function lastCheckOf({ path, hasVolumeId }: Brick, edges: HangEdges): Promise<number | null> {
  if (hasVolumeId === null) return null;
  const stats = await edges.oneAtATime
    .run(`the health check of ${path}`, statLimitMs, () => edges.filesystem.lstat(join(path, checkFile)))
    .catch(() => null);
  return stats?.ctimeMs ?? null;
}

async function isOverdue({ volume }: Brick, unchangedMs: number, edges: HangEdges): Promise<boolean> {
  if (unchangedMs < overdueMs) return false;
  const intervalMs = await readHealthCheckMs(volume, edges).catch(() => null);
  return intervalMs !== null && unchangedMs >= intervalMs + overdueMs;
}
