// Times are written in UTC, to the second.
import { expect, test } from 'vitest';
import { atTime } from '../../../shared/lib/time.ts';

test.each([
  [0, '1970-01-01 00:00:00Z'],
  [Date.UTC(2026, 11, 31, 23, 59, 59, 999), '2026-12-31 23:59:59Z'],
  [Date.UTC(2028, 1, 29, 12, 0, 1), '2028-02-29 12:00:01Z'],
  [Number.MAX_SAFE_INTEGER, '9999-12-31 23:59:59Z'],
])('the time %d reads as %s', (time, text) => {
  expect(atTime(time)).toBe(text);
});
