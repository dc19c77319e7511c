// No cell is a formula, and numbers stay numbers.
import { expect, test } from 'vitest';
import { formatCsv } from '../../../shared/lib/csv.ts';

test.each([
  ...['=1+1', '+1+1', '-1+1', '@SUM(A1)', '  =1', '\uff1d1', '\u200b=1'].map((cell) => [cell, `'${cell}`]),
  ...['-5', '-0.5', '-1e-7', '-', '', 'a=b', 'a@x.org', '2026-12-01'].map((cell) => [cell, cell]),
  ['=A("b",1)', `"'=A(""b"",1)"`],
  ['\n=1', `"'\n=1"`],
  ['a;=1+1;', `"a;'=1+1;"`],
])('%j is written as %j', (cell, written) => {
  expect(formatCsv([['x', cell]], '\n')).toBe(`x,${written}\n`);
});
