// What is remembered of findings outlives the coordinator: since when they are known, and what people have muted.

import { expect, test } from 'vitest';
import { returnMs } from '../../../coordinator/core/health/follow-findings.ts';
import { makeFinding } from '../../../coordinator/core/health/make-finding.ts';
import { createFindingTracker } from '../../../coordinator/loop/finding-tracker.ts';
import { openStore } from '../../../coordinator/store/open-store.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import type { Mute } from '../../../shared/model/findings/mute.ts';
import { buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { inNewStateDirectory, recordingLog } from '../store/samples.ts';

const down = makeFinding('brick-down', 'gluster1:/b', 'it is down');
const request = {
  code: 'brick-down',
  subject: null,
  reason: 'a new disk comes on Monday',
  forMs: 60_000,
} as const;

test('a coordinator that restarts knows since when, and what is muted', async () => {
  await inNewStateDirectory(async (directory) => {
    const clock = createManualClock(1_000);
    const open = () => {
      const store = openStore({ directory, log: recordingLog().log });
      return { store, watch: createFindingTracker({ store, clock, mutes: store.load().mutes }) };
    };
    const first = open();
    first.watch.follow([down]);
    first.watch.mute(request, 'carol');
    first.watch.save();
    first.store.close();

    await clock.advance(59_999);
    const { store, watch } = open();
    // No server has reported yet, so nothing is found for a moment.
    watch.follow([]);
    watch.follow([down]);
    expect(watch.list([down])).toMatchObject([{ since: 1_000, mutedUntil: 61_000 }]);
    await clock.advance(1);
    expect(watch.list([down])).toMatchObject([{ since: 1_000, mutedUntil: null }]);
    expect(watch.mutes()).toEqual([]);
    store.close();
  });
});

function inMemory(mutes: readonly Mute[] = []) {
  const store = openStore({ directory: ':memory:', log: recordingLog().log });
  const watch = createFindingTracker({ store, clock: createManualClock(1_000), mutes });
  const journal = () =>
    store.journal({ order: 'oldest-first', limit: 9, from: null }).items.map(({ message }) => message);
  return { watch, journal };
}

test('muting and taking it back are in the journal, with who and why', () => {
  const { watch, journal } = inMemory();
  watch.mute({ ...request, subject: 'gluster1:/b' }, 'carol');
  watch.unmute({ code: 'brick-down', subject: 'gluster1:/b' }, 'dave');
  expect(journal()).toEqual([
    'brick-down of gluster1:/b muted until 1970-01-01 00:01:01Z by carol: a new disk comes on Monday',
    'brick-down of gluster1:/b unmuted by dave',
  ]);
});

test('a second mute of the same takes the place of the first', () => {
  const { watch } = inMemory();
  watch.mute(request, 'carol');
  watch.mute({ ...request, forMs: 5 }, 'dave');
  expect(watch.mutes()).toMatchObject([{ until: 1_005, by: 'dave' }]);
});

test('only a mute that there is can be taken back, and what is muted is said', () => {
  const { watch } = inMemory();
  watch.mute({ ...request, subject: 'gluster1:/b' }, 'carol');
  expect(() => watch.unmute({ code: 'brick-down', subject: null }, 'dave')).toThrow(
    'brick-down is not muted; muted subjects of brick-down: gluster1:/b',
  );
});

test('a thousand mutes are enough', () => {
  const mutes = Array.from({ length: 1_000 }, (_, index): Mute => {
    return { code: 'brick-down', subject: `brick ${index}`, until: 1_001, reason: null, by: 'carol' };
  });
  const { watch } = inMemory(mutes);
  expect(() => watch.mute(request, 'carol')).toThrow(/^there are 1000 mutes, which is the maximum/);
  expect(watch.mutes()).toHaveLength(1_000);
});

test.each([
  ['a dead server ends when it reports again', 'server-dead', 'gluster1', 1, 0],
  ['a brick lasts while it may still be the same outage', 'brick-down', 'gluster1:/b', returnMs - 1, 1],
  ['a brick ends when it is resolved', 'brick-down', 'gluster1:/b', returnMs, 0],
  ['a warning lasts, because it may recur', 'volume-low-on-space', 'films', returnMs, 1],
] as const)('the mute of %s', async (_, code, subject, goneMs, left) => {
  const clock = createManualClock(morning - 1);
  const store = openStore({ directory: ':memory:', log: recordingLog().log });
  const watch = createFindingTracker({ store, clock, mutes: [] });
  const state = buildState({ servers: { gluster1: {} }, volumes: {} });
  const mute = () => watch.mute({ code, subject, reason: null, forMs: dayMs }, 'carol');
  watch.follow([makeFinding(code, subject, 'it is wrong')]);
  mute();
  watch.follow([]);
  await clock.advance(goneMs);
  watch.endMutes([], state);
  expect(watch.mutes()).toHaveLength(left);
  // This one is for the next time.
  mute();
  watch.endMutes([], state);
  expect(watch.mutes()).toHaveLength(1);
});
