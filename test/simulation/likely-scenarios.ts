// The scenarios in which rare bugs show. Only types may be imported here: a bug cannot be planted in a module that is already loaded.
import type { Scenario } from './scenario.ts';

/** Whether the clock is likely to jump while an order is open. One server makes the run cheap. */
export const hasClockJumpsInPlans = ({
  servers,
  volumes,
  faults,
  stormMs,
  faultEveryMs,
}: Scenario): boolean =>
  servers.length === 1 &&
  stormMs > 80_000 &&
  faultEveryMs >= 10_000 &&
  (['set-clock', 'lose-messages', 'delay-messages'] as const).every((kind) => faults.includes(kind)) &&
  !faults.some((kind) => kind === 'lose-database' || kind === 'kill-coordinator') &&
  volumes.some(({ policy, fillPerSecond }) => policy.mode === 'auto' && fillPerSecond >= 0.005);
