// The add-brick of an expansion fixes the layout itself. Outside the window, and after a fault, GlusterFS does.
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
const withVolume = (change: object): StateSpec =>
  reporting(({ volumes }) => ({
    volumes: volumes.map((volume) => ({ ...volume, kind: 'distribute', replicaCount: 1, ...change })),
  }));
const off = { 'cluster.lookup-optimize': 'off' };
const window = { days: ['sun'], from: '02:00', to: '03:00' };

test.each([
  ['a distributed volume', withVolume({}), true],
  ['replica 2', withVolume({ kind: 'replicate', replicaCount: 2 }), true],
  ['shards', withVolume({ options: { ...off, 'features.shard': 'on' } }), true],
  ['cluster.lookup-optimize that stays on', withVolume({ options: {} }), undefined],
  ['cluster.nufa', withVolume({ options: { ...off, 'cluster.nufa': 'on' } }), undefined],
  ['a closed window', { ...withVolume({}), policies: { vol1: { ...autoPolicy, window } } }, undefined],
] as [string, StateSpec, true | undefined][])('with %s, fixesLayout is right', (_, spec, expected) => {
  const { pool } = poolAt(addBrick);
  const state = stateOf(pool, spec);
  const step = recordOf(pool).plan.steps[addBrick] as StepOf<'add-brick'>;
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
      status: 'done',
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
  expect(record.steps[fixLayout]?.message).toBe('not needed: gluster1 has fixed the layout');
});

test.each([{}, { layoutBricks: 2 }, { status: 'failed' }] as const)(
  'it is ordered after the job %j',
  (job) => {
    expect(afterJob(job)).toMatchObject({ record: { status: 'running' }, isOrdered: true });
  },
);

test('it waits while the server fixes the layout', () => {
  const { record, isOrdered } = afterJob({
    status: 'running',
    message: 'fixing the layout of vol1: 30% done',
  });
  expect(isOrdered).toBe(false);
  expect(record.steps[addBrick]?.message).toBe('gluster1 is fixing the layout of vol1: 30% done');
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
