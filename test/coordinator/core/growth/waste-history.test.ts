// Growth that is waste causes no expansion through the forecast, neither before nor after its repair.
import { expect, test } from 'vitest';
import type { SubvolumeKey } from '../../../../coordinator/core/cluster/subvolume-key.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { volumeIdOf } from '../../../support/clusters/build-gluster.ts';
import { GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { historyOf } from '../../../support/clusters/history-of.ts';
import { cluster, decideIn } from '../../../support/plans/decided-growth.ts';
import { previewRepair } from '../../../support/plans/repairs.ts';
import { counted, stateOf } from '../../../support/reports/waste-counts.ts';

/** Ten days of a subvolume with 100 GiB. `usedAt` gives the GiB for a number of hours ago. */
function historiesOf(usedAt: (hours: number) => number) {
  const samples = Array.from({ length: 240 }, (_, at) => ({
    at: morning - (239 - at) * hourMs,
    usedBytes: Math.round(Math.max(1, usedAt(239 - at)) * GiB),
    sizeBytes: 100 * GiB,
  }));
  return new Map([[`${volumeIdOf('vol1')} gluster1:/bricks/b1/vol1-1` as SubvolumeKey, historyOf(samples)]]);
}

test.each([
  { used: 70, waste: 68, perDay: 14, files: 1, kind: 'waiting' },
  { used: 85, waste: 83, perDay: 35, files: 1, kind: 'waiting' },
  { used: 75, waste: 35, perDay: 14, files: 40, kind: 'waiting' },
  { used: 70, waste: 3, perDay: 14, files: 1, kind: 'growing' },
  { used: 85, waste: 10, perDay: 14, files: 1, kind: 'growing' },
])('$used GiB with $waste of waste and $perDay a day: $kind', ({ used, waste, perDay, files, kind }) => {
  const histories = historiesOf((hours) => Math.max(files, used - (perDay * hours) / 24));
  const decide = (amount: number) =>
    decideIn(stateOf(cluster(100 - used), { waste: counted(amount) }, { histories })).decision;
  expect(decide(0).kind).toBe('growing');
  expect(decide(waste).kind).toBe(kind);
  expect(decide(waste).sentence.includes('repair space-wasted')).toBe(kind === 'waiting');
});

test.each([1, 3, 12])('the trend of waste that was freed %d hours ago causes no expansion', (ago) => {
  const { plan } = previewRepair(stateOf(cluster(30), { waste: counted(68) }), 'space-wasted', 'vol1');
  const proposed = proposePlan(plan!);
  const endedAt = morning - ago * hourMs + 60_000;
  const steps = proposed.steps.map((step) => ({ ...step, status: 'done' as const, endedAt }));
  const plans = new Map([[plan!.id, { ...proposed, steps, status: 'done', endedAt } as PlanRecord]]);
  const histories = historiesOf((hours) => (hours < ago ? 2 : 70 - (14 * (hours - ago)) / 24));
  const kindWith = (rest = {}) => decideIn(stateOf(cluster(98), {}, { histories, ...rest })).decision.kind;
  expect([kindWith(), kindWith({ plans })]).toEqual(['growing', 'nothing-to-do']);
});
