// Findings about low or wasted space in volumes, and about expansions that are not possible.

import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { PlanId } from '../../../../shared/model/names.ts';
import { isGrowth } from '../../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import { movesFiles } from '../../../../shared/model/plan/step.ts';
import { isUnbalanced } from '../../../../shared/model/policy/is-unbalanced.ts';
import { isSharedStorage } from '../../../../shared/model/volume/shared-storage.ts';
import { isSharded } from '../../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../../cluster/cluster.ts';
import { type GrowthConclusion, whyHeldBack } from '../../cluster/conclusion.ts';
import { freeInodesPercentOf, knownPartOf } from '../../cluster/space/volume-space.ts';
import {
  describeDiskWaste,
  describeWaste,
  hasMuchWaste,
  mostWasteful,
  wasteOf,
} from '../../cluster/space/waste.ts';
import type { State } from '../../cluster/state.ts';
import { checkPlan } from '../../decisions/approve-plan.ts';
import { isHeldUp } from '../../execution/concurrent-plans.ts';
import { whyAwaitsUpgrade } from '../../execution/release-hold.ts';
import { whyNoInodesToBalance } from '../../gates/inode-room.ts';
import { areInodesEven, isEven, spreadEvenly } from '../../gates/spread-evenly.ts';
import { whyUnsupported } from '../../gates/unsupported-volume.ts';
import { canGrowInPlace } from '../../growth/grow-in-place.ts';
import { lacksLayout } from '../../growth/lacks-layout.ts';
import { crossedLevels, describeFullest, fullPercent, type Trigger } from '../../growth/level.ts';
import { lastRefusedRebalance, whyUseless } from '../../growth/past-rebalances.ts';
import { relieves } from '../../growth/preview-growth.ts';
import { freePercentOf } from '../../growth/size-growth.ts';
import { whyEnoughAsWhole } from '../../growth/weigh-levels.ts';
import { isLowByWaste } from '../../growth/weigh-waste.ts';
import { assess } from '../../hazards/assess.ts';
import { describeDeletedFiles } from '../../hazards/deleted-open-files.ts';
import { policiesOf, policyOf, type VolumeFacts } from '../../plans/policy-of.ts';
import { whyPortsClosed } from '../../reach/port-gate.ts';
import { withAutomaticGrowth } from '../automatic-growth.ts';
import { makeFinding } from '../make-finding.ts';
import { quotaFindings } from './quota-findings.ts';

export function spaceFindings(
  state: State,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
): Finding[] {
  const byName = Map.groupBy(conclusions, ({ decision }) => decision.volume);
  return [
    ...cluster.volumes.flatMap((volume) => [
      ...findFull(state, cluster, volume, byName.get(volume.volume.name)?.[0]),
      ...findWaste(volume),
    ]),
    ...conclusions.flatMap(findObstacle),
    ...quotaFindings(state, cluster),
  ];
}

