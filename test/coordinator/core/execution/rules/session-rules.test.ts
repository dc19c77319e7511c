// Geo-replication and the plans of its volume: when a session is complete, what waits until it is stopped, and what does not need it.
import { describe, expect, test } from 'vitest';
import { sessionsOf } from '../../../../../coordinator/core/cluster/volume-sessions.ts';
import { isChangingPool } from '../../../../../coordinator/core/execution/concurrent-plans.ts';
import { stepRules } from '../../../../../coordinator/core/execution/step-rules.ts';
import { previewRequest } from '../../../../../coordinator/core/goals/goal-rules.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { type BrickReplica, parseTarget } from '../../../../../shared/model/report/replication.ts';
import { uuidOf } from '../../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../../support/clusters/cluster-builder.ts';
import { policies, recordOf } from '../../../../support/plans/plan-in-flight.ts';
import { ordered, removalApproved, run, wide } from '../../../../support/plans/removal-in-flight.ts';
import { quiet } from '../../../../support/plans/replacement-cases.ts';
import {
  activate,
  createPool,
  finishRebalances,
  runToEnd,
  stateOf,
} from '../../../../support/plans/simulated-pool.ts';
import { target, withWorkers } from '../../../../support/reports/geo-replicated.ts';

type Workers = Readonly<Record<string, Partial<BrickReplica> | null>>;

/** Two subvolumes of one brick each. */
const cluster: ClusterSpec = {
  servers: alikeServers(2, { b1: {} }),
  volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1'] } },
};

function viewWith(workers: Workers) {
  const change = withWorkers((server) => workers[server] ?? null);
  const view = viewCluster(buildState(cluster, { change }), morning);
  const [volume] = view.volumes;
  if (volume === undefined) throw new Error('no volume');
  const step = {
    server: 'gluster1',
    volume: 'vol1',
    volumeId: volume.volume.id,
    target: parseTarget(target),
  };
  return { view, volume, step: step as never };
}

describe('a session', () => {
  const observe = (kind: 'create-session' | 'start-session', workers: Workers) => {
    const { view, step } = viewWith(workers);
    return stepRules[kind].observe(step, view, recordOf(removalApproved()).steps[0] as never);
  };

  test('is not started while a worker is stopped, even if another one is faulty', () => {
    const workers: Workers = { gluster1: { state: 'faulty' }, gluster2: { state: 'stopped' } };
    expect(observe('create-session', workers).kind).toBe('shown');
    expect(observe('start-session', workers).kind).toBe('absent');
  });

  test('is unknown until every server has reported its worker, and names those that have not', () => {
    expect(observe('create-session', { gluster1: { state: 'faulty' } })).toEqual({
      kind: 'unknown',
      sentence: 'no recent data about the session from gluster2',
    });
  });
});

describe('the comparison of a volume', () => {
  const check = { at: morning, files: 16, differing: [], problem: null };
  const checkWith = (workers: Workers) => sessionsOf(viewWith(workers).volume)[0]?.check;

  test('is there when all subvolumes were compared', () => {
    expect(checkWith({ gluster1: { check }, gluster2: {} })).toBe(null);
    expect(checkWith({ gluster1: { check }, gluster2: { check } })).toMatchObject({ files: 32 });
  });

  test('shows a difference at once', () => {
    const differing = ['a'];
    expect(checkWith({ gluster1: { check: { ...check, differing } }, gluster2: {} })).toMatchObject({
      differing,
    });
  });
});

