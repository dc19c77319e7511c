// Runs a task periodically, never twice at the same time. Triggers during a run cause one more run after it, however many there were. The
// period counts from the start of a run, and missed runs, for example while the host was suspended, are not repeated.
import type { Clock, Timer } from './clock.ts';

export interface Periodic {
  /** Runs the task now, and then once per period. */
  start(): void;
  /** Runs the task as soon as possible and restarts the period. Does nothing before `start` and after `stop`. */
  trigger(): void;
  /** Starts no further run. Resolves when the current one has ended. */
  stop(): Promise<void>;
}

/** Runs `task` every `periodMs`, which may depend on the last run. Errors go to `onError` and do not affect the next run. */
export function createPeriodic(options: {
  clock: Clock;
  periodMs: number | (() => number);
  task: () => unknown;
  onError: (error: unknown) => void;
}): Periodic {
  const { clock, periodMs, task, onError } = options;
  let isStarted = false;
  let isTriggered = false;
  let timer: Timer | null = null;
  let running: Promise<void> | null = null;

  function run(): void {
    timer?.cancel();
    timer = null;
    isTriggered = false;
    const startedAt = clock.elapsed();
    running = Promise.try(task)
      .catch(onError)
      .then(() => {
        running = null;
        if (!isStarted) return;
        if (isTriggered) run();
        else {
          const ms = typeof periodMs === 'number' ? periodMs : periodMs();
          timer = clock.after(Math.max(0, startedAt + ms - clock.elapsed()), run);
        }
      });
  }

  return {
    start() {
      if (isStarted) return;
      isStarted = true;
      if (running) isTriggered = true;
      else run();
    },
    trigger() {
      if (!isStarted) return;
      if (running) isTriggered = true;
      else run();
    },
    async stop() {
      isStarted = false;
      timer?.cancel();
      timer = null;
      await running;
    },
  };
}
