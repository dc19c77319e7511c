// The timers of a busy follower, which run late. Its memory is then out of date when it takes over. This also saves most
// activations of followers, which would be the largest cost of a run.
import type { Clock } from '../../shared/runtime/clock.ts';

export interface SluggishClock extends Clock {
  /** Runs the late timers, and all further ones on time. */
  wake(): void;
}

export function createSluggishClock(clock: Clock, lateMs: number): SluggishClock {
  const late = new Set<() => void>();
  let isAwake = false;

  const runAfter = (ms: number, run: () => void): void =>
    void clock.after(ms, () => late.delete(run) && run());
  return {
    ...clock,
    after(delayMs, callback) {
      const run = (): void => void callback();
      const timer = clock.after(delayMs, () => {
        if (isAwake) return run();
        late.add(run);
        runAfter(lateMs, run);
      });
      return {
        cancel() {
          timer.cancel();
          late.delete(run);
        },
      };
    },
    wake() {
      isAwake = true;
      for (const run of late) runAfter(0, run);
    },
  };
}