function findFull(
  state: State,
  cluster: Cluster,
  whole: ClusterVolume,
  conclusion: GrowthConclusion | undefined,
): Finding[] {
  const { name } = whole.volume;
  if (isSharedStorage(name)) return [];
  const policy = policyOf(state, name);
  const volume = knownPartOf(whole);
  const isSeen = volume.subvolumes.length === whole.subvolumes.length;
  // An offline server still has its data, so its last report shows whether the space is balanced.
  const lastKnown = whole.space === null ? volume : whole;
  const hasEnough = isUnbalanced(lastKnown, policy.level);
  const { fullest } = volume;
  const decision = conclusion?.decision;
  const headroom = conclusion?.headroom;
  const appends = headroom?.appends == null ? '' : `; ${headroom.appends}`;
  const obstacle = conclusion && whyHeldBack(conclusion);
  // The version of an offline server is unknown, which is no lasting obstacle.
  const whyStaying = () =>
    isSeen
      ? (assess({ state, cluster, volume: whole }).refusals('move')[0] ??
        whyNoInodesToBalance(whole.subvolumes))
      : null;
  const facts = { state, volume: whole, policy };
  // Promises to shares concern all subvolumes.
  const levels = crossedLevels(volume, policy).filter(({ by }) => isSeen || by !== 'promised');
  const isOnlyPart = (): boolean => levels.every((level) => whyEnoughAsWhole(facts, level) !== null);
  const isStaying = (): boolean => levels.length > 0 && isOnlyPart() && whyStaying() !== null;
  const planned = detailsOfPlan(state, cluster, decision, (plan) => endsShortage(plan, facts, isStaying));
  /** A rebalance adds no space for shares. */
  const detailsFor = (by: Trigger) => {
    const isPlanRunning = planned !== null && !planned.as.endsWith('proposed');
    if (!isPlanRunning && isLowByWaste(facts, cluster.now)) return detailsOfWaste(whole);
    // An obstacle also prevents the approval of a proposal.
    if (planned !== null && (isPlanRunning || obstacle === undefined)) return planned;
    if (whyUnsupported(whole.volume) !== null) return { as: 'unsupported' };
    if (obstacle !== undefined) return { as: 'held-back' };
    const isForInodes = by === 'inodes';
    const isUnbalanced = isForInodes
      ? !areInodesEven(whole.subvolumes)
      : hasEnough && by !== 'promised' && !isLevel(whole);
    const isUseful =
      isUnbalanced && (whyStaying() === null ? whyUseless(state, whole, isForInodes) === null : isOnlyPart());
    if (!isUseful && conclusion?.isRebalanceUseful !== true) {
      const obstacle = conclusion && obstacleOf(conclusion);
      if (obstacle) return { as: obstacle };
      const isIdle = decision?.kind === 'nothing-to-do' || decision?.kind === 'off';
      return isUnbalanced && isIdle && isOnlyPart() ? { as: 'settled' } : {};
    }
    if (whyStaying() !== null) return { as: caseWithoutMoves(facts, decision) };
    const isRefused = lastRefusedRebalance(state, whole.volume, cluster.now) !== undefined;
    return { as: isRefused ? 'cancelled' : 'unbalanced' };
  };
  const found = (code: 'volume-full' | 'volume-low-on-space', words: string, by: Trigger): Finding[] => {
    if (headroom?.isAtRest === true) {
      const sentence = `${name} has ${words}, but the volume has room for new files${appends}`;
      return [makeFinding('subvolume-filled', name, sentence)];
    }
    const { details, clause } = withAutomaticGrowth(detailsFor(by), state, conclusion, cluster.now);
    const heldBack = obstacle === undefined ? '' : `, and cannot be changed now: ${obstacle}`;
    const staying = casesWithoutMoves.some((as) => as === details.as)
      ? `, and its files cannot be moved: ${whyStaying()}`
      : '';
    const hidden = [
      hasMuchWaste(whole) ? describeDiskWaste(whole) : [],
      describeDeletedFiles(whole) ?? [],
    ].flat();
    const deleted = hidden.length === 0 ? '' : `; the used space includes ${hidden.join(', and ')}`;
    return [
      makeFinding(
        code,
        name,
        `${name} has ${words}${heldBack}${clause}${staying}${appends}${deleted}`,
        details,
      ),
    ];
  };
  if (fullest !== null && (fullest.freePercent ?? 0) < fullPercent)
    return found('volume-full', describeFullest(fullest), 'percent');
  const inodes = levels.find((level) => level.by === 'inodes');
  if (inodes !== undefined && (freeInodesPercentOf(inodes.fullest) ?? 100) < fullPercent)
    return found('volume-full', inodes.words, 'inodes');
  const [crossed] = levels;
  if (fullest !== null && headroom?.isShort === true && appends !== '')
    return found(
      'volume-low-on-space',
      crossed?.words ?? describeFullest(fullest),
      crossed?.by ?? 'forecast',
    );
  // One subvolume may stay slightly below the threshold while the volume as a whole has enough space: no action is needed.
  const needsNothing = isSeen ? decision?.kind === 'nothing-to-do' : hasEnough;
  if (crossed === undefined || (needsNothing && !hasEmptierSubvolume(lastKnown))) return [];
  return found('volume-low-on-space', crossed.words, crossed.by);
}

/** Whether a rebalance would be refused as needless. */
function isLevel({ subvolumes }: ClusterVolume): boolean {
  const spread = spreadEvenly(subvolumes);
  return spread !== null && isEven(spread);
}

const casesWithoutMoves = ['enlarged', 'without-layout', 'sharded', 'unmovable'] as const;

/** What helps a full subvolume whose files stay where they are. */
function caseWithoutMoves(
  facts: VolumeFacts,
  decision: GrowthConclusion['decision'] | undefined,
): (typeof casesWithoutMoves)[number] {
  const { state, volume } = facts;
  if (volume.fullest !== null && canGrowInPlace(state, volume, volume.fullest)) return 'enlarged';
  if (
    decision?.kind !== 'changing' &&
    decision?.kind !== 'growing' &&
    lacksLayout(facts.state, facts.volume.volume)
  )
    return 'without-layout';
  return isSharded(volume.volume) ? 'sharded' : 'unmovable';
}

