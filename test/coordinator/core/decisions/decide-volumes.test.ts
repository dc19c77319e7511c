// Several volumes need space at once, but a pool makes one change at a time.

import { expect, test } from 'vitest';
import { withRecords } from '../../../../coordinator/core/cluster/plan-index.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { describeGoal } from '../../../../shared/model/plan/goal.ts';
import { defaultClusterIntent } from '../../../../shared/model/policy/cluster-intent.ts';
import {
  autoPolicy,
  buildState,
  morning,
  policyWith,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const bricksDown = bricksOn('gluster1', { isUp: false });

/** Returns a function that activates the core `afterMs` after the start. Each volume has a disk of its own, and one disk is free. */
function createLoop(disks: Record<string, DiskSpec>, policies: StateSpec['policies'] = {}, peers = {}) {
  const forEach = <V>(make: (name: string) => V) =>
    Object.fromEntries(Object.keys(disks).map((name) => [name, make(name)]));
  const cluster = {
    servers: { gluster1: { ...disks, spare: {} }, ...peers },
    volumes: forEach((name) => ({ kind: 'distribute' as const, bricks: [`gluster1:${name}/${name}`] })),
  };
  const all = forEach((name) => ({ ...autoPolicy, ...policies[name] }));
  let memory: Partial<State> = {};
  return (afterMs: number, spec: StateSpec = {}) => {
    const now = morning + afterMs;
    const state = buildState(cluster, { ...spec, now, policies: all, rest: { ...memory, ...spec.rest } });
    const result = reconcile(state, now);
    const { crossedSince, emergencySince, volumeTurns = new Map(), declaredTurns = new Map() } = result;
    memory = {
      crossedSince,
      emergencySince,
      volumeTurns,
      declaredTurns,
      plans: withRecords(state.plans, result.plans),
    };
    const started = result.plans.filter(({ status }) => status === 'running');
    return { ...result, state, started: started.map(({ plan }) => describeGoal(plan.goal)) };
  };
}

const free = (freePercent: number): DiskSpec => ({ freePercent });

test('the fullest volume grows first, and the decisions stay sorted by name', () => {
  const { started, decisions } = createLoop({ a: free(19), m: free(8), z: free(12) })(0);
  expect(started).toEqual(['expand m']);
  expect(decisions.map(({ volume, kind }) => `${volume} ${kind}`)).toEqual([
    'a blocked',
    'm growing',
    'z blocked',
  ]);
});

test('an emergency comes before a fuller volume whose policy tolerates that', () => {
  const activate = createLoop({ a: free(8), z: free(12) }, { z: { emergency: { freePercent: 15 } } });
  expect(activate(0).started).toEqual(['expand z']);
});

test('a volume that needs an approval does not hold back the others', () => {
  expect(createLoop({ a: free(15), z: free(2) }, { z: { mode: 'plan' } })(0).started).toEqual(['expand a']);
});

test.each([
  [2, 'grow'],
  [15, 'set-options'],
])('with %i%% free, and options declared for another volume, the first plan is %s', (percent, kind) => {
  const options = { 'performance.readdir-ahead': 'on' };
  const volumes = [{ name: 'a' as VolumeName, type: 'distribute', subvolumes: 1, tags: [], options }];
  const activate = createLoop({ a: free(50), z: free(percent) });
  activate(0, bricksDown);
  const { plans } = activate(1, declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes }));
  expect(plans.map(({ plan }) => plan.goal.kind)).toEqual([kind]);
});

const many = Object.fromEntries(Array.from({ length: 25 }, (_, at) => [`v${10 + at}`, free(19 - at / 2)]));

const inMode = (mode: 'plan' | 'off') =>
  Object.fromEntries(Object.keys(many).map((name) => [name, { mode }]));
const times = <T>(length: number, make: (at: number) => T): T[] =>
  Array.from({ length }, (_, at) => make(at));

test('an activation plans ten volumes, emergencies first, and asks for the next one until all are planned', () => {
  const activate = createLoop({ ...many, z: free(1) }, { ...inMode('plan'), z: { mode: 'plan' } });
  const results = times(4, () => activate(0));
  expect(results.map(({ plans }) => plans.length)).toEqual([10, 9, 7, 0]);
  expect(results.map(({ wakeAt }) => wakeAt === morning)).toEqual([true, true, false, false]);
  expect(results[0]?.decisions.slice(-2)).toMatchObject([
    { kind: 'waiting', sentence: expect.stringMatching(/; it is planned after other volumes$/) },
    { volume: 'z', kind: 'proposed' },
  ]);
});

test('many waiting volumes are decided again in turns of ten', () => {
  const activate = createLoop(many, inMode('plan'));
  times(3, () => activate(0, bricksDown));
  const blocked = times(3, (at) => activate(at).decisions.filter(({ kind }) => kind === 'blocked').length);
  expect(blocked).toEqual([15, 5, 0]);
});

