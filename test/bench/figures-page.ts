// Generates the tables of the guide's page of figures from the baseline and the endurance runs. The text outside of their markers is written by hand.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { baselinePath, type Figure, parseBaseline } from './baseline.ts';
import { readRuns, runsPath, runsTable } from './endurance-runs.ts';
import { type ShownFigure, shownFigures } from './shown-figures.ts';

export const figuresPagePath = join(import.meta.dirname, '../../packaging/documentation/guide/figures.md');

const betweenMarkers = (name: string): RegExp =>
  new RegExp(`(?<=<!-- ${name} -->\n).*(?=<!-- /${name} -->)`, 's');
const head = ['figure', 'Mortar', 'reference', 'command', 'hardware'];

export async function writeFiguresPage(): Promise<void> {
  const baseline = parseBaseline(await readFile(baselinePath, 'utf8'));
  const runs = readRuns(runsPath);
  const page = (await readFile(figuresPagePath, 'utf8'))
    .replace(betweenMarkers('endurance'), () => runsTable(runs))
    .replace(betweenMarkers('figures'), () => figuresTable(baseline, shownFigures));
  await writeFile(figuresPagePath, page);
}

/** Returns the table with a legend of the hardware. Throws an Error if the baseline lacks a figure. */
export function figuresTable(baseline: readonly Figure[], shown: readonly ShownFigure[]): string {
  const figures = shown.map(([label, bench, what]) => {
    const found = baseline.find((each) => each.bench === bench && each.what === what);
    if (found === undefined)
      throw new Error(
        `the baseline lacks "${what}" of ${bench}: correct test/bench/shown-figures.ts, then run: npm run bench -- --guide`,
      );
    return { ...found, label };
  });
  const machines = [...new Set(figures.map(({ hardware }) => hardware))];
  const letterOf = (hardware: string): string =>
    String.fromCharCode('A'.charCodeAt(0) + machines.indexOf(hardware));
  const rows = figures.map(({ label, value, reference, referenceValue, bench, hardware }) => [
    label,
    withoutSpread(value),
    `${reference}: ${withoutSpread(referenceValue)}`,
    `\`npm run bench -- ${bench}\``,
    letterOf(hardware),
  ]);
  const table = [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`);
  const legend = machines.map((hardware) => `- Hardware ${letterOf(hardware)}: ${hardware}\n`);
  return `${table.join('')}\n${legend.join('')}`;
}

function withoutSpread(value: string): string {
  return value.replace(/ +\(.*\)$/, '');
}
