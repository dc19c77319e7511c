// The time that the directories of a volume take in an expansion, and where it counts.
import { expect, test } from 'vitest';
import { leadTimeOf } from '../../../../coordinator/core/growth/fill-rate.ts';
import { previewGrowth } from '../../../../coordinator/core/growth/preview-growth.ts';
import { directoryTimeOf } from '../../../../coordinator/core/plans/directory-time.ts';
import { contextOf } from '../../../../coordinator/core/plans/policy-of.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { present } from '../../../../shared/lib/assert.ts';
import { hourMs, minuteMs } from '../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { alikeServers } from '../../../support/clusters/cluster-builder.ts';
import { addBrick, fixLayout, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { createPool, stateOf } from '../../../support/plans/simulated-pool.ts';
import { bricks } from '../../../support/reports/section-changes.ts';

function volumeWith(directories: number | null, { earlier = [] as PlanRecord[] } = {}) {
  const pool = createPool({
    servers: alikeServers(1, { b1: { freePercent: 12 }, b2: {} }),
    volumes: { vol1: { kind: 'distribute', bricks: ['gluster1:b1/vol1-1'] } },
  });
  const state = stateOf(pool, {
    rest: { plans: new Map(earlier.map((record) => [record.plan.id, record])) },
    change: (report) => ({
      ...report,
      sections: {
        ...report.sections,
        ...bricks(directories === null ? {} : { directories })(report.sections),
      },
    }),
  });
  const cluster = viewCluster(state, pool.now);
  return contextOf(state, cluster, present(cluster.volumes[0], 'a volume'));
}

test('few or uncounted directories take no time worth telling', () => {
  expect([directoryTimeOf(volumeWith(null)), directoryTimeOf(volumeWith(1_000))]).toEqual([null, null]);
  expect(leadTimeOf(volumeWith(null))).toBe(72 * hourMs);
});

test('a million are part of the preview and of the lead time', () => {
  const context = volumeWith(1_003_520);
  const preview = previewGrowth(context.state, context.cluster, context.volume.volume.name);
  expect(preview?.plan?.reasons).toContain(
    'about 1,000,000 directories must be prepared for the new bricks, which takes about 1h 7m at a typical speed',
  );
  expect(leadTimeOf(context)).toBe(73 * hourMs + 7 * minuteMs);
});

test('the speed of the last expansion counts, without its wait for the window', () => {
  const record = recordOf(poolAt(addBrick).pool);
  const times = {
    [addBrick]: { directories: 10_000, firstOrderedAt: 0, endedAt: minuteMs },
    [fixLayout]: { firstOrderedAt: hourMs, endedAt: hourMs + 2 * minuteMs },
  };
  const steps = record.steps.map((progress, index) => ({
    ...progress,
    ...times[index as keyof typeof times],
  }));
  const earlier = [{ ...record, status: 'done' as const, endedAt: 2 * hourMs, steps }];
  expect(directoryTimeOf(volumeWith(100_000, { earlier }))).toMatchObject({
    durationMs: 30 * minuteMs,
    isMeasured: true,
  });
});
