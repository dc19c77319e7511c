// The guide's page of figures: a table with one line for each row of a bench. Measurements are written into it, and later ones are compared
// with it by their ratio to what was measured beside them, which depends little on the machine.
import { sortedByText } from '../../shared/lib/compare-text.ts';
import { type BenchRow, ratioOf, type Samples, spreadOf } from './bench.ts';
import { type BenchResult, figure, ratio } from './print.ts';

/** The page, from the root of the repository. */
export const figuresPage = 'packaging/documentation/guide/figures.md';

const head = ['Figure', 'Value', 'Measured beside it', 'Ratio', 'Command', 'Hardware'];
/** Even on a quiet machine, ratios differ this much from run to run. */
const leastNoise = 0.25;

/** `page` with the rows of `results` in its table, sorted by bench. Lines of the same benches are replaced, all others stay. */
export function recordFigures(page: string, results: readonly BenchResult[], hardware: string): string {
  const names = new Set(results.map(({ bench }) => bench.name));
  const measured = results.flatMap(({ bench, rows }) =>
    rows.map((row) => [
      nameOf(bench.name, row),
      figure(row.samples),
      `${row.besides.what}: ${figure(row.besides.samples)}`,
      ratio(row),
      `\`npm run bench -- ${bench.name}\``,
      hardware,
    ]),
  );
  const benchOf = ([name = '']: readonly string[]): string => name.split(':', 1)[0] ?? '';
  const kept = cellsIn(page).filter((cells) => !names.has(benchOf(cells)));
  const body = sortedByText([...kept, ...measured], benchOf);
  const lines = [head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`);
  const [before = ''] = page.split(/^\|/m, 1);
  const after = page.slice(page.lastIndexOf('\n|')).split('\n').slice(2).join('\n');
  return `${before}${lines.join('\n')}\n${after}`;
}

/** One sentence for each figure in `results` that misses its goal, or is worse than on the page by more than the noise. */
export function worseFigures(page: string, results: readonly BenchResult[]): string[] {
  const known = new Map(
    cellsIn(page).map(([name = '', , beside = '', recorded = '']) => [
      keyOf(name, beside.slice(0, beside.lastIndexOf(': '))),
      Number.parseFloat(recorded),
    ]),
  );
  return results.flatMap(({ bench, rows }) =>
    rows.flatMap((row) => {
      const name = nameOf(bench.name, row);
      const before = known.get(keyOf(name, row.besides.what)) ?? Number.NaN;
      const goal = row.goal?.isMet === false ? [`the goal is ${row.goal.sentence}`] : [];
      const worse = isWorse(row, before)
        ? [`${ratio(row)} ${row.besides.what}, and ${before} × on the page`]
        : [];
      const reasons = [...goal, ...worse];
      return reasons.length === 0 ? [] : [`${name} is ${figure(row.samples)}: ${reasons.join('; ')}`];
    }),
  );
}

/** One figure may have several lines, each with another reference. */
function keyOf(name: string, reference: string): string {
  return `${name} | ${reference}`;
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

function nameOf(bench: string, { group, what }: BenchRow): string {
  return `${bench}: ${group === undefined ? '' : `${group}, `}${what}`;
}

/** The cells of each line of the page's table, without its head. */
function cellsIn(page: string): string[][] {
  const lines = page.split('\n').filter((line) => line.startsWith('|'));
  return lines.slice(2).map((line) =>
    line
      .slice(1, -1)
      .split('|')
      .map((cell) => cell.trim()),
  );
}
