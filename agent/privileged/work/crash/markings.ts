// Runs the marking of each surviving brick in the background, and reports it. It keeps nothing on disk. An order allows marks for a short
// time, so the work rests when the coordinator is away, or no longer trusts the set.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { type Brick, lingeringMs } from '../../../../shared/model/report/brick.ts';
import type { Marking } from '../../../../shared/model/report/crash.ts';
import { readHealIndex } from '../../brick/read-heal-index.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import type { Job, JobTools } from '../../jobs/job.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import type { CrashWatch } from './crash-watch.ts';
import { keyOf } from './follow-crashes.ts';

export type MarkStep = StepOf<'mark-changes'>;

export interface MarkWork extends Pick<JobTools, 'runCommand' | 'runTask' | 'pause'> {
  /** Resolves when the coordinator allows the next marks. Throws if the work must end. */
  awaitOrder(): Promise<void>;
  count(entries: number): void;
}

interface MarkTasks {
  mark(work: MarkWork): Promise<void>;
  requestHeal(): Promise<unknown>;
}

export interface Markings {
  /** Starts the marking, or lets it continue. If it is complete, only starts an index heal. */
  allow(step: MarkStep, tasks: MarkTasks): Promise<void>;
  /** Takes a look at the bricks, and adds the state of their markings from before it. */
  withMarkings(look: () => Promise<Brick[]>): Promise<Brick[]>;
}

interface Order {
  readonly step: MarkStep;
  readonly tasks: MarkTasks;
  /** A time of `clock.elapsed`, which each further order moves. */
  allowedUntil: number;
}

interface Progress {
  readonly entries: number;
  readonly isWaiting: boolean;
}

const allowedMs = minuteMs;
/** An agent without a coordinator does not poll for ever. */
const mostWaitMs = 60 * minuteMs;
/** Between index heals. A file is only healed after its directory. By their end, a mark of a dispersed set counts as pending. */
const healPausesMs = [2_000, 3_000, 5_000, 10_000, 20_000, lingeringMs / 2, 10_000];

export function createMarkings(
  edges: Pick<HostEdges, 'clock' | 'log' | 'filesystem' | 'runCommand'> & WithRunner,
  crashes: CrashWatch,
): Markings {
  const { clock, log } = edges;
  const jobs = edges.runner.add<Order, void, Progress>({
    failure: 'cannot mark the changes before a crash',
    keyOf: ({ step }) => keyOf(step),
    run,
  });

  async function run(order: Order, tools: JobTools<void, Progress>): Promise<void> {
    const { step, tasks } = order;
    const { pause, report } = tools;
    const restartedAt = crashes.of(step)?.restartedAt;
    let entries = 0;
    async function awaitOrder(): Promise<void> {
      while (clock.elapsed() > order.allowedUntil) {
        if (clock.elapsed() > order.allowedUntil + mostWaitMs)
          throw new MortarError('conflict', 'it was paused');
        report({ entries, isWaiting: true });
        await pause(1_000);
      }
      if (crashes.of(step)?.restartedAt !== restartedAt)
        throw new MortarError('conflict', `${step.path} has not stayed up`);
      report({ entries, isWaiting: false });
    }
    function count(more: number): void {
      entries += more;
      report({ entries, isWaiting: false });
    }
    await tasks.mark({ ...tools, awaitOrder, count });
    for (const pauseMs of healPausesMs) {
      await pause(pauseMs);
      if ((await readHealIndex(step.path, edges))?.count === 0) break;
      await tasks.requestHeal();
    }
    log.info({ path: step.path, entries }, 'marked the changes before a crash');
  }

  return {
    async allow(step, tasks) {
      const last = jobs.of(keyOf(step));
      const allowedUntil = clock.elapsed() + allowedMs;
      if (
        last === undefined ||
        last.status === 'failed' ||
        `${crashesOf(last.input.step)}` !== `${crashesOf(step)}`
      )
        return jobs.start({ step, tasks, allowedUntil });
      last.input.allowedUntil = allowedUntil;
      if (last.status === 'done') await tasks.requestHeal();
    },

    async withMarkings(look) {
      const markings = new Map(jobs.all().map((job) => [keyOf(job.input.step), markingOf(job)]));
      return (await look()).map((brick) => {
        const marking = markings.get(keyOf(brick));
        return marking === undefined ? brick : { ...brick, marking };
      });
    },
  };
}

function crashesOf({ crashed }: MarkStep): Marking['crashes'] {
  return crashed.map(({ crash }) => crash);
}

function markingOf({ input, status, progress, problem }: Job<Order, Progress>): Marking {
  const running = progress?.isWaiting ? 'waiting' : 'running';
  const statuses = { running, stopped: 'waiting', done: 'marked', failed: 'failed' } as const;
  return {
    crashes: crashesOf(input.step),
    status: statuses[status],
    entries: progress?.entries ?? 0,
    problem,
  };
}
