// Generates the policies that simulated operators set.
import { defaultPolicy, type Policy } from '../../shared/model/policy/policy.ts';
import type { MaintenanceWindow } from '../../shared/model/policy/window.ts';
import { morning } from '../support/clusters/cluster-builder.ts';
import type { Random } from './random.ts';

/**
 * Generates a policy whose plans complete within a short storm, without waiting for hours. `windows` determines when long work may start,
 * and its speed.
 */
export function writePolicy(random: Random, windows: Random): Policy {
  const window = windows.chance(0.4) ? writeWindow(windows) : null;
  return {
    ...defaultPolicy,
    mode: random.pick(['off', 'plan', 'plan', 'auto', 'auto', 'auto', 'auto']),
    forecast: null,
    holdSeconds: random.pick([0, 2, 5, 15]),
    cooldownSeconds: random.pick([0, 10, 60]),
    // In an emergency long work does not wait for a window.
    emergency: window !== null && windows.chance(0.7) ? { freePercent: 0 } : defaultPolicy.emergency,
    limits: {
      maxBricks: random.pick([6, 12, 30]),
      maxSizeBytes: null,
      maxGrowthsPerDay: random.pick([1, 3, 6]),
    },
    window,
    longWork: {
      outsideWindow: windows.pick(['wait', 'wait', 'start']),
      throttle: windows.pick([null, null, 'lazy', 'normal', 'aggressive']),
    },
    balance: windows.chance(0.3)
      ? defaultPolicy.balance
      : {
          mode: windows.pick(['off', 'plan', 'auto', 'auto']),
          minDifferencePercent: windows.pick([1, 10]),
          intervalSeconds: windows.pick([0, 30]),
          window: null,
        },
    rebalance: random.pick(['none', 'layout', 'layout', 'data']),
  };
}

/**
 * Generates a window that opens or closes during the storm or soon after it, by a clock that may be off by half a minute, or one that is
 * closed for days.
 */
function writeWindow(random: Random): MaintenanceWindow {
  const opensAt = random.between(-10, 8);
  // A window of almost a day extends past midnight and is only closed for a short time.
  const minutes = random.pick([1, 2, 4, 10, 20, 24 * 60 - random.between(2, 20)]);
  return {
    days: random.pick<MaintenanceWindow['days']>([
      ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'],
      ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'],
      ['fri', 'sat'],
      ['wed'],
    ]),
    from: timeOfDay(opensAt),
    to: timeOfDay(opensAt + minutes),
  };
}

/** Returns HH:MM, this many minutes after the start of the world. */
function timeOfDay(minutes: number): string {
  return new Date(morning + minutes * 60_000).toISOString().slice(11, 16);
}

/** Whether an operator has set `balance`, instead of keeping its default. A stored policy only shows this by its short interval. */
export function hasChosenBalance({ balance }: Policy): boolean {
  return balance.intervalSeconds !== defaultPolicy.balance.intervalSeconds;
}
