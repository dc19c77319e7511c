// Lists as CSV.
import { expect, test } from 'vitest';
import { muteFields } from '../../../../coordinator/columns/findings.ts';
import { rowsOf, toCsv } from '../../../../coordinator/dashboard/client/csv.ts';

test('a text is no formula, and a number stays a number', () => {
  expect(toCsv([{ reason: '=1+1', growth: -5 }])).toBe("reason,growth\r\n'=1+1,-5\r\n");
});

test('a list has the columns of the command, with times that a spreadsheet reads', () => {
  const mute = { code: 'brick-down', subject: null, until: 86_400_000, by: 'ann', reason: 'a, "b"' } as const;
  expect(toCsv(rowsOf(muteFields, [mute]))).toBe(
    'code,subject,expires,created-by,reason\r\nbrick-down,all,1970-01-02T00:00:00.000Z,ann,"a, ""b"""\r\n',
  );
});
