// Runs the marking of each surviving brick in the background, and reports it. It keeps nothing on disk. An order allows marks for a short
// time, so the work rests when the coordinator is away, or no longer trusts the set.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { type Brick, lingeringMs } from '../../../../shared/model/report/brick.ts';
import type { Marking } from '../../../../shared/model/report/crash.ts';
import { waitAtMost } from '../../../../shared/runtime/clock.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { CrashWatch } from './crash-watch.ts';
import { keyOf } from './follow-crashes.ts';

export type MarkStep = StepOf<'mark-changes'>;

export interface MarkWork {
  /** Resolves when the coordinator allows the next marks. Throws if the work must end. */
  awaitOrder(): Promise<void>;
  count(entries: number): void;
}

interface MarkTasks {
  mark(work: MarkWork, signal: AbortSignal): Promise<void>;
  requestHeal(): Promise<unknown>;
}

export interface Marker {
  /** Starts the marking, or lets it continue. If it is complete, only starts an index heal. */
  allow(step: MarkStep, tasks: MarkTasks): Promise<void>;
  /** Takes a look at the bricks, and adds the state of their markings from before it. */
  withMarkings(look: () => Promise<Brick[]>): Promise<Brick[]>;
  stop(): Promise<void>;
}

interface Job {
  marking: Marking;
  allowedUntil: number;
  ended: Promise<void>;
  readonly stopping: AbortController;
}

const allowedMs = minuteMs;
/** An agent without a coordinator does not poll for ever. */
const mostWaitMs = 60 * minuteMs;
/** Between index heals. A file is only healed after its directory. By their end, a mark of a dispersed set counts as pending. */
const healPausesMs = [2_000, 3_000, 5_000, 10_000, 20_000, lingeringMs / 2, 10_000];

export function createMarker(
  edges: Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'runCommand'>,
  crashes: CrashWatch,
): Marker {
  const { clock, log } = edges;
  const jobs = new Map<string, Job>();

  async function run(step: MarkStep, job: Job, tasks: MarkTasks): Promise<void> {
    const { signal } = job.stopping;
    const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
    const restartedAt = crashes.of(step)?.restartedAt;
    const set = (changed: Partial<Marking>): void => {
      job.marking = { ...job.marking, ...changed };
    };
    async function awaitOrder(): Promise<void> {
      while (clock.elapsed() > job.allowedUntil && !signal.aborted) {
        if (clock.elapsed() > job.allowedUntil + mostWaitMs)
          throw new MortarError('conflict', 'it was paused');
        set({ status: 'waiting' });
        await waitAtMost(clock, 1_000, aborted);
      }
      if (crashes.of(step)?.restartedAt !== restartedAt)
        throw new MortarError('conflict', `${step.path} has not stayed up`);
      set({ status: 'running' });
    }
    const count = (entries: number): void => set({ entries: job.marking.entries + entries });
    try {
      await tasks.mark({ awaitOrder, count }, signal);
      for (const pauseMs of healPausesMs) {
        await waitAtMost(clock, pauseMs, aborted);
        if (signal.aborted || (await readHealIndex(step.path, edges))?.count === 0) break;
        await tasks.requestHeal();
      }
      set({ status: 'marked' });
      log.info({ path: step.path, entries: job.marking.entries }, 'marked the changes before a crash');
    } catch (error) {
      const problem = describeFailure(error).slice(0, 512);
      set({ status: 'failed', problem });
      if (!signal.aborted) log.warn({ path: step.path, problem }, 'cannot mark the changes before a crash');
    }
  }

  function end({ stopping, ended }: Job): Promise<void> {
    stopping.abort();
    return ended;
  }

  return {
    async allow(step, tasks) {
      const ids = step.crashed.map(({ crash }) => crash);
      const last = jobs.get(keyOf(step));
      const allowedUntil = clock.elapsed() + allowedMs;
      if (last?.marking.crashes.join() === ids.join() && last.marking.status !== 'failed') {
        last.allowedUntil = allowedUntil;
        if (last.marking.status === 'marked') await tasks.requestHeal();
        return;
      }
      if (last !== undefined) await end(last);
      const marking: Marking = { crashes: ids, status: 'running', entries: 0, problem: null };
      const job = { marking, allowedUntil, ended: Promise.resolve(), stopping: new AbortController() };
      jobs.set(keyOf(step), job);
      job.ended = run(step, job, tasks);
    },

    async withMarkings(look) {
      const markings = new Map(jobs.entries().map(([key, { marking }]) => [key, marking]));
      return (await look()).map((brick) => {
        const marking = markings.get(keyOf(brick));
        return marking === undefined ? brick : { ...brick, marking };
      });
    },

    async stop() {
      await Promise.all(jobs.values().map(end));
    },
  };
}
