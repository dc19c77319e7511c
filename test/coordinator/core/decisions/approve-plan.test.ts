// Approving and cancelling: only what was looked at runs, and only what has not begun is taken back.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import type { SubvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../coordinator/core/execution/cancel-plan.ts';
import type { PlanChange } from '../../../../coordinator/core/plans/change-plan.ts';
import { hashPlan } from '../../../../coordinator/core/plans/hash-plan.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { PlanId } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  autoPolicy,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { fillingCluster } from '../../../support/plans/plan-in-flight.ts';
import { activate, createPool, type SimulatedPool, stateOf } from '../../../support/plans/simulated-pool.ts';

const cluster: ClusterSpec = {
  servers: alikeServers(2, { b1: { freePercent: 12 }, b2: {}, b3: {} }),
  volumes: fillingCluster.volumes,
};
const planPolicy: Partial<Policy> = { mode: 'plan' };

function proposed(): { pool: SimulatedPool; record: PlanRecord } {
  const pool = createPool(cluster);
  activate(pool, { policies: { vol1: planPolicy } });
  const [record] = [...pool.memory.plans.values()];
  if (record?.status !== 'proposed') throw new Error('nothing was proposed');
  return { pool, record };
}

function approve(
  { pool, record }: { pool: SimulatedPool; record: PlanRecord },
  hash = record.plan.hash,
  spec: StateSpec = {},
): PlanChange {
  const state = stateOf(pool, { policies: { vol1: planPolicy }, ...spec });
  return approvePlan(state, { id: record.plan.id, hash, who: 'ada' }, pool.now + 1000);
}

test.each<[string, StateSpec, number | null]>([
  ['the policy only watches', { policies: { vol1: { ...planPolicy, mode: 'off' } } }, null],
  ['there is room enough', { policies: { vol1: planPolicy } }, 70],
])('what a person asked for is approved although %s', (_, spec, freePercent) => {
  const { pool, record } = proposed();
  const asked = proposePlan(record.plan, 'eve');
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, asked]]) };
  if (freePercent !== null)
    for (const disks of Object.values(pool.cluster.servers)) disks.b1 = { freePercent };
  expect(approve({ pool, record }, record.plan.hash, spec)).toMatchObject({ ok: true });
});

/** Two days in which 40 GiB of 100 came each day: what one more subvolume leaves does not last for three days more. */
function risingFast(): State['histories'] {
  const samples = Array.from({ length: 49 }, (_, index) => ({
    at: morning - (48 - index) * hourMs,
    usedBytes: (88 - (40 * (48 - index)) / 24) * GiB,
    sizeBytes: 100 * GiB,
  }));
  const key = `${volumeIdOf('vol1')} gluster1:/bricks/b1/vol1-1` as SubvolumeKey;
  return new Map([[key, historyOf(samples)]]);
}

