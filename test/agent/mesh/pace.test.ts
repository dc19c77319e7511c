// How many turns a tick has, and when it is so late that the process must have been paused.
import { expect, test } from 'vitest';
import { tickAfter } from '../../../agent/mesh/pace.ts';

test('the first tick has one turn', () => {
  expect(tickAfter(null, 5_000)).toEqual({ turns: 1, pausedMs: 0 });
});

test.each([
  { wasQuiet: false, gapMs: 200, turns: 1, pausedMs: 0 },
  { wasQuiet: false, gapMs: 1_199, turns: 1, pausedMs: 0 },
  { wasQuiet: false, gapMs: 1_200, turns: 1, pausedMs: 1_200 },
  { wasQuiet: true, gapMs: 10, turns: 0, pausedMs: 0 },
  { wasQuiet: true, gapMs: 590, turns: 3, pausedMs: 0 },
  { wasQuiet: true, gapMs: 999, turns: 5, pausedMs: 0 },
  { wasQuiet: true, gapMs: 1_999, turns: 5, pausedMs: 0 },
  { wasQuiet: true, gapMs: 60_000, turns: 5, pausedMs: 60_000 },
])('$gapMs ms after a tick (quiet: $wasQuiet) there are $turns turns', ({ wasQuiet, gapMs, ...tick }) => {
  expect(tickAfter({ at: 5_000, wasQuiet }, 5_000 + gapMs)).toEqual(tick);
});
