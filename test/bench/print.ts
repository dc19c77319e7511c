// The two forms of a bench's result: a table for people, and one JSON object for programs.
import { type Bench, type BenchRow, ratioOf, type Samples, spreadOf } from './bench.ts';

export interface BenchResult {
  bench: Bench;
  rows: BenchRow[];
  /** What ran beside it: cores, and the load of a minute before and after. */
  machine: { cores: number; loadBefore: number; loadAfter: number };
}

/** A table of one bench: the median of each figure with its spread, its neighbour's, and the ratio of the two. */
export function tableOf({ bench, rows, machine }: BenchResult): string {
  const head = ['', 'median (least – most, runs)', 'beside', '', 'ratio', 'goal'];
  const lines = rows.map((row) => [
    `${row.group === undefined ? '' : '  '}${row.what}`,
    figure(row.samples),
    row.besides.what,
    figure(row.besides.samples),
    ratio(row),
    row.goal === null ? '' : `${row.goal.isMet ? 'met' : 'NOT MET'}: ${row.goal.sentence}`,
  ]);
  const widths = head.map((_, column) =>
    Math.max(...[head, ...lines].map((line) => line[column]?.length ?? 0)),
  );
  const render = (line: readonly string[]): string =>
    line
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd();
  const body = rows.flatMap(({ group }, index) => {
    const isFirst = group !== undefined && rows[index - 1]?.group !== group;
    return [...(isFirst ? [group] : []), render(lines[index] ?? [])];
  });
  const { cores, loadBefore, loadAfter } = machine;
  const beside = `${cores} cores; load ${number(loadBefore)} before, ${number(loadAfter)} after`;
  return [`${bench.name}: ${bench.question}`, beside, render(head), ...body].join('\n');
}

/** The results as one object for `--json`. */
export function jsonOf(results: BenchResult[]): object {
  return {
    benches: results.map(({ bench, rows, machine }) => ({
      name: bench.name,
      question: bench.question,
      machine,
      rows: rows.map((row) => ({
        group: row.group ?? null,
        what: row.what,
        unit: row.samples.unit,
        ...spreadOf(row.samples),
        besides: { what: row.besides.what, unit: row.besides.samples.unit, ...spreadOf(row.besides.samples) },
        ratio: ratioOf(row),
        goal: row.goal,
      })),
    })),
  };
}

/** `0.50 ×`, or `-` where a figure cannot be divided by its neighbour. */
export function ratio(row: BenchRow): string {
  const value = ratioOf(row);
  return value === null ? '-' : `${value.toFixed(value >= 10 ? 0 : 2)} ×`;
}

/** `12 ms (10 – 15, 9)`: the median, and the least, the most and the number of runs if there are several. */
export function figure(samples: Samples): string {
  const { least, median, most, runs } = spreadOf(samples);
  const spread = runs === 1 ? '' : ` (${number(least)} – ${number(most)}, ${runs})`;
  return `${number(median)} ${samples.unit}`.trimEnd() + spread;
}

/** Three digits, and no more than two after the point. */
function number(value: number): string {
  if (Number.isInteger(value)) return String(value);
  return value >= 100 ? value.toFixed(0) : value >= 10 ? value.toFixed(1) : value.toFixed(2);
}
