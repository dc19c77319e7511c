// A full subvolume beside an empty one is only a notice if new files can reach the empty one.
import { expect, test } from 'vitest';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { PlanId, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRecord } from '../../../../shared/model/plan/plan.ts';
import type { StepKind } from '../../../../shared/model/plan/step.ts';
import { alikeServers, buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { uneven } from '../../../support/plans/decided-growth.ts';
import { previewGrowthAt } from '../../../support/plans/preview-growth-at.ts';
import { found } from '../health/finding-cases.ts';

const before = buildState({
  servers: alikeServers(2, { b1: { freePercent: 9 }, b2: {} }),
  volumes: { vol1: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'] } },
});
const expansion = proposePlan(previewGrowthAt(before, 'vol1' as VolumeName, morning)!.plan!);

/** The expansion with the number `index`, which has ended after its step of the kind `last`. */
function endedAfter(last: StepKind, index: number): [PlanId, PlanRecord] {
  const plan = { ...expansion.plan, id: `grow-${index}` as PlanId };
  const count = plan.steps.findIndex(({ kind }) => kind === last) + 1;
  const steps = expansion.steps.map((step, at) => (at < count ? { ...step, status: 'done' as const } : step));
  const status = count === steps.length ? 'done' : 'cancelled';
  return [plan.id, { ...expansion, plan, steps, status, endedAt: morning - 1000 + index }];
}

test.each<[StepKind[], string]>([
  [['add-brick'], 'volume-low-on-space'],
  [['fix-layout', 'add-brick'], 'volume-low-on-space'],
  [['add-brick', 'fix-layout'], 'subvolume-filled'],
  [['fix-layout', 'make-brick-directory'], 'subvolume-filled'],
])('after plans that ended with %j, the finding is %s', (ends, code) => {
  const state = buildState(uneven(9, 90), { rest: { plans: new Map(ends.map(endedAfter)) } });
  expect(found(state).map(([each]) => each)).toContain(code);
});
