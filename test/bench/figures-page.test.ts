// The guide shows the figures of the baseline.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { baselinePath, type Figure, parseBaseline } from './baseline.ts';
import { readRuns, runsPath, runsTable } from './endurance-runs.ts';
import { figuresPagePath, figuresTable } from './figures-page.ts';
import { shownFigures } from './shown-figures.ts';

const time: Figure = {
  bench: 'one',
  what: 'time',
  value: '4 ms (3 – 5, 9)',
  reference: 'nothing',
  referenceValue: '2 ms',
  ratio: '2.00 ×',
  hardware: '2 cores',
};

test('a figure is shown with its reference, command and hardware', () => {
  const table = figuresTable(
    [{ ...time, bench: 'two', hardware: 'other' }, time],
    [['speed', 'one', 'time']],
  );
  expect(table.split('\n').slice(2)).toEqual([
    '| speed | 4 ms | nothing: 2 ms | `npm run bench -- one` | A |',
    '',
    '- Hardware A: 2 cores',
    '',
  ]);
});

test('a figure that was not measured is named', () => {
  expect(() => figuresTable([time], [['size', 'one', 'memory']])).toThrow('lacks "memory" of one');
});

test('the page is as npm run bench -- --guide writes it', () => {
  expect(readFileSync(figuresPagePath, 'utf8')).toContain(runsTable(readRuns(runsPath)));
  const baseline = parseBaseline(readFileSync(baselinePath, 'utf8'));
  expect(readFileSync(figuresPagePath, 'utf8')).toContain(figuresTable(baseline, shownFigures));
});