/** Whether `plan` gives space where it lacks. `isStaying` if only a subvolume lacks it, and its files cannot be moved. */
function endsShortage(plan: Plan, facts: VolumeFacts, isStaying: () => boolean): boolean {
  const { goal, before } = plan;
  // A sharded volume is in danger as long as any subvolume is low.
  const canRest = !isSharded(facts.volume.volume);
  if (goal.kind === 'rebalance')
    return !goal.isLayoutOnly || (canRest && lacksLayout(facts.state, facts.volume.volume));
  if (goal.kind !== 'grow' || relieves(plan)) return isGrowth(goal);
  // A volume that was low as a whole comes to rest when its new files go to the new bricks.
  const wasLow = before.subvolumes < 2 || freePercentOf(before) < facts.policy.level.freePercent;
  return (canRest && wasLow) || !isStaying();
}

function detailsOfWaste(volume: ClusterVolume): { as: string; NAME: string } {
  const NAME = mostWasteful(volume);
  return { as: NAME === volume.volume.name ? 'wasted' : 'wasted-nearby', NAME };
}

function findWaste(volume: ClusterVolume): Finding[] {
  const { name } = volume.volume;
  const waste = wasteOf(volume);
  if (waste.inodes === 0) return [];
  return [makeFinding('space-wasted', name, `the bricks of ${name} have ${describeWaste(waste)}`)];
}

/** The advice for a volume whose current plan gives it space, or null. A proposal whose slots are no longer usable gives none. */
function detailsOfPlan(
  state: State,
  cluster: Cluster,
  decision: GrowthConclusion['decision'] | undefined,
  isHelpful: (plan: Plan) => boolean,
): { as: string; PLAN: PlanId } | null {
  const record = decision?.plan == null ? undefined : state.plans.get(decision.plan);
  if (record === undefined) return null;
  const { status, plan, steps } = record;
  // The check is slow, and a decision that still proposes the plan has found its slots usable.
  const isDoubtful = status === 'proposed' && decision?.kind !== 'proposed';
  if (isDoubtful && checkPlan(plan, cluster, policiesOf(state)).length > 0) return null;
  const isOpen = status === 'proposed' || status === 'running' || status === 'paused';
  const givesSpace = isHelpful(plan);
  const isMove = plan.goal.kind === 'rebalance' && !plan.goal.isLayoutOnly;
  if (status === 'proposed' && givesSpace && (plan.steps.some(movesFiles) || plan.risks.length > 0))
    return { as: isMove ? 'move-proposed' : 'risk-proposed', PLAN: plan.id };
  if (!isOpen || !givesSpace) return null;
  if (status !== 'running') return { as: status, PLAN: plan.id };
  if (whyAwaitsUpgrade(cluster, record) !== null) return { as: 'outdated', PLAN: plan.id };
  const next = plan.steps[steps.findIndex((progress) => progress.status !== 'done')];
  if (next !== undefined && whyPortsClosed(next, cluster) !== null)
    return { as: 'ports-closed', PLAN: plan.id };
  const isStalled = steps.some((progress) => isHeldUp(progress, cluster.now));
  return { as: isStalled ? 'stalled' : status, PLAN: plan.id };
}

/** A subvolume with this many percentage points more free space could take files of the fullest one. */
const unbalancedPercent = 20;

function hasEmptierSubvolume({ subvolumes, fullest }: ClusterVolume): boolean {
  const least = (fullest?.freePercent ?? 100) + unbalancedPercent;
  return subvolumes.some(({ freePercent }) => freePercent !== null && freePercent >= least);
}

function findObstacle(conclusion: GrowthConclusion): Finding[] {
  const code = obstacleOf(conclusion);
  if (code === null) return [];
  const { volume, sentence } = conclusion.decision;
  if (conclusion.blankDisks !== undefined)
    return [makeFinding(code, volume, sentence, { as: 'blank-disks', DISKS: conclusion.blankDisks })];
  const details = conclusion.isRebalanceUseful ? { as: 'unbalanced' } : {};
  return [makeFinding(code, volume, sentence, details)];
}

/** The code of the finding about what prevents an expansion; null if there is none. */
function obstacleOf({ decision, limits }: GrowthConclusion): 'no-room-to-grow' | 'limit-reached' | null {
  if (decision.kind === 'no-room') return 'no-room-to-grow';
  return decision.kind === 'blocked' && limits.length > 0 ? 'limit-reached' : null;
}
