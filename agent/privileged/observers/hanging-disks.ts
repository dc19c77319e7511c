// Detects bricks whose writes hang: the filesystem is frozen, or its device does not respond. Such a brick still answers pings,
// so clients wait for it forever, and statfs is answered from memory.
//
// Mortar writes nothing to find out. Each brick rewrites a file as its own health check, which hangs too: its time limit does not cover
// opening the file.
import { join } from 'node:path';
import { keepLast } from '../../../shared/lib/memoize.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { readHealthCheckLimitMs } from '../gluster/read-store.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { isThreadBlocked } from '../host/process-activity.ts';

const checkFile = '.glusterfs/health_check';
const checkThread = 'glfs_posixhc';
/** The options of the volume are read only after this time without a check. */
const leastLimitMs = 20_000;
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
  readonly isHanging: boolean;
}

/** Returns a function that takes the bricks of each look, and sets `isDiskHanging`. */
export function watchHangingDisks(edges: HangEdges): (bricks: Brick[]) => Promise<Brick[]> {
  const { clock } = edges;
  let last = new Map<string, Check | undefined>();

  return async (bricks) => {
    // With brick multiplexing, hundreds of bricks share a process with thousands of threads.
    const isBlocked = keepLast((pid: number) => isThreadBlocked(edges.procDirectory, pid, checkThread));
    const byProcess = Map.groupBy(bricks, ({ pid }) => pid);

    async function follow(brick: Brick, before: Check | undefined): Promise<Check | undefined> {
      const { pid, isUp } = brick;
      // The blocked thread of a killed brick remains until the disk responds.
      if (pid === null)
        return isUp === null || (before?.isHanging && isBlocked(before.pid)) ? before : undefined;
      const writtenAt = await lastCheckOf(brick, edges);
      if (before?.pid !== pid || (writtenAt !== null && writtenAt !== before.writtenAt))
        return { pid, writtenAt, since: clock.elapsed(), isHanging: false };
      // Only the file shows to which brick of a shared process a blocked thread belongs.
      if (writtenAt === null && byProcess.get(pid)?.length !== 1) return before;
      // An overdue check alone proves nothing: each change of an option restarts its timer.
      const isHanging = (await isOverdue(brick, clock.elapsed() - before.since, edges)) && isBlocked(pid);
      return { ...before, isHanging };
    }

    const checks: typeof last = new Map();
    for (const brick of bricks) checks.set(brick.path, await follow(brick, last.get(brick.path)));
    last = checks;
    return bricks.map((brick) =>
      checks.get(brick.path)?.isHanging ? { ...brick, isDiskHanging: true } : brick,
    );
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
  if (unchangedMs < leastLimitMs) return false;
  return unchangedMs >= (await readHealthCheckLimitMs(volume, edges).catch(() => Infinity));
}
