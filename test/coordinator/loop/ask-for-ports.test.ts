// How often the hosts are asked to check ports.
import { expect, test } from 'vitest';
import { createPortAsker } from '../../../coordinator/loop/ask-for-ports.ts';
import { decodeMessage } from '../../../shared/protocol/messages.ts';
import type { Bus } from '../../../shared/runtime/bus.ts';
import { morning } from '../../support/clusters/cluster-builder.ts';
import { directory, fillingCluster, poolAt } from '../../support/plans/plan-in-flight.ts';
import { createPool, type SimulatedPool, stateOf } from '../../support/plans/simulated-pool.ts';
import { type Checked, checking, closedRange } from '../../support/reports/port-checks.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

/** The seconds at which gluster1 is asked, with an activation every `stepSeconds`. */
async function askedAt(
  pool: SimulatedPool,
  isRoutine: boolean,
  seconds: number,
  stepSeconds: number,
  checked: Checked = {},
) {
  const clock = createManualClock(morning);
  const times: number[] = [];
  const publish: Bus['publish'] = (subject, data) => {
    const decoded = decodeMessage('portInquiry', data);
    if (subject.includes('gluster1') && decoded.ok && decoded.body.isRoutine === isRoutine)
      times.push((decoded.body.askedAt - morning) / 1_000);
  };
  const ask = createPortAsker({ publish } as Bus, clock);
  for (let passed = 0; passed <= seconds; passed += stepSeconds) {
    pool.now = clock.now();
    ask(stateOf(pool, { change: checking(checked) }));
    await clock.advance(stepSeconds * 1_000);
  }
  return times;
}

test('a healthy pool is asked every five minutes', async () => {
  expect(await askedAt(createPool(fillingCluster), true, 600, 20)).toEqual([0, 300, 600]);
});

test('a rule that probes have passed is probed again and again', async () => {
  const checked = { askedAt: morning, held: 60_999, rules: { gluster2: closedRange } };
  expect(await askedAt(createPool(fillingCluster), true, 40, 20, checked)).toEqual([0, 20, 40]);
});

test('a plan asks while its directories are made, and again until it continues', async () => {
  expect(await askedAt(poolAt(directory).pool, false, 8, 1)).toEqual([0, 4, 8]);
});
