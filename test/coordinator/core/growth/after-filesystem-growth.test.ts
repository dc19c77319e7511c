// A plan that expands filesystems may end before the servers report the new sizes. The old sizes must not cause another expansion.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { dayMs, minuteMs } from '../../../../shared/lib/time.ts';
import {
  alikeServers,
  autoPolicy,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { cluster, decide } from '../../../support/plans/decided-growth.ts';

/** The filesystems of the bricks have `sizeGiB` on devices of 150 GiB, and each server has a free slot. */
function onLargerDevices(sizeGiB: number): ClusterSpec {
  const b1 = { freePercent: 12.35, sizeGiB, deviceGiB: 150 };
  return { ...cluster(12.35), servers: alikeServers(2, { b1, b2: { sizeGiB: 150 } }) };
}

function decideAfter(endedAt: number, sizeGiB: number) {
  const record = proposePlan(present(decide(onLargerDevices(100), autoPolicy).plan, 'a plan'));
  const steps = record.steps.map((step) => ({ ...step, status: 'done' as const, attempts: 1 }));
  const plans: State['plans'] = new Map([[record.plan.id, { ...record, steps, status: 'done', endedAt }]]);
  return decide(onLargerDevices(sizeGiB), autoPolicy, { rest: { plans } });
}

test('no brick is added while a server reports the old size', () => {
  const { decision, plan, wakeAt } = decideAfter(morning, 100);
  expect([decision.kind, plan, wakeAt]).toEqual(['waiting', null, morning + 2 * minuteMs]);
  expect(decision.sentence).toContain('gluster1 has not reported the new size of /bricks/b1 yet');
});

test.each([
  ['the new size is not sufficient', morning, 150],
  ['the size has not changed for minutes', morning - 2 * minuteMs, 100],
  ['the plan ended while the clock was ahead', morning + dayMs, 100],
])('bricks are added if %s', (_, endedAt, sizeGiB) => {
  expect(decideAfter(endedAt, sizeGiB).plan?.steps.map(({ kind }) => kind)).toContain('add-brick');
});
