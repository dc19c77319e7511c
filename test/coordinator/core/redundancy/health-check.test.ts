// Bricks that the health check of GlusterFS has stopped.
import { expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { exportVolumes } from '../../../../coordinator/core/declared/export-volumes.ts';
import { advancePlan } from '../../../../coordinator/core/execution/advance-plan.ts';
import { currentRisks } from '../../../../coordinator/core/plans/risks/find-risks.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
  onServer,
  type PolicyChange,
  seenValue,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair } from '../../../support/plans/repairs.ts';
import { bricksOn } from '../../../support/plans/replacement-cases.ts';

const option = 'storage.health-check-interval';
const noSpace = { isUp: false, failedCheck: 'no-space' };
const allFull = { gluster1: noSpace, gluster2: noSpace, gluster3: noSpace };

interface Scene {
  bricks?: Record<string, object>;
  freePercent?: number;
  interval?: string;
  firstGiB?: number;
  type?: Partial<VolumeSpec>;
  policy?: PolicyChange;
  now?: number;
  glusterdAgeMs?: number;
}

function stateOf(scene: Scene, rest: Partial<State> = {}): State {
  const { bricks = {}, freePercent = 0, interval, policy = autoPolicy, now = morning } = scene;
  const vol1 = {
    kind: 'replicate' as const,
    members: 3,
    bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1`),
    ...scene.type,
    ...(interval && { options: { [option]: interval } }),
  };
  const changes = Object.entries(bricks).map(([server, brick]) => bricksOn(server, brick).change!);
  if (scene.glusterdAgeMs !== undefined) {
    const startedAt = now - scene.glusterdAgeMs;
    changes.push(
      onServer('gluster3', ({ ports }) => ({
        ports: { ...ports, value: seenValue(ports).map((each) => ({ ...each, startedAt })) } as never,
      })),
    );
  }
  return buildState(
    {
      servers: {
        ...alikeServers(3, { b1: { freePercent }, b2: {} }),
        gluster1: { b1: { freePercent, sizeGiB: scene.firstGiB ?? 100 }, b2: {} },
      },
      volumes: { vol1 },
    },
    { now, policies: { vol1: policy }, change: (report) => changes.reduce((r, f) => f(r), report), rest },
  );
}

/** The state after some activations, in which no order is answered. */
function settle(scene: Scene, plans: State['plans'] = new Map(), from = morning) {
  let state = stateOf(scene, { plans });
  let now = from;
  for (const _ of [1, 2, 3, 4, 5]) {
    now += 60_000;
    const result = reconcile(
      stateOf({ ...scene, now }, { plans: state.plans, findings: state.findings ?? [] }),
      now,
    );
    const changed = result.plans.map((record) => [record.plan.id, record] as const);
    state = stateOf(
      { ...scene, now },
      { plans: new Map([...state.plans, ...changed]), findings: result.findings },
    );
  }
  const records = [...state.plans.values()];
  const running = records.filter(({ status }) => status === 'running').flatMap(({ plan }) => plan.steps);
  return { state, now, records, running, kinds: running.map(({ kind }) => kind) };
}

test('in mode auto, the check is suspended, the bricks are started and the volume grows', () => {
  const { state, running, kinds } = settle({ bricks: allFull, interval: '7' });
  expect(running).toContainEqual(expect.objectContaining({ option, value: '1000000007' }));
  expect(kinds).toEqual(expect.arrayContaining(['force-start', 'add-brick']));
  const down = state.findings?.filter(({ code }) => code === 'brick-down');
  expect(down?.map(({ sentence }) => sentence.includes('its disk was full'))).toEqual([true, true, true]);
});

test.each([
  [3_000, { status: 'waiting', message: 'waiting: glusterd on gluster3 started less than 30 seconds ago' }],
  [30_000, { status: 'ordered' }],
])('%i ms after a restart of glusterd, the suspension is %o', (glusterdAgeMs, progress) => {
  const { state, now, records } = settle({ bricks: allFull, glusterdAgeMs });
  const start = records.find(({ plan }) => plan.steps.some(({ kind }) => kind === 'force-start'));
  const { record } = advancePlan(state, viewCluster(state, now), start as PlanRecord, now);
  expect(record.steps[0]).toMatchObject(progress);
});

test.each([
  ['', '1000000000'],
  ['+30', '1000000000'],
  ['30', '1000000030'],
])('the interval %j is suspended as %s', (interval, value) => {
  expect(settle({ bricks: allFull, interval }).running).toContainEqual(
    expect.objectContaining({ option, value }),
  );
});

test.each([
  ['stopped by an operator', { isUp: false }],
  ['on a failing disk', { isUp: false, failedCheck: 'other' }],
])('no brick is started beside one that is %s', (_, gluster3) => {
  expect(settle({ bricks: { ...allFull, gluster3 } }).kinds).toEqual([]);
});

const marked = { ...noSpace, pendingHeals: 1 };

test.each([
  [
    'if all have stopped during the same write',
    { gluster1: marked, gluster2: marked, gluster3: marked },
    true,
  ],
  ['not if one has stopped earlier', { gluster1: noSpace, gluster2: marked, gluster3: marked }, false],
  [
    'not if the others have written on',
    { gluster1: marked, gluster2: { pendingHeals: 1 }, gluster3: { pendingHeals: 1 } },
    false,
  ],
])('dispersed bricks are started %s', (_, bricks, isStarted) => {
  const { state, kinds } = settle({ bricks, type: { kind: 'disperse', redundancy: 1 } });
  expect(['force-start', 'add-brick'].map((wanted) => kinds.some((kind) => kind === wanted))).toEqual([
    isStarted,
    isStarted,
  ]);
  const { plan } = previewRepair(
    stateOf({ bricks, type: { kind: 'disperse', redundancy: 1 } }),
    'brick-down',
    'gluster1:/bricks/b1/vol1',
  );
  const warning = 'a heal onto a full disk can damage fragments';
  expect(JSON.stringify(state.findings).includes(warning)).toBe(!isStarted);
  expect(plan?.risks.some(({ sentence }) => sentence.includes(warning))).toBe(!isStarted);
});

test('a dispersed brick that has filled long before its partners is not started', () => {
  const bricks = { gluster1: marked, gluster2: marked, gluster3: marked };
  expect(settle({ bricks, firstGiB: 50, type: { kind: 'disperse', redundancy: 1 } }).kinds).toEqual([]);
});

test('the start of a self-heal daemon names the risk for a full dispersed brick', () => {
  const bricks = { gluster1: noSpace, gluster2: { pendingHeals: 1, isHealDaemonDown: true } };
  const state = stateOf({ bricks, type: { kind: 'disperse', redundancy: 1 } });
  const { plan } = previewRepair(state, 'heal-daemon-down', 'vol1');
  expect(plan?.risks.map(({ code }) => code)).toEqual(['heal-fills-disk']);
});

test('the risk of a start does not replace that of a placement, and is named once', () => {
  const bricks = { gluster1: noSpace, gluster2: marked, gluster3: marked };
  const state = stateOf({ bricks, type: { kind: 'disperse', redundancy: 1 } });
  const plan = previewRepair(state, 'brick-down', 'gluster1:/bricks/b1/vol1').plan!;
  const risks = [{ code: 'heal-fills-disk', sentence: 'the holes may not fit' } as const, ...plan.risks];
  expect(currentRisks({ ...plan, risks }, viewCluster(state, morning), state)).toEqual(risks);
});

test.each([
  ['1000000000', undefined],
  ['+30', undefined],
  ['1000000030', '30'],
  ['30', '30'],
  ['1000000007', '7'],
  ['0', '0'],
])('an interval of %s is exported as %s', (interval, exported) => {
  const state = stateOf({ interval });
  expect(exportVolumes(state, viewCluster(state, morning)).volumes[0]?.options[option]).toBe(exported);
});

test('in mode plan, the approval of the expansion also starts the bricks', () => {
  const scene: Scene = { bricks: allFull, policy: { ...autoPolicy, mode: 'plan' } };
  const { state, now, records, kinds } = settle(scene);
  expect(kinds).toEqual([]);
  const { plan } = records.find(({ plan }) => plan.goal.kind === 'grow')!;
  expect(plan.reasons.join()).toContain('Mortar first starts what has stopped for lack of space');
  const change = approvePlan(state, { ...plan, who: 'operator' }, now);
  if (!change.ok) throw new Error(change.sentence);
  expect(settle(scene, new Map([[plan.id, change.record]]), now).kinds).toContain('force-start');
});

test.each<[string, Scene, string[]]>([
  ['with room', { freePercent: 50, interval: '1000000007' }, ['7']],
  ['to the default', { freePercent: 50, interval: '1000000000' }, ['+30']],
  ['not on full disks', { interval: '1000000007' }, []],
  [
    'not while a brick is down',
    { freePercent: 50, interval: '1000000007', bricks: { gluster1: { isUp: false } } },
    [],
  ],
  ['not if an operator has turned it off', { freePercent: 50, interval: '0' }, []],
])('the check is restored %s', (_, scene, values) => {
  const { running } = settle(scene);
  expect(
    running.flatMap((step) => (step.kind === 'set-option' && step.option === option ? step.value : [])),
  ).toEqual(values);
});

test('a start after a failed check is done only when the brick has survived the next check', () => {
  const scene = { freePercent: 50, bricks: { gluster1: { isUp: false, failedCheck: 'other' } } };
  const state = stateOf(scene);
  const approved = approveRepair(state, previewRepair(state, 'brick-down', 'gluster1:/bricks/b1/vol1'));
  const steps = approved.steps.map((step) => ({ ...step, status: 'done' as const, endedAt: morning }));
  const started: PlanRecord = { ...approved, steps };
  const statusAfter = (seconds: number) => {
    const now = morning + seconds * 1_000;
    const later = stateOf({ freePercent: 50, now }, { plans: new Map([[started.plan.id, started]]) });
    return (reconcile(later, now).plans[0] ?? started).status;
  };
  expect([60, 120].map(statusAfter)).toEqual(['running', 'done']);
});
