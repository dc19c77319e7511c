// The preview: the plan that would run, whatever the policy says about when, with every reason against it.
import { expect, test } from 'vitest';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';
import { activate, createPool, stateOf } from '../../../support/plans/simulated-pool.ts';

const vol1 = 'vol1' as VolumeName;
const GiB = 1024 ** 3;

function clusterWith(
  freePercent: number,
  more: ClusterSpec['servers'][string] = { b2: {}, b3: {} },
): ClusterSpec {
  return {
    servers: alikeServers(2, { b1: { freePercent }, ...more }),
    volumes: {
      vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] },
    },
  };
}

function preview(freePercent: number, spec: StateSpec = {}, more?: ClusterSpec['servers'][string]) {
  const answer = previewGrowthAt(buildState(clusterWith(freePercent, more), spec), vol1, morning);
  if (answer === null) throw new Error('no such volume');
  return answer;
}

test('shows the steps, the space before and after, and every slot', () => {
  const { decision, plan } = preview(12);
  const { candidates } = decision;
  expect(decision.kind).toBe('proposed');
  expect(plan?.steps.map(describeStep)).toEqual([
    'create the brick directory /bricks/b2/vol1-2 on gluster1',
    'create the brick directory /bricks/b2/vol1-2 on gluster2',
    'add gluster1:/bricks/b2/vol1-2, gluster2:/bricks/b2/vol1-2 to vol1',
    'set cluster.lookup-optimize of vol1 to off',
    'fix the layout of vol1, so that existing directories use the new bricks',
    'check vol1 and its new bricks through a new mount',
  ]);
  expect(plan?.before).toEqual({ subvolumes: 1, bricks: 2, sizeBytes: 100 * GiB, freeBytes: 12 * GiB });
  expect(plan?.after).toEqual({ subvolumes: 2, bricks: 4, sizeBytes: 200 * GiB, freeBytes: 107 * GiB });
  expect(candidates.map(({ slot, verdict }) => `${slot} ${verdict}`)).toEqual([
    '/bricks/b1 refused',
    '/bricks/b2 chosen',
    '/bricks/b3 possible',
    '/bricks/b1 refused',
    '/bricks/b2 chosen',
    '/bricks/b3 possible',
  ]);
});

test('keeps to the slots that the policy allows, and says of the others what rules them out', () => {
  const placement = { allowTags: ['ssd'], excludeTags: [], excludeServers: [] };
  const { plan, decision } = preview(
    12,
    { policies: { vol1: { placement } } },
    { b2: {}, b3: { tags: ['ssd'] } },
  );
  const { candidates } = decision;
  expect(candidates.map(({ slot, verdict }) => `${slot} ${verdict}`).slice(1, 3)).toEqual([
    '/bricks/b2 refused',
    '/bricks/b3 chosen',
  ]);
  expect(candidates[1]?.reason).toBe('it has none of the tags that the policy allows: ssd');
  expect(plan?.steps[0]).toMatchObject({ path: '/bricks/b3/vol1-2' });
});

test('a proposal does not outlive a policy that excludes its slots', () => {
  const before = preview(12, { policies: { vol1: {} } }).plan;
  if (before === null) throw new Error('no plan');
  const placement = { allowTags: [], excludeTags: ['old'], excludeServers: [] };
  const more = { b2: { tags: ['old'] }, b3: {} };
  const state = buildState(clusterWith(12, more), {
    policies: { vol1: { placement } },
    rest: { plans: new Map([[before.id, proposePlan(before)]]) },
  });
  const ended = reconcile(state, morning + 1000).plans.find(({ plan }) => plan.id === before.id);
  expect(ended?.status).toBe('cancelled');
  expect(ended?.message).toMatch(
    /would be on a slot tagged old, and placement\.excludeTags of the policy is old$/,
  );
});

test('leaves fix-layout out where the policy does', () => {
  const { plan } = preview(12, { policies: { vol1: { rebalance: 'none' } } });
  expect(plan?.steps.map((step) => step.kind)).toEqual([
    'make-brick-directory',
    'make-brick-directory',
    'add-brick',
    'prove-expansion',
  ]);
});

test.each<[string, number, StateSpec]>([
  ['is off', 12, { policies: { vol1: { mode: 'off' } } }],
  ['would wait for its hold', 12, { policies: { vol1: { holdSeconds: 600 } } }],
  ['has its level far below', 90, {}],
])('is given although the policy %s', (_, freePercent, spec) => {
  const { plan, decision } = preview(freePercent, spec);
  expect(decision.kind).toBe('proposed');
  expect(plan?.after.bricks).toBe(4);
});

test('is the plan that an activation writes at the same moment', () => {
  const state = buildState(clusterWith(12), { policies: { vol1: autoPolicy } });
  const [record] = reconcile(state, morning).plans;
  expect(previewGrowthAt(state, vol1, morning)?.plan).toMatchObject({
    id: record?.plan.id,
    hash: record?.plan.hash,
  });
});

test('has the same hash a minute later, and the same plan when it was proposed meanwhile', () => {
  const pool = createPool(clusterWith(12));
  const spec: StateSpec = { policies: { vol1: { mode: 'plan' } } };
  const first = previewGrowthAt(stateOf(pool, spec), vol1, pool.now)?.plan;
  activate(pool, spec);
  pool.now += 60_000;
  const later = previewGrowthAt(stateOf(pool, spec), vol1, pool.now)?.plan;
  expect(later?.hash).toBe(first?.hash);
  expect(later?.id).toBe(first?.id);
});

test('tells the gates that are closed, and shows the plan anyway', () => {
  const { decision, plan } = preview(12, { policies: { vol1: { target: { freePercent: 10 } } } });
  expect(decision.kind).toBe('blocked');
  expect(decision.reasons).toEqual([
    'target.freePercent (10) must be above level.freePercent (20), or each expansion would cause the next',
  ]);
  expect(plan).not.toBe(null);
});

test('without room because a peer is cut off names the peer first', () => {
  const change = onServer('gluster1', ({ gluster }) => {
    const value = seenValue(gluster);
    const peers = value.peers.map((peer) => ({ ...peer, isConnected: false }));
    return { gluster: { kind: 'seen', seenAt: morning, value: { ...value, peers } } };
  });
  const { decision, plan } = preview(12, { change });
  expect(plan).toBeNull();
  expect(decision.kind).toBe('blocked');
  expect(decision.sentence).toBe(
    'vol1 (12.0% free in subvolume 1) cannot be changed now: gluster1 sees gluster2 as disconnected',
  );
  expect(decision.reasons).toEqual([
    'gluster1 sees gluster2 as disconnected',
    'a new subvolume of vol1 needs 2 different servers with a usable slot each, but no server has one while gluster1 sees gluster2 as disconnected',
  ]);
});

test('without room says so, with a reason for every slot', () => {
  const { decision, plan } = preview(12, {}, {});
  const { candidates } = decision;
  expect(plan).toBe(null);
  expect(decision.kind).toBe('no-room');
  expect(candidates.map((candidate) => candidate.verdict)).toEqual(['refused', 'refused']);
});

test('of a volume of unknown space says what is unknown', () => {
  const { decision, plan } = preview(12, { silentMs: { gluster2: 20_000 } });
  expect(plan).toBe(null);
  expect(decision.sentence).toBe(
    'vol1 cannot be expanded: gluster2 is offline, so the free space of subvolume 1 of vol1 is not up to date',
  );
});

test('of an unknown volume is null', () => {
  expect(previewGrowthAt(buildState(clusterWith(12)), 'vol2' as VolumeName, morning)).toBe(null);
});
