// How many turns a tick has, and when it is so late that the process must have been paused.
import { expect, test } from 'vitest';
import { isPause, turnsIn } from '../../../agent/mesh/pace.ts';

test.each([
  [10, 0, false],
  [200, 1, false],
  [590, 3, false],
  [999, 5, false],
  [1_199, 5, false],
  [1_200, 5, true],
  [60_000, 5, true],
])('a gap of %i ms has %i turns (a pause: %s)', (gapMs, turns, wasPaused) => {
  expect([turnsIn(gapMs), isPause(gapMs)]).toEqual([turns, wasPaused]);
});