describe('bricks are removed', () => {
  const command = `gluster volume geo-replication vol1 ${target}`;
  const stop = `the geo-replication must be stopped for this step, and started again after the plan. Run: ${command} stop`;

  test.each<[string, Workers, string | null]>([
    ['while all is copied', { gluster1: {}, gluster2: {} }, stop],
    ['with constant writes', { gluster1: { behindSince: morning - 20_000 }, gluster2: {} }, stop],
    [
      'with a long delay',
      { gluster1: { behindSince: morning - 3_600_000 }, gluster2: {} },
      `changes of vol1 since 2026-11-21 09:00:00Z are not copied to ${target} yet`,
    ],
    [
      'during the first copy',
      { gluster1: { syncedAt: null }, gluster2: {} },
      `the first copy of vol1 to ${target} is not finished`,
    ],
    ['while one worker is stopped', { gluster1: {}, gluster2: { state: 'stopped' } }, stop],
    [
      'while the session lacks a server',
      { gluster1: { state: 'stopped' }, gluster2: { state: 'missing' } },
      `the geo-replication to ${target} lacks gluster2. Run on a server that can log in to the other cluster: ${command} create push-pem force && ${command} start force`,
    ],
    [
      'when all workers are stopped',
      { gluster1: { state: 'stopped' }, gluster2: { state: 'stopped' } },
      null,
    ],
  ])('%s only after: %s', (_, workers, expected) => {
    const { view, step } = viewWith(workers);
    expect(stepRules['remove-brick-commit'].awaitsOperator?.(step, view, {})).toBe(expected);
  });
});

test('a brick is replaced when the session is stopped, without waiting for the last changes', () => {
  const { view, step } = viewWith({ gluster1: { behindSince: morning - 3_600_000 }, gluster2: {} });
  expect(stepRules['replace-brick'].awaitsOperator?.(step, view, {})).toMatch(/ Run: .* stop$/);
});

test('the preview of a removal names the later stop', () => {
  const state = buildState(wide, { ...quiet, change: withWorkers(() => ({})) });
  const request = { kind: 'shrink', volume: 'vol1' as VolumeName, subvolume: null } as const;
  expect(JSON.stringify(previewRequest(state, request, morning))).toContain(
    `only while the geo-replication to ${target} is stopped: the plan waits until you stop it`,
  );
});

test('a removal waits for days until the session is stopped, and holds back no other volume', () => {
  const pool = removalApproved();
  const running = { ...quiet, change: withWorkers(() => ({ behindSince: pool.now - 10_000 })) };
  run(pool, 2, 1000, running);
  finishRebalances(pool);
  const record = run(pool, 100, 3_600_000, running);
  expect(record.status).toBe('running');
  expect(record.steps.at(-3)?.message).toMatch(/^waiting: the geo-replication must be stopped/);
  const state = stateOf(pool, running);
  expect(isChangingPool(state, viewCluster(state, pool.now), record)).toBe(false);

  expect(run(pool, 7, 1000, { ...quiet, change: withWorkers(() => ({ state: 'stopped' })) }).status).toBe(
    'done',
  );
  expect(ordered(pool).slice(-3)).toEqual(['remove-brick-commit', 'check-emptied', 'check-emptied']);
});

test('an expansion is complete even if the other cluster refuses its new servers', () => {
  const [full, free] = [{ b1: { freePercent: 5 } }, { b1: { freePercent: 90 } }];
  const pool = createPool({
    servers: { gluster1: full, gluster2: full, gluster3: free, gluster4: free },
    volumes: { vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1', 'gluster2:b1/vol1'] } },
  });
  pool.interfere = ({ step }: { step: Step }) => (step.kind === 'create-session' ? 'failed' : undefined);
  const change = withWorkers((server) => {
    const isOld = server === 'gluster1' || server === 'gluster2';
    return { creator: uuidOf(pool.cluster, 'gluster1'), state: isOld ? 'active' : 'missing' };
  });
  const { status, message, steps } = runToEnd(pool, { policies, change });
  expect({ status, message }).toEqual({ status: 'done', message: "Gluster's words for failed" });
  expect(steps.map((step) => step.status).slice(-3)).toEqual(['done', 'failed', 'waiting']);
});

test('a removal is stuck only when its session needs an operator', () => {
  const pool = removalApproved();
  run(pool, 2);
  finishRebalances(pool);
  const stuckWith = (worker: Partial<BrickReplica>) => {
    const spec = { ...quiet, change: withWorkers(() => worker) };
    run(pool, 6, 1000, spec);
    return activate(pool, spec).findings.find(({ code }) => code === 'plan-stuck')?.sentence;
  };
  expect(stuckWith({ syncedAt: null })).toBeUndefined();
  expect(stuckWith({})).toMatch(/is stuck: the geo-replication must be stopped/);
});
