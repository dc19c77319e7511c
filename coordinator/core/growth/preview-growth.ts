// Previews the growth of a volume for an operator. It shows the plan that an activation would write, regardless of the policy's mode,
// threshold, hold and cooldown. The plan is shown even if gates are closed.

import type { VolumeName } from '../../../shared/model/names.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import { renewsLayout } from '../../../shared/model/plan/step.ts';
import { isUnbalanced } from '../../../shared/model/policy/is-unbalanced.ts';
import { policyObstacles } from '../../../shared/model/policy/policy-problems.ts';
import { isSharded } from '../../../shared/model/volume/volume.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import type { Forecast } from '../forecast/forecast-full.ts';
import { assess } from '../hazards/assess.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { Preview } from '../plans/goal-rule.ts';
import { contextOf, type VolumeContext } from '../plans/policy-of.ts';
import { isDiverted } from './expansions.ts';
import { wholeLasts } from './fill-rate.ts';
import { forecastVolume } from './forecast-volume.ts';
import { growsInPlace } from './grow-in-place.ts';
import { crossedLevels, describeFullest, judgeLevel } from './level.ts';
import { planDisks } from './plan-disks.ts';
import { gatesOfGrowth, planGrowth } from './plan-growth.ts';

/** The preview for the volume of that name in `cluster`, the view of `state`; null if no server knows it. */
export function previewGrowth(state: State, cluster: Cluster, name: VolumeName): Preview | null {
  const volume = volumeByName(cluster, name);
  if (volume === undefined) return null;
  const context = contextOf(state, cluster, volume);
  const { decision, plan } = preview(context);
  return { decision, plan, timeToFull: timeToFull(context, plan) };
}

function timeToFull(context: VolumeContext, plan: Plan | null): Preview['timeToFull'] {
  const {
    cluster,
    volume: { volume },
  } = context;
  const { first, quota, appends, subvolumes } = forecastVolume(context, cluster.now);
  const until = (forecast: Forecast | null) =>
    forecast ? Math.max(0, forecast.fullAt.likely - cluster.now) : Infinity;
  const beforeMs = first && until(first);
  if (plan === null) return { beforeMs, afterMs: null };
  const { before, after, steps } = plan;
  const hasLayout = steps.some(renewsLayout);
  // Unless GlusterFS can divert new files, each old subvolume fills up with its share of them.
  const filling = [...subvolumes].flatMap(([subvolume, forecast]) => {
    if (!hasLayout) return until(forecast);
    return isSharded(volume) && !isDiverted(volume, subvolume)
      ? (until(forecast) * after.sizeBytes) / before.sizeBytes
      : [];
  });
  const ofOld = relieves(plan) ? [] : [until(appends), ...filling];
  const afterMs = Math.min(wholeLasts(context, after) ?? Infinity, until(quota), ...ofOld);
  return { beforeMs, afterMs: afterMs === Infinity ? null : Math.round(afterMs) };
}

/** Whether the plan gives the existing subvolumes space, which new bricks alone do not. */
export function relieves({ steps }: Plan): boolean {
  return steps.some(({ kind }) => kind === 'rebalance' || kind === 'grow-filesystem');
}

function preview(context: VolumeContext): Preview {
  const { volume, policy } = context;
  const { name } = volume.volume;
  const level = judgeLevel(volume, policy);
  if (level.kind === 'unknown' || volume.space === null) {
    const why = level.kind === 'unknown' ? level.sentence : 'its space is unknown';
    const what = `${name} cannot be expanded`;
    return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: [why] });
  }
  const fullest = describeFullest(level.fullest);
  const trigger = `${name} has ${fullest}`;
  const wanted = { ...context, before: volume.space, trigger, isExplained: true };
  const growth = planGrowth(wanted);
  const isInPlace = growth.kind === 'planned' && growsInPlace(growth.plan);
  const gates = [...gatesOfGrowth(context, { isInPlace }), ...policyObstacles(policy)];
  const mustNot = `${name} (${fullest}) cannot be changed now`;
  if (growth.kind === 'planned') {
    const { plan } = growth;
    const isLow = crossedLevels(volume, policy).some(({ by }) => by === 'percent' || by === 'bytes');
    const [whyStaying = null] = assess(context).refusals('move');
    const advice =
      whyStaying === null
        ? `: mortar volume rebalance ${name} does`
        : `, and its files cannot be moved: ${whyStaying}`;
    const relief =
      isLow && !relieves(plan) && isUnbalanced(volume, policy.level)
        ? `; new bricks do not relieve that subvolume${advice}`
        : '';
    return answerWithPlan(plan, `${trigger}, and can be expanded${relief}`, mustNot, gates);
  }
  const { reasons, candidates } = growth;
  // A closed gate may be the reason why no slot is usable, for example a disconnected peer.
  if (gates.length > 0) {
    const all = [...gates, ...reasons];
    return answerWithoutPlan({ volume: name, kind: 'blocked', what: mustNot, reasons: all, candidates });
  }
  const disks = growth.kind === 'no-room' ? planDisks(wanted, reasons[0] ?? '') : null;
  if (disks?.kind === 'planned') {
    const how = disks.plan.goal.isEnlarging ? 'its disks can be enlarged' : 'disks can be created for it';
    const may = `${trigger}, and no slot is free: ${how}`;
    return answerWithPlan(disks.plan, may, mustNot, []);
  }
  const kind = growth.kind === 'no-room' ? 'no-room' : 'blocked';
  const what = `${trigger}, but ${kind === 'no-room' ? 'there is no room to expand it' : 'it cannot be expanded'}`;
  const all = disks === null ? reasons : [...reasons, `no disk is created: ${disks.sentence}`];
  return answerWithoutPlan({ volume: name, kind, what, reasons: all, candidates });
}
