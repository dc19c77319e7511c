// When a mount is abandoned and made again: at once where its process has ended, late where it hangs, never where it lives.
import { expect, test } from 'vitest';
import {
  type Attempts,
  decideMending,
  delayBefore,
  noAttempts,
  type Trouble,
} from '../../../../agent/privileged/host/decide-mending.ts';

const now = 10_000_000;
const attempts = (over: Partial<Attempts>): Attempts => ({ ...noAttempts, ...over });
const ended: Trouble = { kind: 'disconnected', hasClient: false };
const silentFor = (ms: number): Trouble => ({ kind: 'silent', since: now - ms });

const cases: [string, Trouble, Attempts, boolean][] = [
  ['a client that has ended', ended, noAttempts, true],
  ['a client that has ended again a second later', ended, attempts({ count: 1, lastAt: now - 1_000 }), false],
  ['the same after the first delay', ended, attempts({ count: 1, lastAt: now - 5_000 }), true],
  ['a client that lives and reaches no brick', { kind: 'disconnected', hasClient: true }, noAttempts, false],
  ['a mount that failed', { kind: 'failed' }, noAttempts, true],
  [
    'a mount that fails for the tenth time',
    { kind: 'failed' },
    attempts({ count: 10, lastAt: now - 299_000 }),
    false,
  ],
  [
    'the same after the longest delay',
    { kind: 'failed' },
    attempts({ count: 10, lastAt: now - 300_000 }),
    true,
  ],
  ['a clock that was set back', { kind: 'failed' }, attempts({ count: 10, lastAt: now + 1 }), true],
  ['a silence that a dead server explains', silentFor(60_000), noAttempts, false],
  ['a silence that nothing explains', silentFor(150_000), noAttempts, true],
  [
    'a client that has hung three times within the hour',
    silentFor(150_000),
    attempts({ forHanging: [now - 3_000_000, now - 2_000_000, now - 1_000_000] }),
    false,
  ],
  [
    'a client that has hung three times, the first an hour ago',
    silentFor(150_000),
    attempts({ forHanging: [now - 3_600_000, now - 2_000_000, now - 1_000_000] }),
    true,
  ],
  ['one that answers', { kind: 'none', since: now - 1 }, attempts({ count: 3, lastAt: now - 1 }), false],
];
test.each(cases)('%s', (_, trouble, before, mend) => {
  expect(decideMending(trouble, before, now).mend).toBe(mend);
});

test('delays double up to five minutes, and a calm time ends them', () => {
  expect([0, 1, 2, 3, 4, 7, 1_000].map(delayBefore)).toEqual([
    5_000, 5_000, 10_000, 20_000, 40_000, 300_000, 300_000,
  ]);
  const before = attempts({ count: 7, lastAt: 1 });
  expect(decideMending({ kind: 'none', since: now - 599_000 }, before, now).attempts.count).toBe(7);
  expect(decideMending({ kind: 'none', since: now - 600_000 }, before, now).attempts.count).toBe(0);
});

test('what fails for ever is tried for ever, and not oftener than every five minutes in the end', () => {
  let state = noAttempts;
  const at: number[] = [];
  for (let time = now; time < now + 7_200_000; time += 5_000) {
    const decided = decideMending({ kind: 'failed' }, state, time);
    state = decided.attempts;
    if (decided.mend) at.push(time);
  }
  expect(at.length).toBeGreaterThan(20);
  expect(at.length).toBeLessThan(35);
});
