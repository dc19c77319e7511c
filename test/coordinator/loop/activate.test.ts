// When the loop turns, and that it saves before it acts. What it concludes is shown by the tests of the core, of the API and of the simulation.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createActivation } from '../../../coordinator/loop/activate.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import type { Clock } from '../../../shared/runtime/clock.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { removalApproved } from '../../support/plans/removal-in-flight.ts';
import { stateOf } from '../../support/plans/simulated-pool.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

/** `follow` runs in the middle of each activation. */
function loopWith(
  clock: Clock,
  follow: () => void,
  edges: Partial<Parameters<typeof createActivation>[0]> = {},
) {
  const state = buildState({ servers: {}, volumes: {} });
  return createActivation({
    ...{ clock, log: recordLog().log, live: { view: () => state, adopt() {} }, store: { save() {} } },
    ...{ takeCharge() {}, send() {}, push() {}, onActivated() {}, follow },
    ...edges,
    onFailure(error) {
      throw error;
    },
  });
}

test.each([
  ['activate', 400],
  ['hurry', 5],
] as const)('after an activation of 100 ms, %s waits %i ms', async (request, waitMs) => {
  const clock = createManualClock();
  const times: number[] = [];
  const activation = loopWith({ ...clock, elapsed: () => 100 * times.length }, () => times.push(clock.now()));
  const beganAt = clock.now();
  activation.activate();
  await clock.advance(0);
  activation[request]();
  await clock.advance(1_000);
  expect(times).toEqual([beganAt, beganAt + waitMs]);
  activation.stop();
});

test('activations of 15 s each stay within the watchdog of the unit', async () => {
  const unit = readFileSync(
    join(import.meta.dirname, '../../../packaging/systemd/mortar-coordinator.service'),
    'utf8',
  );
  const limitMs = 1_000 * Number(/^WatchdogSec=(\d+)$/m.exec(unit)?.[1]);
  const clock = createManualClock();
  let busyMs = 0;
  const elapsed = () => clock.elapsed() + busyMs;
  const ends: number[] = [];
  const work = () => {
    busyMs += 15_000;
  };
  const activation = loopWith({ ...clock, elapsed }, work, { onActivated: () => ends.push(elapsed()) });
  activation.activate();
  await clock.advance(2 * limitMs);
  activation.stop();
  const gaps = ends.slice(1).map((end, at) => end - ends[at]!);
  expect(gaps.length).toBeGreaterThan(1);
  // systemd is told only every third of its limit.
  expect(Math.max(...gaps) + limitMs / 3).toBeLessThan(limitMs);
});

test.each([
  ['as it was', 0, 0],
  ['set back by an hour', -hourMs, 0],
  ['set ahead by an hour', hourMs, 0],
  ['set back by an hour during an activation', 0, -hourMs],
  ['set ahead by an hour during an activation', 0, hourMs],
])('with a clock that is %s, a signal is heeded within five seconds', async (_, stepMs, stepWithinMs) => {
  const clock = createManualClock();
  let times = 0;
  const activation = loopWith(clock, () => {
    if (times === 0) clock.set(clock.now() + stepWithinMs);
    times += 1;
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

test.each(['takeCharge', 'save'])(
  'while %s fails, no order is adopted or sent, and nothing is pushed',
  async (failing) => {
    const pool = removalApproved();
    const clock = createManualClock();
    clock.set(pool.now);
    const effects: string[] = [];
    let isFull = true;
    const write = (what: string): void => {
      if (isFull && what === failing) throw new MortarError('store-unavailable', 'its filesystem is full');
    };
    const note = (what: string, orders: readonly Order[] = []): void => {
      effects.push(...orders.map(({ step }) => `${what} ${step.kind}`));
    };
    const activation = loopWith(clock, () => {}, {
      live: { view: () => stateOf(pool), adopt: ({ orders }) => note('adopt', orders) },
      takeCharge: () => write('takeCharge'),
      store: {
        save({ orders }) {
          write('save');
          note('save', orders);
        },
      },
      send: (orders) => note('send', orders),
      push: () => effects.push('push'),
    });
    activation.activate();
    await clock.advance(0);
    expect(activation.latest()?.ordersToSend).toHaveLength(1);
    expect(effects).toEqual([]);

    isFull = false;
    activation.activate();
    await clock.advance(5);
    expect(effects).toEqual([
      ...['save', 'adopt', 'send'].map((what) => `${what} remove-brick-start`),
      'push',
    ]);
    activation.stop();
  },
);
