// Restores the health check that a repair has suspended. This is a plan of its own, which needs no approval: the repair announced it.
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import { unaskedTable } from '../chores/unasked-table.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { isOptionDeclared } from '../cluster/declared-options.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { gatesOfOptions } from '../goals/set-options-goal.ts';
import { setsOption } from '../hazards/hazard.ts';
import { contextOf, policiesOf, type VolumeContext } from '../plans/policy-of.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { optionStep } from '../plans/risks/step-hazards.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { bricksAtBrim, formerInterval, healthCheckOption } from '../redundancy/health-check.ts';
import { checkPlan, startPlan } from './approve-plan.ts';

/** The plan that starts now to restore the health check of a volume in `cluster`; null if none is needed or possible. */
export function restoreHealthCheck(state: State, cluster: Cluster): PlanRecord | null {
  for (const volume of cluster.volumes) {
    const value = dueInterval(state, volume, cluster.now);
    const record = value === null ? null : planRestoring(contextOf(state, cluster, volume), value);
    if (record !== null) return record;
  }
  return null;
}

function dueInterval(state: State, whole: ClusterVolume, now: number): string | null {
  const value = formerInterval(whole.volume);
  if (value === null || bricksAtBrim(whole).length > 0) return null;
  if (isOptionDeclared(state, whole.volume.name, healthCheckOption)) return null;
  if (bricksOf(whole).some(({ isUp, filesystem }) => isUp !== true || filesystem === null)) return null;
  const isTried = (record: PlanRecord): boolean =>
    record.status !== 'done' &&
    isResting(record, now) &&
    record.plan.steps.some((step) => setsOption(step, { option: healthCheckOption, value }));
  return plansFor(state, whole.volume).some(isTried) ? null : value;
}

function isResting({ plan, endedAt }: PlanRecord, now: number): boolean {
  const agoMs = now - (endedAt ?? 0);
  return (
    plan.goal.kind === 'set-options' && agoMs >= 0 && agoMs < unaskedTable['restore-option'].rests.failed
  );
}

function planRestoring(context: VolumeContext, value: string): PlanRecord | null {
  const { state, cluster, volume } = context;
  const { name, id } = volume.volume;
  const server = serverFor(volume);
  if (server === undefined || gatesOfOptions(context).length > 0) return null;
  const goal = { kind: 'set-options', volume: name, volumeId: id } as const;
  const plan = writePlan(
    state,
    cluster,
    goal,
    [optionStep(volume.volume, server, healthCheckOption, value)],
    {
      reasons: [`the disks of ${name} have room for the health check of GlusterFS again`],
      before: spaceNow(volume),
    },
  );
  if (checkPlan(plan, cluster, policiesOf(state)).length > 0) return null;
  return startPlan(proposePlan(plan), 'policy', cluster.now);
}
