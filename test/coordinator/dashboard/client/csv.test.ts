// Lists as CSV.
import { expect, test } from 'vitest';
import { toCsv } from '../../../../coordinator/dashboard/client/csv.ts';

test('a text is no formula, and a number stays a number', () => {
  expect(toCsv([{ reason: '=1+1', growth: -5 }])).toBe("reason,growth\r\n'=1+1,-5\r\n");
});

test('a list becomes a table with a column for each field of any row', () => {
  const rows = [
    { name: 'a, "b"', space: { free: 1 }, tags: ['x', 'y'] },
    { name: null, space: null, extra: true },
  ];
  expect(toCsv(rows)).toBe('name,space.free,tags,space,extra\r\n"a, ""b""",1,x y,,\r\n,,,,true\r\n');
});
