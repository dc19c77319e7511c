// Whether what others say is enough to keep rules that are on trial.
import { expect, test } from 'vitest';
import { isReached } from '../../../agent/link/confirm-rules.ts';

const usual = { hasPong: true, reachedBy: 0, notReachedBy: 0, neighbours: 5, sinceMs: 3_000 };

test.each([
  ['two neighbours and the coordinator', { reachedBy: 2 }, true],
  ['two neighbours without the coordinator', { hasPong: false, reachedBy: 5, sinceMs: 29_000 }, false],
  ['one of many neighbours', { reachedBy: 1 }, false],
  ['one of many, whose others are away', { reachedBy: 1, sinceMs: 10_000 }, true],
  ['one of many, and another one does not', { reachedBy: 1, notReachedBy: 1, sinceMs: 29_000 }, false],
  ['the only neighbour', { reachedBy: 1, neighbours: 1 }, true],
  ['no server, for no server is known yet', { neighbours: 0 }, false],
  ['no server, for no server is there', { neighbours: 0, sinceMs: 10_000 }, true],
  ['no server, and all are away', { sinceMs: 10_000 }, true],
  ['no server yet', {}, false],
  ['two of five, and three do not', { reachedBy: 2, notReachedBy: 3 }, true],
])('reached by %s: %o gives %s', (_, answers, expected) => {
  expect(isReached({ ...usual, ...answers })).toBe(expected);
});
