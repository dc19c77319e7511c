// The baseline has one line for each row of a bench. Later measurements are compared with it by their ratio to the reference of the same
// run, which depends little on the machine.
import { join } from 'node:path';
import { sortedByText } from '../../shared/lib/compare-text.ts';
import { type BenchRow, ratioOf, type Samples, spreadOf } from './bench.ts';
import { type BenchResult, figure, ratio } from './print.ts';

export const baselinePath = join(import.meta.dirname, 'baseline.tsv');

const columns = ['bench', 'what', 'value', 'reference', 'referenceValue', 'ratio', 'hardware'] as const;
/** Even on a quiet machine, ratios differ this much from run to run. */
const leastNoise = 0.25;

/** One line of the baseline. The values are written as a bench prints them. */
export type Figure = Readonly<Record<(typeof columns)[number], string>>;

/** Throws an Error for a line with the wrong number of columns. */
export function parseBaseline(text: string): Figure[] {
  const [, ...lines] = text.trimEnd().split('\n');
  return lines.map((line, index) => {
    const cells = line.split('\t');
    if (cells.length !== columns.length)
      throw new Error(
        `line ${index + 2} of the baseline must have ${columns.length} columns, separated by tabs`,
      );
    return Object.fromEntries(columns.map((column, at) => [column, cells[at]])) as Figure;
  });
}

export function formatBaseline(baseline: readonly Figure[]): string {
  const lines = [columns, ...baseline.map((each) => columns.map((column) => each[column]))];
  return lines.map((cells) => `${cells.join('\t')}\n`).join('');
}

/** `baseline` with the rows of `results`, sorted by bench. Figures of the same benches are replaced, all others stay. */
export function recordFigures(
  baseline: readonly Figure[],
  results: readonly BenchResult[],
  hardware: string,
): Figure[] {
  const names = new Set(results.map(({ bench }) => bench.name));
  const measured = results.flatMap(({ bench, rows }) =>
    rows.map((row) => ({
      bench: bench.name,
      what: nameOf(row),
      value: figure(row.samples),
      reference: row.besides.what,
      referenceValue: figure(row.besides.samples),
      ratio: ratio(row),
      hardware,
    })),
  );
  const kept = baseline.filter(({ bench }) => !names.has(bench));
  return sortedByText([...kept, ...measured], ({ bench }) => bench);
}

/** One sentence for each figure in `results` that misses its goal, or is worse than the baseline by more than the noise. */
export function worseFigures(baseline: readonly Figure[], results: readonly BenchResult[]): string[] {
  return results.flatMap(({ bench, rows }) =>
    rows.flatMap((row) => {
      const what = nameOf(row);
      // One figure may have several lines, each with another reference.
      const known = baseline.find(
        (each) => each.bench === bench.name && each.what === what && each.reference === row.besides.what,
      );
      const before = Number.parseFloat(known?.ratio ?? '');
      const goal = row.goal?.isMet === false ? [`the goal is ${row.goal.sentence}`] : [];
      const worse = isWorse(row, before)
        ? [`${ratio(row)} ${row.besides.what}, and ${before} × in the baseline`]
        : [];
      const reasons = [...goal, ...worse];
      return reasons.length === 0
        ? []
        : [`${bench.name}: ${what} is ${figure(row.samples)}: ${reasons.join('; ')}`];
    }),
  );
}

function isWorse(row: BenchRow, before: number): boolean {
  const now = ratioOf(row);
  if (now === null || Number.isNaN(before)) return false;
  const noise = 1 + Math.max(leastNoise, noiseOf(row.samples), noiseOf(row.besides.samples));
  return row.isHigherBetter ? now * noise < before : now > before * noise;
}

/** Half of the range, as a share of the median. */
function noiseOf(samples: Samples): number {
  const { least, median, most } = spreadOf(samples);
  return median === 0 ? 0 : (most - least) / (2 * median);
}

function nameOf({ group, what }: BenchRow): string {
  return group === undefined ? what : `${group}, ${what}`;
}