test.each<[string, StateSpec]>([
  ['a server is back', { silentMs: { gluster2: 60_000 } }],
  ['a freeze has ended', { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } }],
])('no volume shows its old obstacle after %s', (_, obstacle) => {
  const activate = createLoop(many, inMode('plan'), { gluster2: {} });
  const heldBack = (spec?: StateSpec) =>
    activate(0, spec).findings.filter(({ sentence }) => sentence.includes('cannot be changed now')).length;
  expect(times(3, () => heldBack(obstacle)).at(-1)).toBe(25);
  expect(heldBack()).toBe(0);
});

test('an emergency is expanded at the first activation after its obstacle has ended', () => {
  const activate = createLoop({ ...many, z: free(1) }, inMode('plan'));
  times(4, () => activate(0, bricksDown));
  expect(activate(1).started).toEqual(['expand z']);
});

test.each([3, 4, 5])(
  'after %i activations with an obstacle, the fullest of many still grows first',
  (count) => {
    const activate = createLoop(many);
    times(count, () => activate(0, bricksDown));
    expect([...activate(1).started, ...activate(2).started]).toEqual(['expand v34']);
  },
);

test('a volume whose policy has changed does not wait for its turn', () => {
  const activate = createLoop(many, inMode('plan'));
  times(3, () => activate(0));
  const policies = new Map(activate(0).state.policies).set('v20' as VolumeName, policyWith(autoPolicy));
  expect(activate(1, { rest: { policies } }).started).toEqual(['expand v20']);
});

test('no decision names a proposal that could not be saved', () => {
  const activate = createLoop(many, inMode('plan'));
  activate(0);
  const { decisions, plans } = activate(1, { rest: { plans: new Map() } });
  expect(decisions.flatMap(({ plan }) => plan ?? [])).toEqual(plans.map(({ plan }) => plan.id));
});

test('proposals are checked in turns while their volumes wait for the hold time, as after a restart', () => {
  const first = createLoop(many, inMode('plan'));
  times(3, () => first(0));
  const { plans } = first(0).state;
  const activate = createLoop(
    many,
    Object.fromEntries(Object.keys(many).map((name) => [name, { mode: 'plan', holdSeconds: 300 }])),
  );
  const heldBack = times(
    3,
    (at) =>
      activate(at, { ...bricksDown, rest: { plans } }).findings.filter(({ sentence }) =>
        sentence.includes('cannot be changed now'),
      ).length,
  );
  expect(heldBack).toEqual([10, 20, 25]);
});

test('declared changes are checked in turns, and the first one starts first', () => {
  const options = { 'performance.readdir-ahead': 'on' };
  const volumes = Object.keys(many).map((name) => ({
    name: name as VolumeName,
    type: 'distribute',
    subvolumes: 1,
    tags: [],
    options,
  }));
  const declared = declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes });
  const frozen = {
    ...declared,
    rest: { ...declared.rest, intent: { ...defaultClusterIntent, isFrozen: true } },
  };
  const activate = createLoop(many, inMode('off'));
  const waiting = times(
    3,
    () => activate(0, frozen).findings.filter(({ code }) => code === 'not-as-declared').length,
  );
  expect(waiting).toEqual([10, 20, 25]);
  expect(times(2, (at) => activate(at, declared).started).flat()).toEqual([expect.stringContaining('v10')]);
});

test('an emergency precedes a declared change, although many fuller ones cannot be expanded', () => {
  const stuck = Object.keys(many);
  const limits = { maxBricks: 1, maxSizeBytes: null, maxGrowthsPerDay: 2 };
  const activate = createLoop(
    { ...Object.fromEntries(stuck.map((name) => [name, free(1)])), a: free(50), z: free(2) },
    Object.fromEntries(stuck.map((name) => [name, { limits }])),
  );
  const options = { 'performance.readdir-ahead': 'on' };
  const volumes = [{ name: 'a' as VolumeName, type: 'distribute', subvolumes: 1, tags: [], options }];
  const declared = declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes });
  activate(0, bricksDown);
  expect(times(10, (at) => activate(at, declared).started).flat()[0]).toBe('expand z');
});

test('a proposed rebalance stays the decision between the turns of its volume', () => {
  const names = Object.keys(many).slice(0, 11);
  const disks = names.flatMap((name) => [
    [name, free(12)],
    [`${name}b`, free(90)],
  ]);
  const volumes = names.map((name) => [
    name,
    { kind: 'distribute', bricks: [`gluster1:${name}/${name}`, `gluster1:${name}b/${name}`] },
  ]);
  const policy = { holdSeconds: 0, balance: { ...policyWith({}).balance, mode: 'auto' as const } };
  let state = buildState(
    { servers: { gluster1: Object.fromEntries(disks) }, volumes: Object.fromEntries(volumes) },
    { policies: Object.fromEntries(names.map((name) => [name, policy])) },
  );
  const proposed = times(4, () => {
    const { plans, decisions, volumeTurns = new Map() } = reconcile(state, morning);
    state = { ...state, volumeTurns, plans: withRecords(state.plans, plans) };
    return decisions.filter(({ plan }) => plan?.startsWith('rebalance')).length;
  });
  expect(proposed).toEqual([10, 11, 11, 11]);
});
