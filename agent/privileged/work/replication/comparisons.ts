// Repeats the comparison of files with their copies in the background, one brick at a time. It is driven by the looks at bricks with an
// active worker, so other servers do nothing.
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import { type ReplicaCheck, targetSpec } from '../../../../shared/model/report/replication.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { Session } from '../../gluster/parse-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Jobs, WithRunner } from '../../jobs/runner.ts';

/** A comparison mounts two volumes, which takes some seconds. */
const intervalMs = hourMs;
/** After a difference, a problem, or without any file to compare. */
const againMs = 5 * minuteMs;
/** After an interruption, and after a difference if something was copied since: only this can repair it. */
const copiedMs = minuteMs;
/** More than a server has. If the limit is reached, all are compared again. */
const mostKnown = 1_000;

/** A brick whose worker copies its files. */
export interface CopiedBrick {
  readonly volume: string;
  readonly path: string;
  /** All changes until this time are copied, in ms since 1970. */
  readonly syncedAt: number;
}

export interface Comparisons {
  /** Returns the last comparison of the brick, null before the first one. Starts the next one if it is due. */
  checkOf(brick: CopiedBrick, other: Session): ReplicaCheck | null;
  /**
   * Notes that the worker of the brick does not copy. If the other cluster has lost power, the newest copies may be lost, so they are compared
   * as soon as it copies again.
   */
  noteInterruption(brick: CopiedBrick, other: Session): void;
}

interface Pair {
  readonly brick: CopiedBrick;
  readonly other: Session;
}

interface Compared {
  readonly check: ReplicaCheck;
  /** Of the differing files, which the next comparison reads first. */
  readonly gfids: readonly string[];
}

export function createComparisons({
  clock,
  runner,
  runTask,
}: Pick<HostEdges, 'clock'> & WithReader & WithRunner): Comparisons {
  /** Until when the interrupted workers had copied. */
  const interrupted = new Map<string, number>();
  const jobs: Jobs<Pair, Compared> = runner.add({
    failure: 'cannot compare files with their copies in another cluster',
    logLevel: 'debug',
    isSerial: true,
    keyOf,

    async run({ brick, other }, { last, signal }) {
      const [key, at] = [keyOf({ brick, other }), clock.now()];
      const { path, volume, syncedAt } = brick;
      const newestAt = interrupted.get(key) ?? syncedAt;
      const files = { brick: path, volume, other, syncedAt, newestAt, again: last?.gfids ?? [] };
      const { gfids, ...check } = await runTask('compare-files', files, { timeoutMs: 5 * minuteMs, signal });
      interrupted.delete(key);
      return { check: { at, ...check }, gfids };
    },

    ifFailed: (problem, _, last) => ({
      check: { at: clock.now(), files: 0, differing: [], problem: problem.slice(0, 500) },
      gfids: last?.gfids ?? [],
    }),

    restMs(last, next) {
      const { check, gfids = [] } = jobs.resultOf(keyOf(next)) ?? {};
      const mayBeRepaired = gfids.length > 0 && next.brick.syncedAt > last.input.brick.syncedAt;
      if (mayBeRepaired || interrupted.has(keyOf(next))) return copiedMs;
      return check?.problem === null && check.files > 0 && gfids.length === 0 ? intervalMs : againMs;
    },
  });

  return {
    checkOf(brick, other) {
      if (jobs.all().length >= mostKnown) jobs.keepOnly([]);
      return jobs.startIfDue({ brick, other })?.check ?? null;
    },
    noteInterruption(brick, other) {
      const key = keyOf({ brick, other });
      if (interrupted.size >= mostKnown) interrupted.clear();
      if (!interrupted.has(key)) interrupted.set(key, brick.syncedAt);
    },
  };
}

function keyOf({ brick, other }: Pair): string {
  return `${brick.path} ${targetSpec(other)}`;
}
