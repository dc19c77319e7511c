// Answers the coordinator's inquiries about locks. Without one it reads nothing, because a large dump pauses the brick.
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { BrickLocks, LockInquiry } from '../../../../shared/model/report/locks.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';

/** Long enough for an operator to request a plan that names them. */
const keptMs = 10 * minuteMs;
/** Inquiries are repeated until a report has the answer. */
const restMs = 3_000;

export interface LockLister {
  list(inquiry: LockInquiry): Promise<void>;
  withLocks(bricks: Brick[]): Brick[];
}

export function createLockLister({
  clock,
  log,
  runTask,
}: Pick<HostEdges, 'clock' | 'log'> & WithReader): LockLister {
  /** By path. `at` is when the last attempt has ended, by `clock.elapsed`. */
  let known = new Map<string, { readonly pid: number; at: number; locks: BrickLocks | null }>();
  let running: Promise<void> | null = null;

  async function listAll({ askedAt, paths }: LockInquiry): Promise<void> {
    for (const path of paths) {
      const brick = known.get(path);
      if (brick === undefined || clock.elapsed() - brick.at < restMs) continue;
      const oldest = await runTask('list-locks', { path, pid: brick.pid }, { timeoutMs: minuteMs }).catch(
        warnOfFailure(log, `cannot list the locks of ${path}`),
      );
      brick.at = clock.elapsed();
      brick.locks = { askedAt, oldest: oldest ?? null };
    }
  }

  return {
    list(inquiry) {
      // Multiplexed bricks share a process, which writes one dump at a time.
      running ??= listAll(inquiry).finally(() => {
        running = null;
      });
      return running;
    },

    withLocks(bricks) {
      const before = known;
      known = new Map();
      return bricks.map((brick) => {
        const { path, pid } = brick;
        if (pid === null) return brick;
        const last = before.get(path);
        const own = last?.pid === pid ? last : { pid, at: Number.NEGATIVE_INFINITY, locks: null };
        known.set(path, own);
        return { ...brick, locks: clock.elapsed() - own.at < keptMs ? own.locks : null };
      });
    },
  };
}
