// When the loop turns; what it concludes is shown by the tests of the core, of the API and of the simulation.
import { expect, test } from 'vitest';
import { createActivation } from '../../../coordinator/loop/activate.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { buildState } from '../../support/cluster-builder.ts';
import { recordLog } from '../../support/log-recorder.ts';
import { createManualClock } from '../../support/manual-clock.ts';

test.each([
  ['as it was', 0, 0],
  ['set back by an hour', -hourMs, 0],
  ['set ahead by an hour', hourMs, 0],
  ['set back by an hour during an activation', 0, -hourMs],
  ['set ahead by an hour during an activation', 0, hourMs],
])('with a clock that is %s, a signal is heeded within five seconds', async (_, stepMs, stepWithinMs) => {
  const state = buildState({ servers: {}, volumes: {} });
  const clock = createManualClock();
  let times = 0;
  const activation = createActivation({
    ...{ clock, log: recordLog().log, live: { view: () => state, adopt() {} }, store: { save() {} } },
    ...{ takeCharge() {}, send() {}, push() {} },
    follow() {
      if (times === 0) clock.set(clock.now() + stepWithinMs);
    },
    onFailure(error) {
      throw error;
    },
    onActivated() {
      times += 1;
    },
  });
  activation.activate();
  await clock.advance(0);
  expect(times).toBe(1);
  clock.set(clock.now() + stepMs);
  activation.activate();
  await clock.advance(5_000);
  expect(times).toBeGreaterThan(1);
  activation.stop();
});
