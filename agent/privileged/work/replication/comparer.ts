// Repeats the comparison of files with their copies in the background, one brick at a time. It is driven by the looks at bricks with an
// active worker, so other servers do nothing.
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import { type ReplicaCheck, targetSpec } from '../../../../shared/model/report/replication.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import type { Session } from '../../gluster/parse-store.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { type CopiedBrick, compareFiles } from './compare-files.ts';

/** A comparison mounts two volumes, which takes some seconds. */
const intervalMs = hourMs;
/** After a difference, a problem, or without any file to compare. */
const againMs = 5 * minuteMs;
/** After an interruption, and after a difference if something was copied since: only this can repair it. */
const copiedMs = minuteMs;
/** More than a server has. If the limit is reached, all are compared again. */
const mostKnown = 1_000;

export interface Comparer {
  /** Returns the last comparison of the brick, null before the first one. Starts the next one if it is due. */
  checkOf(brick: CopiedBrick, other: Session): ReplicaCheck | null;
  /**
   * Notes that the worker of the brick does not copy. If the other cluster has lost power, the newest copies may be lost, so they are compared
   * as soon as it copies again.
   */
  noteInterruption(brick: CopiedBrick, other: Session): void;
  stop(): Promise<void>;
}

interface Known {
  readonly check: ReplicaCheck;
  readonly gfids: readonly string[];
  readonly syncedAt: number;
  /** Times of `clock.elapsed`. */
  readonly endedAt: number;
  readonly nextAt: number;
}

export function createComparer(edges: Pick<HostEdges, 'clock' | 'runCommand'>): Comparer {
  const { clock } = edges;
  const known = new Map<string, Known>();
  /** Until when the interrupted workers had copied. */
  const interrupted = new Map<string, number>();
  const stopping = new AbortController();
  let running: Promise<void> | null = null;
  const runStoppable: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });

  async function compare(key: string, brick: CopiedBrick, other: Session): Promise<void> {
    const at = clock.now();
    const again = known.get(key)?.gfids ?? [];
    const newestAt = interrupted.get(key) ?? brick.syncedAt;
    const { gfids, ...result } = await compareFiles(brick, newestAt, other, again, runStoppable).catch(
      (error) => ({ files: 0, differing: [], gfids: again, problem: describeFailure(error).slice(0, 500) }),
    );
    if (result.problem === null) interrupted.delete(key);
    const isFine = result.problem === null && result.files > 0 && gfids.length === 0;
    if (known.size >= mostKnown) known.clear();
    const endedAt = clock.elapsed();
    const nextAt = endedAt + (isFine ? intervalMs : againMs);
    known.set(key, { check: { at, ...result }, gfids, syncedAt: brick.syncedAt, endedAt, nextAt });
  }

  function isDue(key: string, { syncedAt }: CopiedBrick): boolean {
    const last = known.get(key);
    if (last === undefined || clock.elapsed() >= last.nextAt) return true;
    const mayBeRepaired = last.gfids.length > 0 && syncedAt > last.syncedAt;
    return (mayBeRepaired || interrupted.has(key)) && clock.elapsed() >= last.endedAt + copiedMs;
  }

  const keyOf = ({ path }: CopiedBrick, other: Session) => `${path} ${targetSpec(other)}`;

  return {
    checkOf(brick, other) {
      const key = keyOf(brick, other);
      if (isDue(key, brick) && running === null && !stopping.signal.aborted) {
        running = compare(key, brick, other).finally(() => {
          running = null;
        });
      }
      return known.get(key)?.check ?? null;
    },
    noteInterruption(brick, other) {
      const key = keyOf(brick, other);
      if (interrupted.size >= mostKnown) interrupted.clear();
      if (!interrupted.has(key)) interrupted.set(key, brick.syncedAt);
    },
    async stop() {
      stopping.abort();
      await running;
    },
  };
}
