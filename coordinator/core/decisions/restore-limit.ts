// Restores cluster.min-free-disk and the changelog after a plan that has failed to do so, for example because a server was offline for too
// long, and the health check that a repair has suspended. This is a plan of its own, which needs no approval: the earlier plan announced it.

import { isUnderWay, type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import { changelogOption } from '../../../shared/model/volume/changelog.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { unaskedTable } from '../chores/unasked-table.ts';
import { bricksOf, type Cluster, type ClusterVolume } from '../cluster/cluster.ts';
import { isOptionDeclared } from '../cluster/declared-options.ts';
import { plansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { mustStopChangelog } from '../execution/census-work.ts';
import { gatesOfOptions } from '../goals/set-options-goal.ts';
import { setsOption } from '../hazards/hazard.ts';
import { loweredLimit } from '../hazards/moves-limited.ts';
import { isLimitLow, lastLimitChange, restoresLimit } from '../plans/free-disk-limit.ts';
import { contextOf, policiesOf, type VolumeContext } from '../plans/policy-of.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { optionStep } from '../plans/risks/step-hazards.ts';
import { openCensusOf } from '../plans/verified-moves.ts';
import { serverFor, spaceNow, writePlan } from '../plans/write-plan.ts';
import { bricksAtBrim, formerInterval, healthCheckOption } from '../redundancy/health-check.ts';
import { checkPlan, startPlan } from './approve-plan.ts';

interface Leftover {
  readonly option: string;
  readonly value: string;
  /** Unknown after a restore of the coordinator. */
  readonly culprit: PlanRecord | undefined;
  /** If no plan has failed to restore it. */
  readonly reason?: string;
}

/** The plan that starts now to restore an option of a volume in `cluster`; null if none is needed or possible. */
export function restoreLimit(state: State, cluster: Cluster): PlanRecord | null {
  for (const volume of cluster.volumes) {
    const left =
      leftLimit(state, volume.volume, cluster.now) ??
      leftChangelog(state, volume, cluster.now) ??
      leftHealthCheck(state, volume, cluster.now);
    const record = left && planRestoring(contextOf(state, cluster, volume), left);
    if (record !== null) return record;
  }
  return null;
}

function leftChangelog(state: State, whole: ClusterVolume, now: number): Leftover | null {
  const { volume } = whole;
  if (!mustStopChangelog(whole) || isOptionDeclared(state, volume.name, changelogOption)) return null;
  const off = { option: changelogOption, value: 'off' };
  const records = plansFor(state, volume);
  const hasFailed = ({ status, plan }: PlanRecord): boolean =>
    status !== 'done' && plan.steps.some((step) => setsOption(step, off));
  if (records.some((record) => isUnderWay(record.status) || (hasFailed(record) && isResting(record, now))))
    return null;
  return { ...off, culprit: records.findLast((record) => openCensusOf(record, volume.id) !== null) };
}

function leftHealthCheck(state: State, whole: ClusterVolume, now: number): Leftover | null {
  const value = formerInterval(whole.volume);
  if (value === null || bricksAtBrim(whole).length > 0) return null;
  if (isOptionDeclared(state, whole.volume.name, healthCheckOption)) return null;
  if (bricksOf(whole).some(({ isUp, filesystem }) => isUp !== true || filesystem === null)) return null;
  const restored = { option: healthCheckOption, value };
  const isTried = (record: PlanRecord): boolean =>
    record.status !== 'done' &&
    isResting(record, now) &&
    record.plan.steps.some((step) => setsOption(step, restored));
  if (plansFor(state, whole.volume).some(isTried)) return null;
  const reason = `the disks of ${whole.volume.name} have room for the health check of GlusterFS again`;
  return { ...restored, culprit: undefined, reason };
}

function isResting({ plan, endedAt }: PlanRecord, now: number): boolean {
  const agoMs = now - (endedAt ?? 0);
  return (
    plan.goal.kind === 'set-options' && agoMs >= 0 && agoMs < unaskedTable['restore-option'].rests.failed
  );
}

/** Null if an operator has set the limit, or if restoring it has failed within the last day. */
function leftLimit(state: State, volume: Volume, now: number): Leftover | null {
  if (!isLimitLow(volume)) return null;
  const last = plansFor(state, volume)
    .filter((record) => lastChangeIn(record, volume) !== null)
    .sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))
    .at(-1);
  if (last?.status !== 'failed' || lastChangeIn(last, volume) === 'restored') return null;
  const { option, restoredTo } = loweredLimit;
  return isResting(last, now) ? null : { option, value: restoredTo, culprit: last };
}

/** What the plan last did, or tried, with the limit of the volume; null if nothing, or if it was not to be restored. */
function lastChangeIn(record: PlanRecord, { id }: Volume): 'restored' | 'lowered' | null {
  const steps = stepsOf(record);
  const isTemporary = steps.some((step) => restoresLimit(step) && 'volumeId' in step && step.volumeId === id);
  return isTemporary ? lastLimitChange(steps, record.steps, id) : null;
}

function planRestoring(
  context: VolumeContext,
  { option, value, culprit, reason }: Leftover,
): PlanRecord | null {
  const { state, cluster, volume } = context;
  const { name, id } = volume.volume;
  const server = serverFor(volume);
  if (server === undefined || gatesOfOptions(context).length > 0) return null;
  const goal = { kind: 'set-options', volume: name, volumeId: id } as const;
  const plan = writePlan(state, cluster, goal, [optionStep(volume.volume, server, option, value)], {
    reasons: [reason ?? `${culprit?.plan.id ?? 'an earlier plan'} could not restore ${option} of ${name}`],
    before: spaceNow(volume),
  });
  if (checkPlan(plan, cluster, policiesOf(state)).length > 0) return null;
  return startPlan(proposePlan(plan), culprit?.approvedBy ?? 'policy', cluster.now);
}
