// The first questions of the decision about a volume's space. They need only the volume itself, its history and its plans.

import { describeGoal } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { isSharedStorage } from '../../../shared/model/volume/shared-storage.ts';
import { waitForReclaim } from '../chores/reclaim-space.ts';
import { waitForThinPools } from '../chores/relieve-thin-pools.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { emptiesTrash, isRetirement, onlyAwaitsEnd } from '../execution/concurrent-plans.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { canGrowInPlace } from '../growth/grow-in-place.ts';
import { waitForHold } from '../growth/hold-and-cooldown.ts';
import { judgeBalance } from '../growth/judge-balance.ts';
import {
  describeFullest,
  fullPercent,
  isEmergency,
  judgeLevel,
  reportingPartOf,
  trackCrossing,
} from '../growth/level.ts';
import { freePercentOf } from '../growth/size-growth.ts';
import {
  isAtRest,
  isOnlyPartLow,
  outgrownSubvolume,
  type Weighed,
  weighLevels,
} from '../growth/weigh-levels.ts';
import { describeLowQuota, whyBricksAddNothing } from '../growth/weigh-quota.ts';
import { policyOf, type VolumeFacts } from '../plans/policy-of.ts';
import { whetherOnlyWaste } from './decide-waste.ts';
import { type Answer, type VolumeQuestion, waiting } from './question.ts';

/** Evaluates the thresholds of `volume` at `now` (ms since 1970). */
export function askAbout(state: State, cluster: Cluster, volume: ClusterVolume, now: number): VolumeQuestion {
  const { name } = volume.volume;
  const policy = policyOf(state, name);
  const whole = judgeLevel(volume, policy);
  const isWhole = whole.kind !== 'unknown';
  const judged = isWhole ? volume : reportingPartOf(volume, policy);
  const facts = { state, cluster, volume: judged, policy };
  const weighed = weighLevels(facts, now);
  const { level, headrooms } = weighed;
  // An old subvolume stays below its thresholds. If that counted, later expansions would skip their hold time, or all be emergencies.
  const isLow =
    level.kind === 'below' && (!isAtRest(weighed) || canGrowInPlace(state, volume, level.fullest));
  const isUrgent = isEmergency(judged, level, policy) && !isEmergencyHarmless(facts, weighed);
  const track = (since: number | undefined, isCrossed: boolean | null) =>
    trackCrossing(since ?? null, isWhole ? isCrossed : null, now);
  const crossings = {
    crossedSince: track(state.crossedSince.get(name), isLow),
    emergencySince: track(state.emergencySince.get(name), isUrgent),
  };
  const balancing = judgeBalance(facts, level, headrooms);
  // Writes fail, and new bricks are all that still moves files off the full subvolume. This does not apply to inodes: directories
  // stay on every brick, so each expansion would justify the next.
  const isStuck = balancing.isUseless && (judged.fullest?.freePercent ?? 100) < policy.emergency.freePercent;
  const endsInMove = policy.rebalance === 'data' || policy.balance.mode === 'auto';
  const whyNot = isStuck && endsInMove ? null : weighed.whyNot;
  const whyIncomplete = isWhole ? null : whole.sentence;
  return {
    state,
    now,
    volume,
    judged,
    policy,
    level,
    whyIncomplete,
    whyNot,
    headrooms,
    balancing,
    crossings,
  };
}

/** Whether only subvolumes whose files have room to grow are below the emergency threshold, and not the volume as a whole. */
function isEmergencyHarmless({ volume: { space }, policy }: VolumeFacts, { headrooms }: Weighed): boolean {
  const least = policy.emergency.freePercent;
  if (space === null || headrooms.length === 0 || freePercentOf(space) < least) return false;
  return headrooms.every(({ isShort, subvolume }) => !isShort || (subvolume.freePercent ?? 0) >= least);
}

/** The answer of the first question that has one; null if the rest of the cluster decides. */
export function answerAlone(question: VolumeQuestion): Answer | null {
  return (
    whileRunning(question) ??
    whetherSupported(question) ??
    whetherWanted(question) ??
    // The hold time starts when all bricks report.
    (question.whyIncomplete === null
      ? (whetherOnlyWaste(question) ??
        waiting(question, waitForHold(question) ?? waitForReclaim(question) ?? waitForThinPools(question)))
      : null)
  );
}

/** A retirement or an emptying of the trash does not prevent an expansion, so it is an answer only while none is needed. */
function whileRunning({ state, level, volume: { volume } }: VolumeQuestion): Answer | null {
  const running = openPlansFor(state, volume).filter(
    (each) => isUnderWay(each.status) && !onlyAwaitsEnd(each),
  );
  const record = running.find(
    (each) => level.kind !== 'below' || !(isRetirement(each) || emptiesTrash(each)),
  );
  return record === undefined ? null : describeRunning(record);
}