describe('an approval', () => {
  test('lets the plan run that was looked at, in the name of who approved it', () => {
    const at = proposed();
    expect(approve(at)).toEqual({
      ok: true,
      record: { ...at.record, status: 'running', approvedBy: 'ada', startedAt: morning + 1000 },
    });
  });

  test('holds although free space has moved', () => {
    const at = proposed();
    at.pool.cluster.servers.gluster1 = { b1: { freePercent: 11 }, b2: { freePercent: 90 }, b3: {} };
    expect(approve(at).ok).toBe(true);
  });

  test('holds although the volume was rebalanced since', () => {
    const at = proposed();
    at.pool.cluster.volumes.vol1!.rebalance = { taskId: 'task-1', status: 'completed' };
    expect(approve(at)).toMatchObject({ ok: true });
  });

  test('of an approved plan leads to its first orders', () => {
    const at = proposed();
    const change = approve(at);
    if (!change.ok) throw new Error(change.sentence);
    at.pool.memory = { ...at.pool.memory, plans: new Map([[change.record.plan.id, change.record]]) };
    expect(activate(at.pool, { policies: { vol1: planPolicy } }).orders).toHaveLength(2);
  });

  test.each<[string, (at: ReturnType<typeof proposed>) => PlanChange, RegExp]>([
    [
      'another hash',
      (at) => approve(at, 'f'.repeat(64)),
      /has the hash [0-9a-f]{64}, and f{64} was approved/,
    ],
    [
      'a slot that is gone',
      (at) => {
        at.pool.cluster.servers.gluster1 = { b1: { freePercent: 12 }, b3: {} };
        return approve(at);
      },
      /gluster1:\/bricks\/b2\/vol1-2 does not lie directly in a slot.*; look at the volume's new plan/,
    ],
    [
      'a directory that exists now',
      (at) => {
        at.pool.cluster.servers.gluster1 = { b1: { freePercent: 12 }, b2: { entries: ['vol1-2'] }, b3: {} };
        return approve(at);
      },
      /gluster1:\/bricks\/b2\/vol1-2 exists now/,
    ],
    [
      'another size that is wanted',
      (at) => approve(at, undefined, { policies: { vol1: { ...planPolicy, target: { freePercent: 60 } } } }),
      /vol1 would now be expanded by 2 subvolumes, and the plan adds 1/,
    ],
    [
      'a policy that wants no fix-layout any more',
      (at) => approve(at, undefined, { policies: { vol1: { ...planPolicy, rebalance: 'none' } } }),
      /the policy of vol1 now says rebalance "none"/,
    ],
    [
      'a policy that wants the files moved now',
      (at) => approve(at, undefined, { policies: { vol1: { ...planPolicy, rebalance: 'data' } } }),
      /the policy of vol1 now says rebalance "data", and the plan ends with fix-layout/,
    ],
    [
      'a forecast that asks for more now',
      (at) => approve(at, undefined, { rest: { histories: risingFast() } }),
      /vol1 would now be expanded by 2 subvolumes, and the plan adds 1; look at the volume's new plan/,
    ],
    [
      'a device that has grown',
      (at) => {
        for (const disks of Object.values(at.pool.cluster.servers)) {
          disks.b1 = { ...disks.b1, deviceGiB: 200 };
        }
        return approve(at);
      },
      /a filesystem can be expanded in place, which comes first; look at the volume's new plan/,
    ],
    [
      'a closed gate',
      (at) => approve(at, undefined, { silentMs: { gluster2: 11_000 } }),
      /cannot be carried out: no recent data from gluster2/,
    ],
    [
      'a limit that was set since',
      (at) =>
        approve(at, undefined, {
          policies: {
            vol1: { ...planPolicy, limits: { maxBricks: 2, maxSizeBytes: null, maxGrowthsPerDay: null } },
          },
        }),
      /limits.maxBricks is 2/,
    ],
    [
      'a policy that only watches now',
      (at) => approve(at, undefined, { policies: { vol1: { ...planPolicy, mode: 'off' } } }),
      /expansion of vol1 is disabled by its policy \(mode=off\)/,
    ],
    [
      'a policy that is not sound',
      (at) => approve(at, undefined, { policies: { vol1: { mode: 'auto' } } }),
      /the policy of vol1 is invalid: mode "auto" needs a limit/,
    ],
    [
      'space that came back',
      (at) => {
        for (const disks of Object.values(at.pool.cluster.servers)) disks.b1 = { freePercent: 70 };
        return approve(at);
      },
      /vol1 has 70.0% free by now, and the target is 40%/,
    ],
    [
      'another plan under way',
      (at) => {
        const running = {
          ...at.record,
          plan: { ...at.record.plan, id: 'grow-vol2-1' as PlanId },
          status: 'running' as const,
        };
        return approve(at, undefined, {
          rest: { plans: new Map([...at.pool.memory.plans, [running.plan.id, running]]) },
        });
      },
      /grow-vol2-1 is in progress and must end first/,
    ],
    [
      'a limit on growths a day that was set since',
      (at) =>
        approve(at, undefined, {
          policies: {
            vol1: { ...planPolicy, limits: { maxBricks: null, maxSizeBytes: null, maxGrowthsPerDay: 0 } },
          },
        }),
      /limits.maxGrowthsPerDay of vol1 is 0/,
    ],
    [
      'a directory that is not needed',
      (at) => {
        const evil = { kind: 'make-brick-directory', server: 'gluster1', mountPoint: '/', path: '/etc/evil' };
        const steps = [evil as Step, ...at.record.plan.steps];
        const plan = { ...at.record.plan, steps, hash: hashPlan({ goal: at.record.plan.goal, steps }) };
        const plans = new Map([[plan.id, { ...at.record, plan }]]);
        return approve(at, plan.hash, { rest: { plans } });
      },
      /\/etc\/evil is made, and no brick of the plan is there/,
    ],
    [
      'a volume that is gone',
      (at) => {
        at.pool.cluster.volumes = {};
        return approve(at);
      },
      /no server knows the volume vol1/,
    ],
  ])('is refused because of %s', (_, ask, sentence) => {
    const change = ask(proposed());
    expect(change).toMatchObject({ ok: false, code: 'conflict' });
    expect(change.ok ? '' : change.sentence).toMatch(sentence);
  });

  test('of a plan that runs already is refused', () => {
    const at = proposed();
    const running = { ...at.record, status: 'running' as const };
    at.pool.memory = { ...at.pool.memory, plans: new Map([[at.record.plan.id, running]]) };
    expect(approve(at)).toMatchObject({
      ok: false,
      sentence: `${at.record.plan.id} is running, not pending approval`,
    });
  });

  test('of a plan that is not there is told apart', () => {
    const { pool } = proposed();
    const state = stateOf(pool);
    expect(approvePlan(state, { id: 'grow-x-1' as PlanId, hash: '', who: 'ada' }, morning)).toMatchObject({
      ok: false,
      code: 'not-found',
    });
    expect(cancelPlan(state, 'grow-x-1' as PlanId, 'ada', morning)).toMatchObject({
      ok: false,
      code: 'not-found',
    });
  });
});

describe('cancelling', () => {
  function cancelAfter(activations: number): PlanChange {
    const pool = createPool(cluster);
    for (let turn = 0; turn < activations; turn += 1) activate(pool, { policies: { vol1: autoPolicy } });
    const [id] = [...pool.memory.plans.keys()];
    return cancelPlan(stateOf(pool), id as PlanId, 'ada', morning + 5);
  }

  test('a proposal ends it in the name of who cancelled it', () => {
    const { pool, record } = proposed();
    expect(cancelPlan(stateOf(pool), record.plan.id, 'ada', morning + 5)).toEqual({
      ok: true,
      record: {
        ...record,
        status: 'cancelled',
        endedAt: morning + 5,
        cancelledBy: 'ada',
        message: 'cancelled by ada',
      },
    });
  });

  test('a plan that has only made directories ends it', () => {
    expect(cancelAfter(1)).toMatchObject({ ok: true, record: { status: 'cancelled' } });
  });

  test('a plan whose add-brick was ordered is refused', () => {
    expect(cancelAfter(2)).toMatchObject({ ok: false, code: 'conflict' });
  });

  test('a plan that has ended is refused', () => {
    const { pool, record } = proposed();
    const done = { ...record, status: 'done' as const };
    pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, done]]) };
    expect(cancelPlan(stateOf(pool), record.plan.id, 'ada', morning)).toMatchObject({
      ok: false,
      sentence: `${record.plan.id} has ended already: it is done`,
    });
  });
});
