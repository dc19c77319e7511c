// How often a section is read between the rounds.
import { expect, test } from 'vitest';
import { periodOf } from '../../../agent/observe/pace.ts';
import type { Sections } from '../../../shared/model/report/report.ts';

test.each([
  [true, 5_000],
  [false, Number.POSITIVE_INFINITY],
])('if a brick counts its waste (%s), the next look is after %d ms', (isCounting, periodMs) => {
  const bricks = { kind: 'seen', value: [{ pendingHeals: 0, waste: { isCounting } }] };
  expect(periodOf('bricks', { bricks } as Sections, false)).toBe(periodMs);
});
