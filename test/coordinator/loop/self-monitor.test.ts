// What the coordinator says of itself while its database cannot be written, although its disk takes other files.
import { expect, test } from 'vitest';
import { createSelfMonitor } from '../../../coordinator/loop/self-monitor.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

test('it says since when nothing can be saved, for as long as that is tried in vain', async () => {
  const clock = createManualClock();
  const { log } = recordLog();
  const beganAt = clock.now();
  let failure = { at: beganAt, why: 'intents.db cannot be written' };
  const watch = createSelfMonitor({
    ...{ clock, log, leftOut: () => [], onChange() {} },
    bus: { isConnected: () => true, onStatus() {} },
    store: {
      failure: () => failure,
      cacheProblem: () => null,
      probeDisk: async () => ({ freeBytes: 2 ** 40, tookMs: 1, problem: null }),
    },
  });
  const stack = new ReleaseStack();
  watch.start(stack);
  for (let second = 0; second < 60; second += 1) {
    if (second % 5 === 2) failure = { ...failure, at: clock.now() };
    expect(watch.condition().unsaved).toEqual({ since: beganAt, why: failure.why });
    await clock.advance(1_000);
  }
  // Nothing is tried any more.
  await clock.advance(35_000);
  expect(watch.condition().unsaved).toBeNull();
  // The clock was a day ahead when it failed.
  failure = { ...failure, at: clock.now() + 86_400_000 };
  await clock.advance(15_000);
  expect(watch.condition().unsaved).toBeNull();
  await stack.release();
});
