// How far long work is: what the reports show of it, its rate since it was ordered, and what is not known stays unknown.
import { expect, test } from 'vitest';
import { progressOf } from '../../../../coordinator/core/execution/job-progress.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanRecord, StepProgress } from '../../../../shared/model/plan/plan.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { BrickMove } from '../../../../shared/model/report/moves.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { brick, bricksOn, planFor, third, withDeadDisk } from '../../../support/plans/replacement-cases.ts';

const record = proposePlan(planFor(withDeadDisk, third));
const of = {
  server: 'gluster1',
  volume: 'vol1',
  volumeId: viewCluster(buildState(withDeadDisk), morning).volumes[0]!.volume.id,
};

/** A plan of one step that was ordered 100 s ago. */
function under(step: object, more: Partial<StepProgress> = {}): PlanRecord {
  const progress: StepProgress = {
    ...record.steps[0]!,
    status: 'ordered',
    orderedAt: morning - 50_000,
    firstOrderedAt: morning - 100_000,
    ...more,
  };
  return {
    ...record,
    status: 'running',
    plan: { ...record.plan, steps: [{ ...of, ...step } as Step] },
    steps: [progress],
  };
}
function progress(step: object, cluster: ClusterSpec, spec: StateSpec = {}) {
  return progressOf(under(step), viewCluster(buildState(cluster, spec), morning));
}

const moving: ClusterSpec = {
  servers: alikeServers(2, { b1: { freePercent: 70 } }),
  volumes: {
    vol1: {
      kind: 'distribute',
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'],
      rebalance: { taskId: 't', status: 'started', files: 3, bytes: 5 * GiB },
    },
  },
};

/** gluster1 has moved 6 files with 10 GiB for the step at `index`. */
function withMove(index: number, message = '') {
  const { server, ...volume } = of;
  const move = { ...volume, id: `${record.plan.id}.${index}`, path: '/bricks/b1/vol1-1', status: 'running' };
  const moves = [{ ...move, files: 6, bytes: 10 * GiB, failures: 0, message } as BrickMove];
  return viewCluster(buildState({ ...moving, moves: { [server]: { moves } } }), morning);
}

test('a rebalance has moved what its agent reports', () => {
  expect(progressOf(under({ kind: 'rebalance' }), withMove(0))).toMatchObject({ files: 6, bytes: 10 * GiB });
});

test('the move that empties a subvolume is as far as what is left there says', () => {
  const job = progressOf(
    under({ kind: 'rebalance', path: '/bricks/b1/vol1-1', isEmptying: true }),
    withMove(0),
  );
  expect(job).toMatchObject({
    share: 0.25,
    isEstimated: false,
    timeLeftMs: 300_000,
    startedAt: morning - 100_000,
  });
  expect(job?.bytesPerSecond).toBe(Math.round((10 * GiB) / 100));
});

test('the counters of another move or of a task are no progress', () => {
  expect(progressOf(under({ kind: 'rebalance' }), withMove(1))).toMatchObject({ files: 0, bytes: 0 });
});

test('the counters of the previous task are no progress', () => {
  const job = progressOf(
    under({ kind: 'fix-layout' }, { taskIdBefore: 't' }),
    viewCluster(buildState(moving), morning),
  );
  expect(job).toMatchObject({ files: 0, bytes: 0 });
});

test('the share of a later step of a rebalance is that of what the earlier ones have left', () => {
  const { plan, steps, ...rest } = under({ kind: 'rebalance' });
  const [step, progress] = [plan.steps[0]!, steps[0]!];
  const balance = { subvolumes: [], movingBytes: 50 * GiB, expectedMs: null };
  const second: PlanRecord = {
    ...rest,
    plan: { ...plan, balance, steps: [step, { ...step }] },
    steps: [{ ...progress, status: 'done', movedBytes: 30 * GiB }, progress],
  };
  expect(progressOf(second, withMove(1))).toMatchObject({ stepIndex: 1, share: 0.5, timeLeftMs: 100_000 });
});

test('the share of a rebalance is estimated from what it is expected to move', () => {
  const rebalance = under({ kind: 'rebalance' });
  const cluster = withMove(0);
  const space = (sizeGiB: number, freeGiB: number) => ({
    ...{ subvolumes: 1, bricks: 1, sizeBytes: sizeGiB * GiB, freeBytes: freeGiB * GiB },
  });
  const of = (plan: Partial<PlanRecord['plan']>) =>
    progressOf({ ...rebalance, plan: { ...rebalance.plan, ...plan } }, cluster);
  // Of 80 GiB, half belong on the new bricks; 10 are there.
  expect(of({ before: space(100, 20), after: space(200, 120) })).toMatchObject({
    ...{ files: 6, share: 0.25, timeLeftMs: 300_000, isEstimated: true },
  });
  const growing = {
    ...rebalance,
    plan: { ...rebalance.plan, before: space(100, 20), after: space(200, 120) },
  };
  expect(progressOf(growing, withMove(0, 'waiting for 1 open file'))).toMatchObject({
    ...{ share: 0.25, timeLeftMs: null, bytesPerSecond: null },
  });
  // More was moved than expected, or nothing is known.
  for (const size of [110, 100])
    expect(of({ before: space(100, 20), after: space(size, 20) })).toMatchObject({
      ...{ share: null, timeLeftMs: null, isEstimated: false },
    });
});

test.each([
  { held: [10, 40], pending: 0, share: 0.2, timeLeftMs: 400_000 },
  { held: [50, 200, 800], pending: 6_400, share: 0.5, timeLeftMs: 100_000 },
  { held: [10, 40], pending: 6_400, share: 0, timeLeftMs: null },
])('a heal with $held files, of which $pending are still empty, is at $share', ({ held, ...expected }) => {
  const change = (report: Parameters<NonNullable<StateSpec['change']>>[0]) => {
    const own = bricksOn('gluster1', { held, pendingHeals: 0 }).change?.(report) ?? report;
    return (
      bricksOn('gluster2', { held: [50, 200, 800], pendingHeals: expected.pending }).change?.(own) ?? own
    );
  };
  const two: ClusterSpec = {
    ...moving,
    volumes: {
      vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] },
    },
  };
  const job = progress({ kind: 'heal', brick: brick('gluster1') }, two, { change });
  expect(job).toMatchObject({ ...expected, bytesPerSecond: null });
});

test('nothing is told of what is over in a moment, or not under way', () => {
  expect(progress({ kind: 'check-emptied', path: '/x' }, moving)).toBe(null);
  expect(progressOf(record, viewCluster(buildState(withDeadDisk), morning))).toBe(null);
});
