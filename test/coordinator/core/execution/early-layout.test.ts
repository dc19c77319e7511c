// The add-brick of an expansion fixes the layout where that was tried. Otherwise, and after a fault, GlusterFS does.
import { expect, test } from 'vitest';
import { fixingLayout } from '../../../../coordinator/core/execution/early-layout.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { autoPolicy, type StateSpec } from '../../../support/clusters/cluster-builder.ts';
import { addBrick, fixLayout, policies, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { activate, answer, apply, stateOf } from '../../../support/plans/simulated-pool.ts';
import { bricks, gluster } from '../../../support/reports/section-changes.ts';

type Change = Parameters<typeof gluster>[0];

const reporting = (change: Change): StateSpec => ({
  policies,
  change: (report: Report) => ({
    ...report,
    sections: { ...report.sections, ...gluster(change)(report.sections) },
  }),
});
const withVolume = (change: object, { version = '10.3' } = {}): StateSpec =>
  reporting(({ volumes }) => ({
    version,
    volumes: volumes.map((volume) => ({ ...volume, kind: 'distribute', replicaCount: 1, ...change })),
  }));
const off = { 'cluster.lookup-optimize': 'off' };
const window = { days: ['sun'], from: '02:00', to: '03:00' };

test.each([
  ['a distributed volume on GlusterFS 10', withVolume({}), true],
  ['replica 2', withVolume({ kind: 'replicate', replicaCount: 2 }), undefined],
  ['GlusterFS 9', withVolume({}, { version: '9.2' }), undefined],
  ['shards', withVolume({ options: { ...off, 'features.shard': 'on' } }), undefined],
  ['cluster.lookup-optimize that stays on', withVolume({ options: {} }), undefined],
  ['a closed window', { ...withVolume({}), policies: { vol1: { ...autoPolicy, window } } }, undefined],
] as [string, StateSpec, true | undefined][])('with %s, fixesLayout is right', (_, spec, expected) => {
  const { pool, order } = poolAt(addBrick);
  const state = stateOf(pool, spec);
  const step = order.step as StepOf<'add-brick'>;
  expect(fixingLayout(step, recordOf(pool).plan, state, viewCluster(state, pool.now)).fixesLayout).toBe(
    expected,
  );
});

function afterJob(job: Partial<DirectoryJob>) {
  const { pool, order } = poolAt(addBrick);
  apply(pool, order);
  answer(pool, 'done');
  const directoryJobs = (volumes: readonly { id: DirectoryJob['volumeId'] }[]): DirectoryJob[] =>
    volumes.map(({ id }) => ({
      volumeId: id,
      task: 'restore',
      status: 'done',
      percent: 100,
      message: 'ended',
      ...job,
    }));
  activate(
    pool,
    reporting(({ volumes }) => ({ directoryJobs: directoryJobs(volumes) })),
  );
  return { record: recordOf(pool), isOrdered: pool.orders.some(({ step }) => step.kind === 'fix-layout') };
}

test('the fix-layout is done without an order if the server reports the new layout', () => {
  const { record, isOrdered } = afterJob({ layoutBricks: 4 });
  expect([record.steps[fixLayout]?.status, isOrdered]).toEqual(['done', false]);
  expect(record.steps[fixLayout]?.message).toBe('gluster1 has fixed the layout while it added the bricks');
});

test.each([{}, { layoutBricks: 2 }, { layoutBricks: 4, status: 'failed' }] as const)(
  'it is ordered after the job %j',
  (job) => {
    expect(afterJob(job)).toMatchObject({ record: { status: 'running' }, isOrdered: true });
  },
);

test('the progress has the time that is left', () => {
  const { record, isOrdered } = afterJob({
    layoutBricks: 4,
    status: 'running',
    percent: 30,
    leftMs: 7_530_000,
  });
  expect(isOrdered).toBe(false);
  expect(record.steps[addBrick]?.message).toMatch(/, and fixing their layout: 30% done, about 2h 5m left$/);
});

test('an order notes the number of directories, for later estimates', () => {
  const { pool, order } = poolAt(addBrick - 1);
  apply(pool, order);
  answer(pool, 'done');
  const change = (report: Report): Report => ({
    ...report,
    sections: { ...report.sections, ...bricks({ directories: 5_000 })(report.sections) },
  });
  activate(pool, { policies, change });
  expect(recordOf(pool).steps[addBrick]?.directories).toBe(5_000);
});
