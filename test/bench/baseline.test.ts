// Measurements are written into the baseline, and later ones are compared with it.
import { expect, test } from 'vitest';
import { formatBaseline, parseBaseline, recordFigures, worseFigures } from './baseline.ts';
import type { BenchRow } from './bench.ts';
import type { BenchResult } from './print.ts';

const head = 'bench\twhat\tvalue\treference\treferenceValue\tratio\thardware\n';
const other = 'two\ttime\t5 ms\tnothing\t5 ms\t1.00 ×\told\n';
const baseline = parseBaseline(`${head}one\ttime\t9 ms\tnothing\t1 ms\t9.00 ×\told\n${other}`);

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
  const recorded = recordFigures(baseline, [result([4])], '2 cores');
  expect(formatBaseline(recorded)).toBe(`${head}one\ttime\t4 ms\tnothing\t2 ms\t2.00 ×\t2 cores\n${other}`);
  expect(recordFigures(recorded, [result([4])], '2 cores')).toEqual(recorded);
});

test('a line without all columns is named', () => {
  expect(() => parseBaseline(`${head}${other}three time`)).toThrow('line 3 of the baseline');
});

test.each<[string, BenchResult, string[]]>([
  ['as good as in the baseline', result([4]), []],
  ['worse by less than the noise', result([4.8]), []],
  ['worse', result([6]), ['one: time is 6 ms: 3.00 × nothing, and 2 × in the baseline']],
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
  ['unknown to the baseline', result([60], { what: 'memory' }), []],
  [
    'known only beside another reference',
    result([60], { besides: { what: 'something', samples: { unit: 'ms', values: [2] } } }),
    [],
  ],
  ['higher, where that is better', result([6], { isHigherBetter: true }), []],
  [
    'lower, where higher is better',
    result([2], { isHigherBetter: true }),
    ['one: time is 2 ms: 1.00 × nothing, and 2 × in the baseline'],
  ],
])('a figure that is %s', (_, measured, sentences) => {
  expect(worseFigures(recordFigures(baseline, [result([4])], ''), [measured])).toEqual(sentences);
});
