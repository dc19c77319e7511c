// The recorded runs of `npm run endure`: one line for each seed.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const runsPath = join(import.meta.dirname, 'endurance.tsv');
const counts = ['seed', 'minutes', 'faults', 'plans', 'files', 'changes', 'wrongFiles', 'excused'] as const;
export const passed = 'passed';

/** `result` is `passed`, or the broken promise. */
export type Run = Readonly<Record<(typeof counts)[number], number>> & { readonly result: string };

export async function readRuns(): Promise<Run[]> {
  const [, ...lines] = (await readFile(runsPath, 'utf8')).trimEnd().split('\n');
  return lines.map((line) => {
    const cells = line.split('\t');
    const numbers = Object.fromEntries(counts.map((name, at) => [name, Number(cells[at])]));
    return { ...numbers, result: cells[counts.length] } as Run;
  });
}

/** Replaces the run of the same seed. */
export async function recordRun(run: Run): Promise<void> {
  const others = (await readRuns()).filter(({ seed }) => seed !== run.seed);
  const columns = [...counts, 'result'] as const;
  const rows = [...others, run]
    .sort((a, b) => a.seed - b.seed)
    .map((each) => columns.map((name) => each[name]));
  await writeFile(runsPath, [columns, ...rows].map((cells) => `${cells.join('\t')}\n`).join(''));
}

/** The sums, as a table of the guide. */
export function runsTable(runs: readonly Run[]): string {
  const sum = (name: (typeof counts)[number]): number => runs.reduce((total, run) => total + run[name], 0);
  const cells = {
    seeds: runs.length,
    failed: runs.filter(({ result }) => result !== passed).length,
    hours: Math.round(sum('minutes') / 6) / 10,
    faults: sum('faults'),
    files: sum('files'),
    'lost or wrong': sum('wrongFiles'),
    excused: sum('excused'),
  };
  const head = Object.keys(cells);
  const values = Object.values(cells).map((value) => value.toLocaleString('en-US'));
  return [head, head.map(() => '---'), values].map((row) => `| ${row.join(' | ')} |\n`).join('');
}
