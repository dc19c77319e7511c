// When listeners are told that there is something new, and of what.
import { expect, test } from 'vitest';
import { type ChangeListener, createChangeFeed } from '../../../coordinator/loop/change-feed.ts';
import type { TopicParts } from '../../../coordinator/loop/topic-parts.ts';
import { type Change, changeTopics } from '../../../shared/model/change.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const nothing = Object.fromEntries(changeTopics.map((topic) => [topic, []])) as unknown as TopicParts;

/** A feed over parts that a test sets, and how often it has looked at them. */
function feedOver() {
  const clock = createManualClock();
  const seen = { parts: nothing, looks: 0 };
  const feed = createChangeFeed(clock, () => {
    seen.looks += 1;
    return seen.parts;
  });
  return { clock, seen, feed };
}

/** What a listener hears, with a sign of life as `alive`. */
function record(): { heard: (Change | 'alive')[]; listener: ChangeListener } {
  const heard: (Change | 'alive')[] = [];
  return { heard, listener: (change) => void heard.push(change ?? 'alive') };
}

test('a listener hears at once that everything is new, then what changes, once a second at most', async () => {
  const { clock, seen, feed } = feedOver();
  const { heard, listener } = record();
  feed.follow(listener);
  expect(heard.splice(0)).toEqual([{ revision: 0, topics: changeTopics }]);
  await clock.advance(1000);
  expect(heard).toEqual([]);
  seen.parts = { ...seen.parts, plans: [1] };
  seen.parts = { ...seen.parts, journal: [1], plans: [2] };
  await clock.advance(1000);
  expect(heard.splice(0)).toEqual([{ revision: 1, topics: ['plans', 'journal'] }]);
  seen.parts = { ...seen.parts, journal: [] };
  await clock.advance(1000);
  expect(heard).toEqual([{ revision: 2, topics: ['journal'] }]);
});

test('where nothing changes a listener hears every five seconds that the connection lives', async () => {
  const { clock, feed } = feedOver();
  const { heard, listener } = record();
  feed.follow(listener);
  await clock.advance(60_000);
  expect(heard.slice(1)).toEqual(Array(12).fill('alive'));
});

test('without subscribers nothing is compared, and later ones miss nothing', async () => {
  const { clock, seen, feed } = feedOver();
  const [first, second] = [record(), record()];
  const leaveFirst = feed.follow(first.listener);
  const leaveSecond = feed.follow(second.listener);
  leaveFirst();
  seen.parts = { ...seen.parts, mesh: [1] };
  await clock.advance(1000);
  expect(first.heard).toHaveLength(1);
  expect(second.heard).toHaveLength(2);
  leaveSecond();
  const { looks } = seen;
  await clock.advance(10_000);
  expect([seen.looks, clock.pending()]).toEqual([looks, 0]);
  const third = record();
  feed.follow(third.listener);
  expect(third.heard).toEqual([{ revision: 1, topics: changeTopics }]);
});
