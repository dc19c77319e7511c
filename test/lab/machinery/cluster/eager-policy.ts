// A policy under which a volume grows as soon as its disk is half full, for tests, benchmarks and the demo, which fill disks within
// seconds.
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';

/** Grows automatically up to `maxBricks`. */
export function eagerPolicy(maxBricks: number): Policy {
  return {
    ...defaultPolicy,
    mode: 'auto',
    level: { ...defaultPolicy.level, freePercent: 50 },
    // Some seconds of data do not allow a forecast.
    forecast: null,
    target: { freePercent: 60 },
    holdSeconds: 0,
    cooldownSeconds: 0,
    limits: { maxBricks, maxSizeBytes: null, maxGrowthsPerDay: 100 },
  };
}
