// Generates the table of the guide's page of figures from the baseline. The text outside of its markers is written by hand.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Figure } from './baseline.ts';
import { type ShownFigure, shownFigures } from './shown-figures.ts';

export const figuresPagePath = join(import.meta.dirname, '../../packaging/documentation/guide/figures.md');

const betweenMarkers = /(?<=<!-- figures -->\n).*(?=<!-- \/figures -->)/s;
const head = ['figure', 'Mortar', 'reference', 'command', 'hardware'];

export async function writeFiguresPage(baseline: readonly Figure[]): Promise<void> {
  const page = await readFile(figuresPagePath, 'utf8');
  await writeFile(
    figuresPagePath,
    page.replace(betweenMarkers, () => figuresTable(baseline, shownFigures)),
  );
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
