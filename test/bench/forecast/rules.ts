// The rules that the backtest compares Mortar with. Each sees what an observer sees, step by step, and says when to grow,
// by looking at `df` of the volume, as their authors have it. They are all given Mortar's target, so that a growth of theirs
// is as large as one of Mortar's, and the same day until it is there.
import { defaultPolicy } from '../../../shared/model/policy/policy.ts';

const hourMs = 3_600_000;

export interface Seen {
  readonly used: number;
  readonly size: number;
}

/**
 * How many subvolumes to add now; 0 is no growth. `seen` are the subvolumes, oldest first; `grownAt` is when the last
 * growth was done. A rule is not asked from its word until that.
 */
export type Rule = (seen: readonly Seen[], at: number, grownAt: number | null) => number;

export interface NamedRule {
  readonly name: string;
  /** A rule without any memory yet. */
  create(): Rule;
}

/** A plain level: less than 20 % free, as in many a cron job. */
export const levelRule: NamedRule = {
  name: 'a threshold of 20% free',
  create: () => (seen) =>
    freeOf(wholeOf(seen)) < defaultPolicy.level.freePercent ? missingToTarget(seen) : 0,
};

/** A plain least-squares slope over six hours, and over a day: empty within Mortar's lead time, for an hour. */
export const sixHourSlopeRule: NamedRule = {
  name: 'predict_linear[6h], 72 h ahead',
  create: () =>
    slopeRule({ windowMs: 6 * hourMs, aheadMs: 72 * hourMs, belowPercent: 100, almostPercent: 0 }),
};

export const daySlopeRule: NamedRule = {
  name: 'predict_linear[24h], 72 h ahead',
  create: () =>
    slopeRule({ windowMs: 24 * hourMs, aheadMs: 72 * hourMs, belowPercent: 100, almostPercent: 0 }),
};

/**
 * predict_linear as in Prometheus' node-mixin (NodeFilesystemSpaceFillingUp and -AlmostOutOfSpace, config.libsonnet): less than
 * 40 % free and empty within 24 h by least squares over 6 h, for an hour; or less than 5 % free for half an hour.
 */
export const mixinRule: NamedRule = {
  name: 'node-mixin’s alerts',
  create: () => slopeRule({ windowMs: 6 * hourMs, aheadMs: 24 * hourMs, belowPercent: 40, almostPercent: 5 }),
};

export const rivals = [levelRule, sixHourSlopeRule, daySlopeRule, mixinRule];

function slopeRule(options: {
  windowMs: number;
  aheadMs: number;
  belowPercent: number;
  almostPercent: number;
}): Rule {
  const window: { at: number; free: number }[] = [];
  let since: number | null = null;
  let lowSince: number | null = null;
  return (seen, at, grownAt) => {
    const whole = wholeOf(seen);
    window.push({ at, free: whole.size - whole.used });
    while ((window[0]?.at ?? at) < Math.max(at - options.windowMs, grownAt ?? 0)) window.shift();
    const isFilling = freeOf(whole) < options.belowPercent && predict(window, at + options.aheadMs) < 0;
    since = isFilling ? (since ?? at) : null;
    lowSince = freeOf(whole) < options.almostPercent ? (lowSince ?? at) : null;
    const isDue =
      (since !== null && at - since >= hourMs) || (lowSince !== null && at - lowSince >= hourMs / 2);
    return isDue ? missingToTarget(seen) : 0;
  };
}

/** As many more of the same as bring the whole to the target of Mortar's policy, at least one. */
function missingToTarget(seen: readonly Seen[]): number {
  const wanted = Math.ceil(wholeOf(seen).used / (1 - defaultPolicy.target.freePercent / 100));
  return Math.max(1, wanted - seen.length);
}

/** Prometheus' predict_linear: the least-squares line at `time`; what is there now when there are fewer than two points. */
function predict(window: readonly { at: number; free: number }[], time: number): number {
  const newest = window.at(-1);
  if (newest === undefined || window.length < 2) return newest?.free ?? 0;
  const meanAt = window.reduce((sum, { at }) => sum + at, 0) / window.length;
  const meanFree = window.reduce((sum, { free }) => sum + free, 0) / window.length;
  let above = 0;
  let below = 0;
  for (const { at, free } of window) {
    above += (at - meanAt) * (free - meanFree);
    below += (at - meanAt) ** 2;
  }
  return meanFree + (above / below) * (time - meanAt);
}

function wholeOf(seen: readonly Seen[]): Seen {
  return {
    used: seen.reduce((sum, { used }) => sum + used, 0),
    size: seen.reduce((sum, { size }) => sum + size, 0),
  };
}

function freeOf({ used, size }: Seen): number {
  return (100 * (size - used)) / size;
}
