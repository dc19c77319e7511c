// In a large cluster, a decision that changes nothing stands for a moment. Nothing is ever started from it.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import {
  alikeServers,
  buildState,
  morning,
  policyWith,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const vol1 = 'vol1' as VolumeName;
const brickDown = bricksOn('gluster1', { isUp: false });
const limits = { maxBricks: 9, maxSizeBytes: null, maxGrowthsPerDay: 2 };
const inMode = (mode: 'plan' | 'auto') => ({
  policies: new Map([[vol1, policyWith({ mode, limits, holdSeconds: 0 })]]),
});

/** Returns a function that activates the core `afterMs` after the start, with what the last activation has left. */
function createLoop(servers: number, mode: 'plan' | 'auto' = 'plan') {
  let memory: Partial<State> = inMode(mode);
  return (afterMs: number, spec: StateSpec = {}, freePercent = 10) => {
    const now = morning + afterMs;
    const volumes = { vol1: { kind: 'distribute' as const, bricks: ['gluster1:b1/vol1'] } };
    const cluster = { servers: alikeServers(servers, { b1: { freePercent }, b2: {} }), volumes };
    const state = buildState(cluster, { ...spec, now, rest: { ...memory, ...spec.rest } });
    const { standingDecisions = new Map(), ...result } = reconcile(state, now);
    const plans = new Map([
      ...state.plans,
      ...result.plans.map((record) => [record.plan.id, record] as const),
    ]);
    const { crossedSince, emergencySince } = result;
    memory = { ...memory, plans, crossedSince, emergencySince, standingDecisions };
    return { ...result, state, kind: result.decisions[0]?.kind };
  };
}

function withProposal(servers = 50) {
  const activate = createLoop(servers);
  expect([activate(0).kind, activate(0).kind]).toEqual(['proposed', 'proposed']);
  return activate;
}

test.each([
  [50, 249, 'proposed'],
  [50, 250, 'blocked'],
  [50, -1, 'blocked'],
  [49, 1, 'blocked'],
])('with %i servers and a brick that is down after %i ms, the decision is %s', (servers, afterMs, kind) => {
  expect(withProposal(servers)(afterMs, brickDown).kind).toBe(kind);
});

test('findings and approvals use the newest reports', () => {
  const { state, findings } = withProposal()(1, brickDown);
  const { plan } = [...state.plans.values()][0]!;
  expect(findings.map(({ code }) => code)).toContain('brick-down');
  expect(approvePlan(state, { ...plan, who: 'ann' }, morning + 1)).toMatchObject({
    ok: false,
    sentence: expect.stringMatching(/is down/),
  });
});

test('freed space, a freeze and a new policy count at once', () => {
  const { kind, state } = withProposal()(1, {}, 50);
  expect(kind).toBe('nothing-to-do');
  expect(withProposal()(1, { rest: { intent: { ...state.intent, isFrozen: true } } }).kind).toBe('blocked');
  expect(withProposal()(1, { rest: inMode('auto') }).kind).toBe('growing');
});

test('a blocked expansion starts when the decision ends, without further news', () => {
  const activate = createLoop(50, 'auto');
  activate(0, brickDown);
  expect(activate(1)).toMatchObject({ kind: 'blocked', wakeAt: morning + 250 });
  expect(activate(250).kind).toBe('growing');
});

test.each(['plan', 'auto'] as const)('a plan that could not be saved in mode %s is decided again', (mode) => {
  const activate = createLoop(50, mode);
  expect(activate(0).plans).toHaveLength(1);
  expect(activate(1, { ...brickDown, rest: { plans: new Map() } })).toMatchObject({
    kind: 'blocked',
    plans: [],
  });
});

test('an emergency begins and ends at once', () => {
  const activate = createLoop(50);
  const since = [3, 10, 3].map((free, at) => activate(at, brickDown, free).emergencySince.get(vol1));
  expect(since).toEqual([morning, undefined, morning + 2]);
});
