// Previews the growth of a volume for an operator. It shows the plan that an activation would write, regardless of the policy's mode,
// threshold, hold and cooldown. The plan is shown even if gates are closed.
import { isUnbalanced } from '../../../shared/model/is-unbalanced.ts';
import type { VolumeName } from '../../../shared/model/names.ts';
import { type Policy, policyObstacles } from '../../../shared/model/policy.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { whyNeverMoved } from '../gates/rebalance-gates.ts';
import { closedGrowthGates } from '../gates/volume-gates.ts';
import { answerWithoutPlan, answerWithPlan } from '../plans/answer-preview.ts';
import type { Preview } from '../plans/goal-rule.ts';
import { policyOf } from '../plans/policy-of.ts';
import { fillRateOf, lasts, lastsUntilFirstFull } from './fill-rate.ts';
import { crossedLevels, describeFullest, judgeLevel } from './level.ts';
import { planDisks } from './plan-disks.ts';
import { planGrowth } from './plan-growth.ts';

/** The preview for the volume of that name in `cluster`, the view of `state`; null if no server knows it. */
export function previewGrowth(state: State, cluster: Cluster, name: VolumeName): Preview | null {
  const { now } = cluster;
  const volume = cluster.volumes.find((candidate) => candidate.volume.name === name);
  if (volume === undefined) return null;
  const policy = policyOf(state, name);
  const shown = preview(state, cluster, volume, policy);
  const rate = fillRateOf(state, volume, policy);
  return {
    ...shown,
    timeToFull: {
      beforeMs: lastsUntilFirstFull(state, volume, policy, now),
      afterMs: shown.plan === null ? null : lasts(shown.plan.after, rate),
    },
  };
}

function preview(state: State, cluster: Cluster, volume: ClusterVolume, policy: Policy): Preview {
  const { name } = volume.volume;
  const level = judgeLevel(volume, policy);
  if (level.kind === 'unknown' || volume.space === null) {
    const why = level.kind === 'unknown' ? level.sentence : 'its space is unknown';
    const what = `${name} cannot be expanded`;
    return answerWithoutPlan({ volume: name, kind: 'blocked', what, reasons: [why] });
  }
  const fullest = describeFullest(level.fullest);
  const trigger = `${name} has ${fullest}`;
  const before = volume.space;
  const growth = planGrowth(state, cluster, { volume, policy, before, trigger, isExplained: true });
  const gates = [
    ...closedGrowthGates({ cluster, volume, ...ongoing(state, cluster, volume, true) }),
    ...policyObstacles(policy),
  ];
  const mustNot = `${name} (${fullest}) cannot be changed now`;
  if (growth.kind === 'planned') {
    const { plan } = growth;
    const isLow = crossedLevels(volume, policy).some(({ by }) => by === 'percent' || by === 'bytes');
    const isRelieved = plan.steps.some(({ kind }) => kind === 'rebalance');
    const whyStaying = whyNeverMoved(volume, state.declaration?.cluster ?? null);
    const advice =
      whyStaying === null
        ? `: mortar rebalance ${name} does`
        : `, and its files cannot be moved: ${whyStaying}`;
    const relief =
      isLow && !isRelieved && isUnbalanced(volume, policy.level)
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
  const noRoom = reasons[0] ?? '';
  const wanted = { volume, policy, before, trigger };
  const disks = growth.kind === 'no-room' ? planDisks(state, cluster, wanted, noRoom) : null;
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
