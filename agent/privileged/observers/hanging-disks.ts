// Detects bricks whose writes hang: the filesystem is frozen, or its device does not respond. Such a brick still answers pings,
// so clients wait for it forever, and statfs is answered from memory.
//
// Each brick rewrites a file as its own health check, which hangs too: its time limit does not cover opening the file. Mortar writes only
// while it has suspended that check, with a probe that needs no free space.
import { join } from 'node:path';
import { keepLast } from '../../../shared/lib/memoize.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { Brick } from '../../../shared/model/report/brick.ts';
import { isSuspension } from '../../../shared/model/volume/health-check.ts';
import { warnOfFailure } from '../../../shared/runtime/failures.ts';
import { readHealthCheck } from '../gluster/read-store.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { isThreadBlocked } from '../host/process-activity.ts';

const checkFile = '.glusterfs/health_check';
const checkThread = 'glfs_posixhc';
/** The options of the volume are read only after this time without a check. It is also the pause and the limit of a probe. */
const leastLimitMs = 20_000;
/** The file is in the kernel's cache. */
const statLimitMs = 1_000;
/** A blocked program cannot be killed, so it is awaited as long as a timer can. */
const probeLimits = { timeoutMs: 24 * dayMs, maxOutputBytes: 64 * 1024 };
const diskFailure = /Input\/output error|Read-only file system|Structure needs cleaning|No such file/;

export type HangEdges = Pick<
  HostEdges,
  'clock' | 'filesystem' | 'log' | 'oneAtATime' | 'procDirectory' | 'runCommand' | 'storeDirectory'
>;

interface Check {
  readonly pid: number;
  /** The change time of the file; null if unknown. */
  readonly writtenAt: number | null;
  /** Since when the other values are the same, or when the last probe began, by `clock.elapsed`. */
  readonly since: number;
  readonly isHanging: boolean;
}

/** Returns a function that takes the bricks of each look, and sets `isDiskHanging`. */
export function watchHangingDisks(edges: HangEdges): (bricks: Brick[]) => Promise<Brick[]> {
  const { clock } = edges;
  let last = new Map<string, Check | undefined>();
  const probing = new Set<string>();

  /** Like the check, it ends a brick whose disk has failed, unless other bricks share the process. */
  function startProbe(path: string, ownPid: number | null): void {
    probing.add(path);
    void probe(path, ownPid, edges)
      .catch(warnOfFailure(edges.log, `cannot probe the disk of ${path}`))
      .finally(() => probing.delete(path));
  }

  return async (bricks) => {
    // With brick multiplexing, hundreds of bricks share a process with thousands of threads.
    const isBlocked = keepLast((pid: number) => isThreadBlocked(edges.procDirectory, pid, checkThread));
    const byProcess = Map.groupBy(bricks, ({ pid }) => pid);

    async function follow(brick: Brick, before: Check | undefined): Promise<Check | undefined> {
      const { pid, isUp, path } = brick;
      // The blocked thread of a killed brick remains until the disk responds.
      if (pid === null) {
        const isStuck = before?.isHanging && (probing.has(path) || isBlocked(before.pid));
        return isUp === null || isStuck ? before : undefined;
      }
      const writtenAt = await lastCheckOf(brick, edges);
      if (before?.pid !== pid || (writtenAt !== null && writtenAt !== before.writtenAt))
        return { pid, writtenAt, since: clock.elapsed(), isHanging: false };
      const unchangedMs = clock.elapsed() - before.since;
      if (unchangedMs < leastLimitMs) return before;
      if (probing.has(path)) return { ...before, isHanging: true };
      const check = await readHealthCheck(brick.volume, edges).catch(() => null);
      const isAlone = byProcess.get(pid)?.length === 1;
      if (check !== null && isSuspension(check.interval)) {
        startProbe(path, isAlone ? pid : null);
        return { ...before, since: clock.elapsed(), isHanging: false };
      }
      // Only the file shows to which brick of a shared process a blocked thread belongs.
      if (writtenAt === null && !isAlone) return before;
      // An overdue check alone proves nothing: each change of an option restarts its timer.
      return { ...before, isHanging: unchangedMs >= (check?.limitMs ?? Infinity) && isBlocked(pid) };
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

/** New times of a directory take no block. A frozen filesystem holds up their change, and a device that does not respond their sync. */
async function probe(path: string, ownPid: number | null, { clock, runCommand }: HangEdges): Promise<void> {
  const beganAt = clock.elapsed();
  const run = (file: string, ...args: string[]) => runCommand({ file, args, ...probeLimits });
  const directory = join(path, '.glusterfs');
  const touched = await run('touch', '--no-create', directory);
  const { stderr } = touched.code === 0 ? await run('sync', directory) : touched;
  // After a long wait, the PID may be that of another brick.
  if (ownPid !== null && diskFailure.test(stderr) && clock.elapsed() - beganAt < leastLimitMs)
    await run('start-stop-daemon', '--stop', '--pid', `${ownPid}`, '--name', 'glusterfsd');
}
