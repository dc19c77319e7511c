// A proposal that a limit or a missing slot prevents is ended, so no finding advises its approval.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { defaultPolicy, type Policy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type PolicyChange,
} from '../../../support/clusters/cluster-builder.ts';
import { cluster, noSpare } from '../../../support/plans/decided-growth.ts';

const inPlace = { ...cluster(12), servers: alikeServers(2, { b1: { freePercent: 12, deviceGiB: 200 } }) };
const limited = (limits: Partial<Policy['limits']>): PolicyChange => ({
  limits: { ...defaultPolicy.limits, ...limits },
});

test.each<[string, ClusterSpec, ClusterSpec, PolicyChange]>([
  ['new bricks beyond maxBricks', cluster(12), cluster(12), limited({ maxBricks: 2 })],
  ['new bricks without their slots', cluster(12), cluster(12, { b2: noSpare }), {}],
  ['a growth in place beyond maxGrowthsPerDay', inPlace, inPlace, limited({ maxGrowthsPerDay: 0 })],
  ['a growth in place beyond maxSizeBytes', inPlace, inPlace, limited({ maxSizeBytes: 150 * GiB })],
  ['a growth in place of filesystems that have grown', inPlace, cluster(12, {}), {}],
])('the proposal of %s is ended', (_, before, after, policy) => {
  const proposed = reconcile(buildState(before, { policies: { vol1: {} } }), morning).plans;
  expect(proposed).toMatchObject([{ status: 'proposed' }]);
  const rest = { plans: new Map(proposed.map((record) => [record.plan.id, record])) };
  const { plans, findings } = reconcile(buildState(after, { policies: { vol1: policy }, rest }), morning);
  expect(plans).toMatchObject([
    { status: 'cancelled', message: expect.stringMatching(/^it is no longer valid/) },
  ]);
  expect(findings.map(({ remedy }) => remedy).join('\n')).not.toContain('mortar plan approve');
});

test.each<[string, ClusterSpec, PolicyChange]>([
  ['a limit', cluster(12), limited({ maxBricks: 2 })],
  ['a missing slot', cluster(12, { b2: noSpare }), {}],
])(
  'with mode=off a requested proposal stays, and the finding names %s instead of the approval',
  (_, after, policy) => {
    const proposed = reconcile(buildState(cluster(12), { policies: { vol1: {} } }), morning).plans;
    const rest = {
      plans: new Map(proposed.map((record) => [record.plan.id, { ...record, askedBy: 'ann' }])),
    };
    const state = buildState(after, { policies: { vol1: { ...policy, mode: 'off' } }, rest });
    const low = reconcile(state, morning).findings.find(({ code }) => code === 'volume-low-on-space');
    expect(low?.sentence).toContain('and cannot be changed now: ');
    expect(low?.remedy).not.toContain('mortar plan approve');
  },
);
