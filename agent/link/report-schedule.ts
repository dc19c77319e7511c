// Decides when a report is sent: right after a change, and every 30 s. The interval has a random jitter, so agents that start together do
// not keep reporting together.
import { type Clock, type Timer, waitAtMost } from '../../shared/runtime/clock.ts';

export interface ReportSchedule {
  /** Starts periodic reports with one right away. Resolves when that one was published. */
  start(): Promise<void>;
  /** Call after a change. Reports in 20 ms, or in 200 ms if a report has just been sent. */
  reportSoon(): void;
  /** Sends one report at a random time within `spreadMs`, however often it is called. */
  reportWithin(spreadMs: number): void;
  stop(): void;
}

export interface ReportScheduleEdges {
  clock: Clock;
  /** 0 to 1. */
  random: () => number;
  /** Looks at the sections of a round; resolves when each was read or has failed. */
  lookAround: () => Promise<void>;
  isQuiet: () => boolean;
  /** Creates a report from the newest data and publishes it. */
  publish: () => void;
  /** Receives errors thrown by `publish`. */
  onError: (error: unknown) => void;
}

const periodMs = 30_000;
/**
 * Two rounds and a look must fit into a minute: the coordinator takes no section for older, and the age of pending heals is lost after a
 * longer gap.
 */
const quietPeriodMs = 27_000;
/** Fraction of the interval, in both directions. */
const jitter = 0.1;
/** The sections of one look arrive within a few ms and belong in one report. */
const gatherMs = 20;
/** Minimum time between reports of changes, which limits the load when many changes occur. */
const burstMs = 200;
/** A healthy glusterd may not respond for 10 s; the periodic report does not wait for it that long. */
const lookLimitMs = 3_000;

/** Creates the schedule; it does nothing before `start`. */
export function createReportSchedule(edges: ReportScheduleEdges): ReportSchedule {
  const { clock, random, lookAround, isQuiet, publish, onError } = edges;
  let periodic: Timer | null = null;
  let soon: Timer | null = null;
  let asked: Timer | null = null;
  let isRunning = false;
  let publishedAt: number | null = null;

  function publishNow(): void {
    soon?.cancel();
    soon = null;
    publishedAt = clock.elapsed();
    try {
      publish();
    } catch (error) {
      onError(error);
    }
  }

  async function everyPeriod(): Promise<void> {
    // First, because a round may begin the quiet.
    const looks = lookAround();
    const delayMs = isQuiet() ? quietPeriodMs : periodMs * (1 + jitter * (2 * random() - 1));
    periodic = clock.after(delayMs, () => void everyPeriod());
    await waitAtMost(clock, lookLimitMs, looks);
    if (isRunning) publishNow();
  }

  return {
    start() {
      isRunning = true;
      return everyPeriod();
    },
    reportSoon() {
      // The first report includes everything, so changes seen before it need no report.
      if (!isRunning || soon || publishedAt === null) return;
      soon = clock.after(Math.max(gatherMs, publishedAt + burstMs - clock.elapsed()), publishNow);
    },
    reportWithin(spreadMs) {
      if (!isRunning || asked) return;
      asked = clock.after(spreadMs * random(), () => {
        asked = null;
        publishNow();
      });
    },
    stop() {
      isRunning = false;
      for (const timer of [periodic, soon, asked]) timer?.cancel();
    },
  };
}
