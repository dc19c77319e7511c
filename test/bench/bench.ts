// What a bench is: a name, a question, and rows that answer it. Machines are noisy, so each row sets a figure beside
// another one that was measured in the same run, and says how many runs and how far they spread.

export interface Samples {
  readonly unit: string;
  readonly values: readonly number[];
}

export interface BenchRow {
  /** What it belongs to, which is told once above all rows of it; left out where a bench has but one thing. */
  readonly group?: string;
  /** What was measured, in a few words. */
  readonly what: string;
  readonly samples: Samples;
  /** Set for figures such as a throughput. The others are costs. */
  readonly isHigherBetter?: boolean;
  /** What it is compared with, measured in the same run. */
  readonly besides: { readonly what: string; readonly samples: Samples };
  /** The goal in words and whether the samples meet it; null where there is none. */
  readonly goal: { readonly sentence: string; readonly isMet: boolean } | null;
}

export interface Bench {
  readonly name: string;
  readonly question: string;
  /** It takes so long that its full form runs only when it is named. */
  readonly isOnlyByName?: boolean;
  /** Measures; `say` tells people what is going on meanwhile. With `isShort` fewer runs are enough, if there is such a form. */
  run(say: (line: string) => void, isShort?: boolean): Promise<BenchRow[]>;
}

/** For a short form with too few runs to judge the goals. Its rows are still compared with the baseline. */
export function withoutGoals(rows: readonly BenchRow[]): BenchRow[] {
  return rows.map((row) => ({ ...row, goal: null }));
}

export interface Spread {
  readonly runs: number;
  readonly least: number;
  readonly median: number;
  readonly most: number;
}

/** Number of runs, least, median and most of some samples; there must be at least one. */
export function spreadOf(samples: Samples): Spread {
  const sorted = [...samples.values].sort((a, b) => a - b);
  const at = (index: number): number => sorted[Math.min(sorted.length - 1, Math.max(0, index))] ?? Number.NaN;
  const middle = (sorted.length - 1) / 2;
  return {
    runs: sorted.length,
    least: at(0),
    median: (at(Math.floor(middle)) + at(Math.ceil(middle))) / 2,
    most: at(sorted.length - 1),
  };
}

/** The ratio of the two medians of a row; null where the neighbour's is 0 and nothing can be told. */
export function ratioOf(row: BenchRow): number | null {
  const beside = medianOf(row.besides.samples);
  return beside === 0 ? null : medianOf(row.samples) / beside;
}

/** The middle one of some samples, or the mean of the two in the middle; there must be at least one. */
export function medianOf(samples: Samples): number {
  return spreadOf(samples).median;
}
