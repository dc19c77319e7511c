// Measurements are written into the page of figures, and later ones are compared with it.
import { expect, test } from 'vitest';
import type { BenchRow } from './bench.ts';
import { recordFigures, worseFigures } from './figures.ts';
import type { BenchResult } from './print.ts';

const page = `# Figures

| Figure | Value | Measured beside it | Ratio | Command | Hardware |
| --- | --- | --- | --- | --- | --- |
| one: time | 9 ms | nothing: 1 ms | 9.00 × | \`npm run bench -- one\` | old |
| two: time | 5 ms | nothing: 5 ms | 1.00 × | \`npm run bench -- two\` | old |

The end.
`;

function result(values: number[], row: Partial<BenchRow> = {}): BenchResult {
  const samples = { unit: 'ms', values };
  const besides = { what: 'nothing', samples: { unit: 'ms', values: [2] } };
  return {
    bench: { name: 'one', question: 'why?', run: async () => [] },
    rows: [{ what: 'time', samples, besides, goal: null, ...row }],
    machine: { cores: 2, loadBefore: 0, loadAfter: 0 },
  };
}

test('the lines of a bench that was measured are replaced, and everything else stays', () => {
  const recorded = recordFigures(page, [result([4])], '2 cores');
  const lines = recorded.split('\n');
  expect(lines.slice(4, 6)).toEqual([
    '| one: time | 4 ms | nothing: 2 ms | 2.00 × | `npm run bench -- one` | 2 cores |',
    '| two: time | 5 ms | nothing: 5 ms | 1.00 × | `npm run bench -- two` | old |',
  ]);
  expect([lines[0], ...lines.slice(6)]).toEqual(['# Figures', '', 'The end.', '']);
  expect(recordFigures(recorded, [result([4])], '2 cores')).toBe(recorded);
});

test.each<[string, BenchResult, string[]]>([
  ['as good as on the page', result([4]), []],
  ['worse by less than the noise', result([4.8]), []],
  ['worse', result([6]), ['one: time is 6 ms: 3.00 × nothing, and 2 × on the page']],
  ['worse, but by less than its own spread', result([3, 6, 9]), []],
  [
    'worse, but by less than the spread of its reference',
    result([6], { besides: { what: 'nothing', samples: { unit: 'ms', values: [1, 2, 4] } } }),
    [],
  ],
  [
    'beyond its goal',
    result([4], { goal: { sentence: 'at most 3 ms', isMet: false } }),
    ['one: time is 4 ms: the goal is at most 3 ms'],
  ],
  ['unknown to the page', result([60], { what: 'memory' }), []],
  [
    'known only beside another reference',
    result([60], { besides: { what: 'something', samples: { unit: 'ms', values: [2] } } }),
    [],
  ],
  ['higher, where that is better', result([6], { isHigherBetter: true }), []],
  [
    'lower, where higher is better',
    result([2], { isHigherBetter: true }),
    ['one: time is 2 ms: 1.00 × nothing, and 2 × on the page'],
  ],
])('a figure that is %s', (_, measured, sentences) => {
  expect(worseFigures(recordFigures(page, [result([4])], ''), [measured])).toEqual(sentences);
});
