// Several volumes need space at once, but a pool makes one change at a time.
import { expect, test } from 'vitest';
import { withRecords } from '../../../../coordinator/core/cluster/plan-index.ts';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import { describeGoal } from '../../../../shared/model/plan/goal.ts';
import {
  autoPolicy,
  buildState,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const bricksDown = bricksOn('gluster1', { isUp: false });

/** Returns a function that activates the core `afterMs` after the start. Each volume has a disk of its own, and one disk is free. */
function createLoop(disks: Record<string, DiskSpec>, policies: StateSpec['policies'] = {}) {
  const forEach = <V>(make: (name: string) => V) =>
    Object.fromEntries(Object.keys(disks).map((name) => [name, make(name)]));
  const cluster = {
    servers: { gluster1: { ...disks, spare: {} } },
    volumes: forEach((name) => ({ kind: 'distribute' as const, bricks: [`gluster1:${name}/${name}`] })),
  };
  const all = forEach((name) => ({ ...autoPolicy, ...policies[name] }));
  let memory: Partial<State> = {};
  return (afterMs: number, spec: StateSpec = {}) => {
    const now = morning + afterMs;
    const state = buildState(cluster, { ...spec, now, policies: all, rest: { ...memory, ...spec.rest } });
    const { crossedSince, emergencySince, standingDecisions = new Map(), ...result } = reconcile(state, now);
    memory = {
      crossedSince,
      emergencySince,
      standingDecisions,
      plans: withRecords(state.plans, result.plans),
    };
    const started = result.plans.filter(({ status }) => status === 'running');
    return { ...result, started: started.map(({ plan }) => describeGoal(plan.goal)) };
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

test('many waiting volumes are decided again in turns of ten', () => {
  const activate = createLoop(
    many,
    Object.fromEntries(Object.keys(many).map((name) => [name, { mode: 'plan' }])),
  );
  activate(0, bricksDown);
  activate(0, bricksDown);
  const blocked = [4_999, 5_000, 5_001, 5_002].map(
    (afterMs) => activate(afterMs).decisions.filter(({ kind }) => kind === 'blocked').length,
  );
  expect(blocked).toEqual([25, 15, 5, 0]);
});

test('the fullest of many grows first, whichever is the first to see that the obstacle has ended', () => {
  const activate = createLoop(many);
  for (const afterMs of [0, 0, 5_000]) activate(afterMs, bricksDown);
  expect(activate(5_001).started).toEqual(['expand v34']);
});