function whetherSupported({ volume: { volume } }: VolumeQuestion): Answer | null {
  const sentence = whyUnsupported(volume);
  return sentence === null ? null : { kind: 'off', sentence };
}

function whetherWanted(question: VolumeQuestion): Answer | null {
  const { state, judged: volume, policy, level } = question;
  const { name } = volume.volume;
  if (policy.mode === 'off')
    return { kind: 'off', sentence: `expansion of ${name} is disabled by its policy (mode=off)` };
  if (isSharedStorage(name))
    return {
      kind: 'off',
      sentence: `${name} holds only lock files and settings of GlusterFS, and is never expanded`,
    };
  if (level.kind === 'unknown')
    return { kind: 'blocked', sentence: level.sentence, reasons: [level.sentence] };
  const quota = whetherWithinQuota(volume, policy);
  if (quota !== null) return quota;
  if (level.kind === 'above') {
    const sentence = `${name} has ${describeFullest(level.fullest)}, above the threshold of ${policy.level.freePercent}%`;
    return { kind: 'nothing-to-do', sentence };
  }
  const noRelief = whetherNoRelief(question);
  if (noRelief === null) return null;
  const isOutgrown = outgrownSubvolume(question, question) !== null;
  if (state.diskSupply !== undefined && isOutgrown) return null;
  return canGrowInPlace(state, question.volume, level.fullest) &&
    (isOutgrown || isOnlyPartLow(question, level))
    ? null
    : noRelief;
}

/** The answer for a crossed threshold if neither new bricks nor a rebalance would help; null otherwise. */
export function whetherNoRelief(question: VolumeQuestion): Answer | null {
  const { judged: volume, level, whyNot, balancing } = question;
  if (level.kind !== 'below' || whyNot === null || balancing.whyNot === null) return null;
  const { name } = volume.volume;
  // The usual state after an expansion must not read like a problem.
  const sentence =
    isAtRest(question) && isOnlyPartLow({ ...question, volume }, level)
      ? `${name} has enough space: ${whyNot}, although it has only ${describeFullest(level.fullest)}`
      : `${name} has ${level.words}, but ${whyNot}`;
  const reasons = volume.subvolumes.length > 1 ? [`no rebalance: ${balancing.whyNot}`] : [];
  return { kind: 'nothing-to-do', sentence, reasons };
}

/** Clients cannot write to a volume whose quota is used up, and a growth does not change that. */
function whetherWithinQuota(volume: ClusterVolume, policy: Policy): Answer | null {
  const { name } = volume.volume;
  if (volume.quota.kind === 'unknown') {
    const reason = `the quota on the root of ${name} could not be read from its bricks`;
    return { kind: 'blocked', sentence: reason, reasons: [reason] };
  }
  const low = describeLowQuota(volume, policy.level.freePercent);
  if (low === null || whyBricksAddNothing(volume, policy) === null) return null;
  const code = describeLowQuota(volume, fullPercent) === null ? 'quota-low' : 'quota-full';
  const raise = `mortar repair ${code} ${name} --size SIZE`;
  return {
    kind: 'blocked',
    sentence: `${name} has ${low}, below ${policy.level.freePercent}%: more bricks do not help, a higher quota does: ${raise}`,
    reasons: [`${name} has ${low}`, `to raise it: ${raise}`],
  };
}

function describeRunning(record: PlanRecord): Answer {
  const { goal, id, reasons, candidates } = record.plan;
  const steps = stepsOf(record);
  // For a plan that is being stopped, only the steps that stop it count, if it has any.
  const first = (record.stop?.steps.length ?? 0) > 0 ? record.plan.steps.length : 0;
  const index = record.steps.findIndex(
    ({ status }, at) => at >= first && at < steps.length && status !== 'done',
  );
  const step = steps[index];
  const total = record.steps.length;
  const progress =
    step === undefined ? `${total} of ${total}` : `${index + 1} of ${total}: ${describeStep(step)}`;
  const message = record.steps[index]?.message ?? null;
  const isGrowing = goal.kind === 'grow';
  const state = record.message ?? record.status;
  const held =
    record.status === 'paused' ? `, ${state}` : record.status === 'stopping' ? `, stopping (${state})` : '';
  const deed = isGrowing
    ? `${goal.volume} is being expanded by ${id}`
    : `${id} is in progress (${describeGoal(goal)})`;
  return {
    kind: isGrowing ? 'growing' : 'changing',
    sentence: `${deed}${held}, step ${progress}`,
    reasons: message === null ? reasons : [...reasons, message],
    candidates,
    runningPlan: id,
  };
}
