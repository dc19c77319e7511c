// The recorded runs of `npm run endure`, oldest first. A run gets its line before it begins, and no run replaces another.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sha256Hex } from '../../shared/lib/hash.ts';
import { listFiles } from '../support/results/fingerprints.ts';

export const runsPath = join(import.meta.dirname, 'endurance.tsv');
export const passed = 'passed';

const unfinished = {
  ...{ minutes: 0, faults: 0, plans: 0, files: 0, changes: 0, wrongFiles: 0, excused: 0 },
  /** `passed`, or why it has not. */
  result: 'did not end',
};
const texts = ['source', 'commit', 'command', 'result'];
const columns = [
  'source',
  'commit',
  'command',
  'seed',
  'askedMinutes',
  ...Object.keys(unfinished),
] as (keyof Run)[];

export interface Beginning {
  /** From `fingerprintSource`. */
  readonly source: string;
  /** It only helps to find the source, which may have had uncommitted changes. */
  readonly commit: string;
  readonly command: string;
  readonly seed: number;
  readonly askedMinutes: number;
}
export type Ending = Readonly<typeof unfinished>;
export type Run = Beginning & Ending;

/** A hash of Mortar and of the lab that judges it. Documents do not count, because a run writes the guide. */
export function fingerprintSource(root: string): string {
  const lines = listFiles(root)
    .filter((path) => /^(agent|coordinator|shared|packaging|test\/lab\/machinery)\/|^package/.test(path))
    .filter((path) => !path.endsWith('.md'))
    .map((path) => `${path} ${sha256Hex(readFileSync(join(root, path), 'latin1'))}`);
  return sha256Hex(lines.join('\n')).slice(0, 12);
}

export function readRuns(path: string): Run[] {
  const [, ...lines] = readFileSync(path, 'utf8').trimEnd().split('\n');
  return lines.map((line) => {
    const cells = line.split('\t');
    return Object.fromEntries(
      columns.map((name, at) => [name, texts.includes(name) ? cells[at] : Number(cells[at])]),
    ) as unknown as Run;
  });
}

/** Adds a run that has not ended, so that an interrupted one counts as failed. Returns the function that enters its end. */
export function beginRun(path: string, beginning: Beginning): (ending: Partial<Ending>) => void {
  const earlier = readRuns(path);
  const run = { ...beginning, ...unfinished };
  writeRuns(path, [...earlier, run]);
  return (ending) => writeRuns(path, readRuns(path).with(earlier.length, { ...run, ...ending }));
}

function writeRuns(path: string, runs: readonly Run[]): void {
  const rows = runs.map((run) => columns.map((name) => `${run[name]}`.replaceAll(/\s+/g, ' ')));
  writeFileSync(path, [columns, ...rows].map((cells) => `${cells.join('\t')}\n`).join(''));
}

/** The table of the guide: the sums of each source, until a later one has run each of its seeds for at least as long. */
export function runsTable(runs: readonly Run[]): string {
  const sources = [...Map.groupBy(runs, ({ source }) => source).values()];
  const shown = sources.filter(
    (own) =>
      !sources.some((other) => lastOf(other) > lastOf(own) && own.every((run) => other.some(repeats(run)))),
  );
  function lastOf(some: readonly Run[]): number {
    return runs.findLastIndex((run) => some.includes(run));
  }
  if (shown.length === 0) return 'No run is recorded.\n';
  const head = ['source', 'seeds', 'runs', 'failed', 'hours', 'faults', 'files', 'lost or wrong', 'excused'];
  const rows = shown.toSorted((a, b) => lastOf(b) - lastOf(a)).map(sumsOf);
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('');
}

/** A run that has broken off has repeated nothing. */
function repeats({ seed, askedMinutes }: Run): (later: Run) => boolean {
  return (later) => later.seed === seed && Math.min(later.askedMinutes, later.minutes) >= askedMinutes;
}

function sumsOf(runs: readonly Run[]): string[] {
  const sum = (name: Exclude<keyof Ending, 'result'>): number =>
    runs.reduce((total, run) => total + run[name], 0);
  const numbers = [
    new Set(runs.map(({ seed }) => seed)).size,
    runs.length,
    runs.filter(({ result }) => result !== passed).length,
    Math.round(sum('minutes') / 6) / 10,
    ...(['faults', 'files', 'wrongFiles', 'excused'] as const).map(sum),
  ];
  return [`\`${runs[0]?.source}\``, ...numbers.map((number) => number.toLocaleString('en-US'))];
}
