// What all repairs share, with a brick that is down: the cause is checked three times, and only fresh reports end the plan.
import { describe, expect, test } from 'vitest';
import { approvePlan } from '../../../../../coordinator/core/decisions/approve-plan.ts';
import { cancelPlan } from '../../../../../coordinator/core/execution/cancel-plan.ts';
import { previewRequest } from '../../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../../coordinator/core/plans/propose-plan.ts';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import { defaultClusterIntent } from '../../../../../shared/model/policy/cluster-intent.ts';
import type { StateSpec } from '../../../../support/clusters/cluster-builder.ts';
import { approved } from '../../../../support/plans/rebalance-in-flight.ts';
import { approveRepair, previewRepair, withFindings } from '../../../../support/plans/repairs.ts';
import { activate, createPool, stateOf } from '../../../../support/plans/simulated-pool.ts';
import { all, bricks } from '../../health/cause-states.ts';
import { clusterWith } from '../../health/finding-cases.ts';

const brick = 'gluster2:/bricks/b1/vol1-1';
const down = { change: bricks('gluster2', { isUp: false }) };
const twoDown = { change: all(down.change, bricks('gluster3', { isUp: false })) };
const readOnly = { b1: { isReadOnly: true }, b2: {} };

function repairIn(status: 'proposed' | 'running', pool = createPool(clusterWith())) {
  const state = stateOf(pool, down);
  const preview = previewRepair(state, 'brick-down', brick, {}, pool.now);
  const record =
    status === 'running' ? approveRepair(state, preview, pool.now) : proposePlan(preview.plan!, 'alice');
  const { plan } = record;
  pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(plan.id, record) };
  function pass(ms: number, spec: StateSpec = {}): PlanRecord {
    pool.now += ms;
    activate(pool, spec);
    return pool.memory.plans.get(plan.id)!;
  }
  const ordered = () => pool.orders.filter((order) => order.plan === plan.id).map(({ step }) => step.kind);
  return { pool, plan, pass, ordered };
}

describe('a proposal', () => {
  test.each<[string, StateSpec, string]>([
    ['the brick is up again', {}, 'is no longer reported'],
    ['another brick would start too', twoDown, 'the fault has changed'],
    [
      'the cluster is frozen',
      { ...down, rest: { intent: { ...defaultClusterIntent, isFrozen: true } } },
      'frozen',
    ],
  ])('is not approved if %s', (_, spec, why) => {
    const { pool, plan } = repairIn('proposed');
    const change = approvePlan(withFindings(stateOf(pool, spec)), { ...plan, who: 'alice' }, pool.now);
    expect(change).toMatchObject({ ok: false, sentence: expect.stringContaining(why) });
  });

  test('ends with its finding, but not while that is unknown', () => {
    const { pool, pass } = repairIn('proposed');
    expect(pass(1000, down).status).toBe('proposed');
    expect(pass(1000, { silentMs: { gluster2: 20_000 } }).status).toBe('proposed');
    expect(pass(1000, { rest: { steadySince: pool.now } }).status).toBe('proposed');
    expect(pass(1000).status).toBe('cancelled');
  });
});

describe('before the first order', () => {
  test.each<[StateSpec, string]>([
    [{}, 'is no longer reported'],
    [twoDown, 'the fault has changed'],
  ])('the findings of the last activation do not count (%#)', (spec, why) => {
    const { pool, pass, ordered } = repairIn('running');
    const { findings = [] } = withFindings(stateOf(pool, down));
    expect(pass(1000, { ...spec, rest: { findings } })).toMatchObject({
      status: 'cancelled',
      message: expect.stringContaining(why),
    });
    expect(ordered()).toEqual([]);
  });

  test('it waits for an obstacle to end, for a limited time', () => {
    const { pool, pass, ordered } = repairIn('running');
    pool.cluster.servers.gluster2 = readOnly;
    const waiting = pass(1000, down);
    expect(waiting.steps[0]?.message).toMatch(/^waiting: .*read-only/);
    expect(pass(1000, down)).toBe(waiting);
    expect(pass(30 * minuteMs, down).status).toBe('failed');
    expect(ordered()).toEqual([]);
  });
});

describe('after the last step', () => {
  function repaired() {
    const repair = repairIn('running');
    repair.pass(1000, down);
    expect(repair.pass(1000, down)).toMatchObject({ status: 'running', steps: [{ status: 'done' }] });
    return repair;
  }

  test('it is done when a later report lacks the finding', () => {
    const { pass, ordered } = repaired();
    expect(pass(1000, { silentMs: { gluster2: 2000 } }).status).toBe('running');
    expect(pass(1000)).toMatchObject({ status: 'done', message: null });
    expect(ordered()).toEqual(['force-start']);
  });

  test.each<[string, StateSpec, string]>([
    ['the brick stays down', down, `the brick ${brick} of vol1 is down`],
    ['the brick hangs', { change: bricks('gluster2', { isUp: null }) }, `${brick} is not known to be up`],
    ['its server is offline', { silentMs: { gluster2: 20_000 } }, 'no recent data from gluster2'],
  ])('it fails if %s', (_, spec, why) => {
    const { pass } = repaired();
    const waiting = pass(minuteMs, spec);
    expect(pass(minuteMs, spec)).toBe(waiting);
    expect(pass(3 * minuteMs, spec)).toMatchObject({
      status: 'failed',
      message: `brick-down has not ended within 5m after the last step: ${why}`,
    });
  });

  test('it can be cancelled, is not started twice, and holds back no other plan', () => {
    const { pool, plan } = repaired();
    expect(cancelPlan(stateOf(pool), plan.id, 'alice', pool.now)).toMatchObject({
      record: { status: 'cancelled' },
    });
    const again = previewRepair(stateOf(pool, down), 'brick-down', brick, {}, pool.now);
    expect(again.decision.reasons).toEqual([`${plan.id} is in progress and must end first`]);
    const growth = previewRequest(stateOf(pool), { kind: 'grow', volume: 'vol1' as VolumeName }, pool.now);
    expect(growth).toMatchObject({ decision: { kind: 'proposed' } });
  });
});

describe('beside another plan of the volume', () => {
  test('it goes first if that plan is stuck on the brick, which then continues', () => {
    const pool = approved();
    const layouts = () => pool.orders.filter(({ step }) => step.kind === 'fix-layout');
    for (let turn = 0; turn < 6; turn += 1) activate(pool, down);
    const { pass, ordered } = repairIn('running', pool);
    pass(1000, down);
    expect([ordered(), layouts()]).toEqual([['force-start'], []]);
    pass(1000);
    expect(pass(1000).status).toBe('done');
    expect(layouts()).toHaveLength(1);
  });

  test('it waits for an order that is out', () => {
    const pool = approved();
    pool.interfere = () => 'lost';
    activate(pool);
    const { pass, ordered } = repairIn('running', pool);
    expect(pass(1000, down).status).toBe('running');
    expect(ordered()).toEqual([]);
  });
});
