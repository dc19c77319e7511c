// Restores cluster.min-free-disk after a plan that has failed to do so, for example because a server was offline for too long. This is a
// plan of its own, which needs no approval: the approved plan contained the step.
import { dayMs } from '../../../shared/lib/time.ts';
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { gatesOfOptions } from '../goals/set-options-goal.ts';
import { isLimitLow, lastLimitChange, restoresLimit, stepToRestoreLimit } from '../plans/free-disk-limit.ts';
import { contextOf, policiesOf, type VolumeContext } from '../plans/policy-of.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { checkPlan, startPlan } from './approve-plan.ts';

/** The plan that starts now to restore the limit of a volume in `cluster`; null if none is needed or possible. */
export function restoreLimit(state: State, cluster: Cluster): PlanRecord | null {
  for (const volume of cluster.volumes) {
    const culprit = isLimitLow(volume.volume) ? findCulprit(state, volume.volume, cluster.now) : null;
    const record = culprit && planRestoring(contextOf(state, cluster, volume), culprit);
    if (record !== null) return record;
  }
  return null;
}

/** The plan that has left the limit low; null if an operator has set it, or if restoring it has failed within the last day. */
function findCulprit(state: State, volume: Volume, now: number): PlanRecord | null {
  const last = plansFor(state, volume)
    .filter((record) => lastChangeIn(record, volume) !== null)
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .at(-1);
  if (last?.status !== 'failed' || lastChangeIn(last, volume) === 'restored') return null;
  const agoMs = now - (last.endedAt ?? 0);
  const isResting = last.plan.goal.kind === 'set-options' && agoMs >= 0 && agoMs < dayMs;
  return isResting ? null : last;
}

/** What the plan last did, or tried, with the limit of the volume; null if nothing, or if it was not to be restored. */
function lastChangeIn(record: PlanRecord, { id }: Volume): 'restored' | 'lowered' | null {
  const steps = stepsOf(record);
  const isTemporary = steps.some((step) => restoresLimit(step) && 'volumeId' in step && step.volumeId === id);
  return isTemporary ? lastLimitChange(steps, record.steps, id) : null;
}

function planRestoring(context: VolumeContext, culprit: PlanRecord): PlanRecord | null {
  const { state, cluster, volume } = context;
  const { name, id } = volume.volume;
  const server = serverFor(volume);
  if (server === undefined || gatesOfOptions(context).length > 0) return null;
  const goal = { kind: 'set-options', volume: name, volumeId: id } as const;
  const plan = writePlan(state, cluster, goal, [stepToRestoreLimit(volume.volume, server)], {
    reasons: [`${culprit.plan.id} could not restore cluster.min-free-disk of ${name}`],
    before: spaceNow(volume),
  });
  if (checkPlan(plan, cluster, policiesOf(state)).length > 0) return null;
  return startPlan(proposePlan(plan), culprit.approvedBy ?? 'policy', cluster.now);
}
