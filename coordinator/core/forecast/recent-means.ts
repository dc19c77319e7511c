// The means of some figures in steps of equal length, with a limit. A gap is NaN and not null: an array of only numbers takes a third of the memory.
import { minuteMs } from '../../../shared/lib/time.ts';

export const spans = {
  hour: { stepMs: minuteMs, steps: 60 },
  day: { stepMs: 30 * minuteMs, steps: 48 },
} as const;
export type Span = keyof typeof spans;

interface Series<K extends string> {
  /** The newest step, counted since 1970. */
  readonly step: number;
  /** The number of samples in that step. */
  readonly samples: number;
  /** Oldest first. */
  readonly means: Readonly<Record<K, readonly number[]>>;
}

/** Empty before the first sample. */
export type RecentMeans<K extends string> = { readonly [S in Span]?: Series<K> };

export function withSample<K extends string>(
  recent: RecentMeans<K>,
  sample: Readonly<Record<K, number>>,
  at: number,
): RecentMeans<K> {
  return { hour: extend(recent.hour, 'hour', sample, at), day: extend(recent.day, 'day', sample, at) };
}

function extend<K extends string>(
  series: Series<K> | undefined,
  span: Span,
  sample: Readonly<Record<K, number>>,
  at: number,
): Series<K> {
  const { stepMs, steps } = spans[span];
  const step = Math.floor(at / stepMs);
  // The series starts again after the clock was set back.
  const before = series !== undefined && series.step <= step ? series : undefined;
  const samples = before?.step === step ? before.samples + 1 : 1;
  const gaps = Array.from({ length: Math.min(steps, step - (before?.step ?? step) - 1) }, () => Number.NaN);
  const means = {} as Record<K, readonly number[]>;
  for (const key of Object.keys(sample) as K[]) {
    const known = before?.means[key] ?? [];
    const mean = known.at(-1) ?? 0;
    means[key] =
      samples === 1
        ? known.concat(gaps, [sample[key]]).slice(-steps)
        : known.toSpliced(-1, 1, mean + (sample[key] - mean) / samples);
  }
  return { step, samples, means };
}

/** The means in the step that contains `at`; null if it has no sample. */
export function meansAt<K extends string>(
  recent: RecentMeans<K>,
  span: Span,
  at: number,
): Record<K, number> | null {
  const series = recent[span];
  const age = (series?.step ?? 0) - Math.floor(at / spans[span].stepMs);
  if (series === undefined || age < 0) return null;
  const means = {} as Record<K, number>;
  for (const key of Object.keys(series.means) as K[]) {
    const mean = series.means[key].at(-1 - age);
    if (mean === undefined || Number.isNaN(mean)) return null;
    means[key] = mean;
  }
  return means;
}
