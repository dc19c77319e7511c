// An expansion steers new files past full subvolumes, and a fix-layout ends that when they have room again.
import { expect, test } from 'vitest';
import { decideGrowth } from '../../../../coordinator/core/decisions/decide-growth.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { DirectoryJob } from '../../../../shared/model/report/directory-job.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/decided-growth.ts';
import { fillingCluster, policies, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';
import { activate, createPool, finishRebalances } from '../../../support/plans/simulated-pool.ts';
import { gluster } from '../../../support/reports/section-changes.ts';
import { everywhere, runs } from '../hazards/case-parts.ts';

const current = (report: Report): Report => ({ ...report, doesChores: true });

function expansion({ freePercent = 15, options = {}, change = current }) {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'];
  const servers = alikeServers(2, { b1: { freePercent }, b2: {} });
  const state = buildState(
    { servers, volumes: { vol1: { kind: 'replicate', members: 2, bricks, options } } },
    { change },
  );
  return previewGrowthAt(state, 'vol1' as VolumeName, morning)!.plan!;
}

test('a full subvolume is spared after the fix-layout', () => {
  expect(expansion({}).steps.slice(-2)).toMatchObject([
    { kind: 'fix-layout' },
    { kind: 'steer-files', brickCount: 4, spared: [0] },
  ]);
});

test.each([
  ['a subvolume with room', { freePercent: 45 }],
  ['shards', { options: { 'features.shard': 'on', 'cluster.lookup-optimize': 'off' } }],
  ['released agents', { change: (report: Report) => report }],
  ['an untested version', { change: (report: Report) => everywhere(runs('12.0'))(current(report)) }],
])('nothing is steered with %s', (_, given) => {
  expect(expansion(given).steps.at(-1)?.kind).toBe('fix-layout');
});

test.each([
  [15, 60, false],
  [70, 60, false],
  [18, 15, false],
  [70, 15, true],
])('with %i and %i percent free, a fix-layout ends the steering: %s', (old, added, isEnded) => {
  const record = proposePlan(expansion({}));
  const steps = record.steps.map((step) => ({ ...step, status: 'done' as const }));
  const plans = new Map([
    [record.plan.id, { ...record, steps, status: 'done' as const, endedAt: morning - 1e8 }],
  ]);
  const state = buildState(uneven(old, added), { policies, rest: { plans } });
  const cluster = viewCluster(state, morning);
  const conclusion = JSON.stringify(decideGrowth(state, cluster, cluster.volumes[0]!));
  expect(conclusion.includes('there is room again in subvolume 1')).toBe(isEnded);
});

test.each(['done', 'failed'] as const)(
  'a lost job is started again, and the expansion ends when it is %s',
  (end) => {
    const pool = createPool(fillingCluster);
    const ordered = () => pool.orders.filter(({ step }) => step.kind === 'steer-files').length;
    function pass(status: DirectoryJob['status'] | null, until: () => boolean): void {
      const job = status && { task: 'steer' as const, status, percent: 40, message: 'its note' };
      const withJob = gluster(({ volumes }) => ({
        directoryJobs: job ? [{ ...job, volumeId: volumes[0]!.id }] : [],
      }));
      for (let turn = 0; turn < 40 && !until(); turn += 1) {
        pool.now += 60_000;
        activate(pool, { policies, change: (report) => onServer('gluster1', withJob)(current(report)) });
        finishRebalances(pool);
      }
    }
    pass(null, () => ordered() === 1);
    pass('running', () => false);
    expect([recordOf(pool).status, ordered()]).toEqual(['running', 1]);
    pass(null, () => ordered() === 2);
    pass(end, () => recordOf(pool).status !== 'running');
    expect([recordOf(pool).status, ordered()]).toEqual(['done', 2]);
    expect(recordOf(pool).steps.at(-1)?.message).toContain('its note');
  },
);
