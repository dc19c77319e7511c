// Plans the growth of a volume and checks the plan, or gives the reason why there is none. The activation, the preview and the approval all
// use it, so the plan that is shown is the one that runs.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import type { Candidate, Space } from '../../../shared/model/plan/plan.ts';
import { bricksOf, type ClusterVolume } from '../cluster/cluster.ts';
import { openPlans } from '../cluster/plan-index.ts';
import { adviseFreeing, describeDiskWaste, hasMuchWaste, wasteCountedAt } from '../cluster/space/waste.ts';
import { inPercent } from '../cluster/wording.ts';
import { ongoing } from '../execution/concurrent-plans.ts';
import { startedForGrowth } from '../gates/crash-restarts.ts';
import { whyNoInodesToBalance } from '../gates/inode-room.ts';
import { closedGrowthGates, closedHealGate } from '../gates/volume-gates.ts';
import { assess } from '../hazards/assess.ts';
import { shapeOf } from '../placement/brick-set.ts';
import type { Placement } from '../placement/place-bricks.ts';
import { type PlacementInput, rulesOf } from '../placement/placement-request.ts';
import { reservationsFor } from '../placement/reservations.ts';
import { checkGrowth } from '../plans/checks/check-growth.ts';
import { describeViolation } from '../plans/checks/violation.ts';
import { describeDirectoryTime } from '../plans/directory-time.ts';
import type { PlanFor } from '../plans/goal-rule.ts';
import { whyNoLongerHolds } from '../plans/plan-validity.ts';
import type { VolumeContext } from '../plans/policy-of.ts';
import { mostNotChosen } from '../plans/propose-plan.ts';
import { assessSteps, settingNotes } from '../plans/risks/step-hazards.ts';
import { growthSteps, writePlan } from '../plans/write-plan.ts';
import { brickHost } from '../pool/brick-host.ts';
import { describeStopped } from '../redundancy/health-check.ts';
import { fillRateOf, wholeLasts } from './fill-rate.ts';
import { growInPlace, isRestOfCancelled } from './grow-in-place.ts';
import { whyLittleGain } from './judge-balance.ts';
import { crossedLevels } from './level.ts';
import { openProposal } from './past-growths.ts';
import { describeTarget, freePercentOf, type Growth, setsReserve, sizeGrowth } from './size-growth.ts';
import { adviseSpaceAtHand } from './space-at-hand.ts';
import { whyBricksAddNothing } from './weigh-quota.ts';
import { type ReserveEffect, weighReserve } from './weigh-reserve.ts';

export type GrowthPlan = PlannedGrowth | NoGrowth;

interface Outcome {
  /** Limits that allow less than the target needs, or nothing; one sentence each. */
  readonly limits: readonly string[];
  /** Why the open proposal no longer holds; null if it does, or if there is none. */
  readonly changed: string | null;
}

export interface PlannedGrowth extends Outcome {
  readonly kind: 'planned';
  /** The proposal if it still holds; else a new plan. */
  readonly plan: PlanFor<'grow'>;
}

export interface NoGrowth extends Outcome {
  readonly kind: 'limited' | 'no-room' | 'refused';
  /** What prevents the growth; one sentence each, at least one. */
  readonly reasons: readonly string[];
  readonly limitEndsAt: number | null;
  readonly candidates: Candidate[];
}

/** Plans the growth, or keeps the proposal. */
export function planGrowth(wanted: Growth): GrowthPlan {
  const { state, cluster, volume, policy, proposal = openProposal(state, volume.volume) } = wanted;
  const growth = { ...wanted, proposal };
  const noGain = whyNoGain(volume) ?? whyBricksAddNothing(volume, policy);
  const inPlace = noGain === null ? planInPlace(growth) : null;
  if (inPlace !== null) return inPlace;
  const refusal = noGain ?? assess(growth).refusals('add')[0] ?? null;
  if (refusal !== null) {
    return {
      kind: 'refused',
      reasons: [refusal],
      limits: [],
      limitEndsAt: null,
      candidates: [],
      changed: null,
    };
  }
  if (proposal === undefined) return planBricks(growth, null);
  // A proposal that still holds already lists its slots.
  const input = { ...inputOf(growth), isExplained: () => false };
  const { placement, limits } = sizeGrowth(growth, input);
  const changed =
    whyNoLongerHolds(proposal, input, policy, placement.sets.length) ??
    whyReserveNeedless(proposal.plan, volume, placement) ??
    (proposal.status === 'cancelled'
      ? null
      : (assessSteps(proposal.plan.steps, { state, cluster }).refusals()[0] ?? null));
  if (changed === null && placement.sets.length > 0)
    return { kind: 'planned', plan: proposal.plan, limits, changed };
  // A cancelled plan has no precedence over other proposals, and nothing replaces it.
  return proposal.status === 'cancelled'
    ? planBricks({ ...growth, proposal: undefined }, null)
    : planBricks(growth, changed);
}

function whyReserveNeedless(
  { steps }: PlanFor<'grow'>,
  volume: ClusterVolume,
  { sets }: Placement,
): string | null {
  const isNeedless =
    steps.some((step) => 'reservePercent' in step) && !sets.some((set) => setsReserve(volume, set));
  return isNeedless && sets.length > 0 ? 'the expansion no longer needs a higher storage.reserve' : null;
}

/** What a growth that would start now has to wait for: closed gates and hazards. */
export function gatesOfGrowth(
  { state, cluster, volume }: VolumeContext,
  { isInPlace = false } = {},
): string[] {
  const givenUp = { bricks: startedForGrowth(state, cluster, volume), members: [] };
  const gates = closedGrowthGates(
    { cluster, volume, givenUp, ...ongoing(state, cluster, volume, true) },
    { isInPlace },
  );
  return isInPlace ? gates : [...new Set([...gates, ...assess({ state, cluster, volume }).waits('add')])];
}

function inputOf({ state, cluster, volume, policy, proposal, isExplained }: Growth): PlacementInput {
  return {
    cluster,
    volume,
    reserved: reservationsFor(cluster, volume.volume, openPlans(state), proposal),
    ...rulesOf(policy, volume.volume),
    isExplained: (sets) => sets > 0 || isExplained === true,
    ...(isExplained === false && { mostOthers: mostNotChosen }),
  };
}

/** A new plan that adds subvolumes. */
function planBricks(growth: Growth, changed: string | null): GrowthPlan {
  const { state, cluster, before } = growth;
  const { volume } = growth.volume;
  const { placement, limits, limitEndsAt } = sizeGrowth(growth, inputOf(growth));
  const { sets, missing, candidates } = placement;
  const atHand = adviseSpaceAtHand(state, growth.volume);
  if (sets.length === 0) {
    const outcome = { limits, limitEndsAt, candidates, changed };
    const orAtHand = atHand === null ? '' : `; ${atHand}`;
    if (limits.length > 0)
      return { ...outcome, kind: 'limited', reasons: limits.with(0, `${limits[0]}${orAtHand}`) };
    return { ...outcome, kind: 'no-room', reasons: [`${missing ?? 'no slot can take a brick'}${orAtHand}`] };
  }
  const effect = weighReserve(growth, placement);
  const { after } = effect;
  const ending = endingOf(growth, placement.added, effect);
  const bricks = sets.flatMap((set) => set.bricks);
  const servers = [...new Set(bricks.map(({ server }) => server))];
  const steps = growthSteps(growth, bricks, ending.kind);
  const reasons = [
    growth.trigger,
    describeStopped(growth.volume),
    atHand,
    ...describeGain(growth, sets.length, after),
    noteOfWaste(growth),
    ...effect.notes,
    ...limits,
    missing && `no more than that is possible: ${missing}`,
    describeDirectoryTime(growth),
    ending.note,
    ...settingNotes(steps, 'layout'),
    ...(growth.others ?? []),
    ...servers.map((server) => brickHost(cluster, volume, server).note),
  ].filter((reason) => reason !== null);
  const goal = { kind: 'grow', volume: volume.name, volumeId: volume.id } as const;
  const plan = writePlan(state, cluster, goal, steps, { reasons, before, after, placement });
  const violations = checkGrowth(plan, growth).map(describeViolation);
  if (violations.length === 0) return { kind: 'planned', plan, limits, changed };
  return { kind: 'refused', reasons: violations, limits, limitEndsAt: null, candidates, changed };
}

/** A count that a plan has waited for is younger. */
const freshCountMs = 5 * minuteMs;

/** An operator's request, an emergency and a very slow brick do not wait for a count. */
function noteOfWaste({ cluster, volume }: Growth): string | null {
  const isFresh = cluster.now - (wasteCountedAt(volume) ?? -Infinity) < freshCountMs;
  if (isFresh || !bricksOf(volume).every(({ seen }) => seen?.waste))
    return hasMuchWaste(volume)
      ? `its disks have ${describeDiskWaste(volume)}. ${adviseFreeing(volume)}`
      : null;
  const earlier = hasMuchWaste(volume) ? `; an earlier count found ${describeDiskWaste(volume)}` : '';
  return `the space that no file holds was not counted in the last ${formatDuration(freshCountMs)}${earlier}. To count it: mortar volume usage ${volume.volume.name} --refresh`;
}

/** Why more subvolumes of the volume's shape would not hold more files, in one sentence; null if they would. */
function whyNoGain({ volume }: ClusterVolume): string | null {
  const { members, data, dataBricks } = shapeOf(volume);
  if (members > 0 && data > 0 && dataBricks > 0) return null;
  return `${volume.name} would gain nothing: of the ${counted(members, 'brick')} of a subvolume, as its servers report it, ${Math.max(0, Math.min(data, dataBricks))} hold its files`;
}

/** The plan that grows the filesystems whose devices have grown; null if there are none. A proposal with the same steps is kept. */
export function planInPlace(growth: Growth): PlannedGrowth | null {
  const plan = growInPlace(growth);
  if (plan === null) return null;
  const { proposal = openProposal(growth.state, growth.volume.volume) } = growth;
  if (proposal !== undefined && (proposal.plan.hash === plan.hash || isRestOfCancelled(plan, proposal)))
    return { kind: 'planned', plan: proposal.plan, limits: [], changed: null };
  const changed = 'a filesystem can be expanded in place, which comes first';
  return { kind: 'planned', plan, limits: [], changed: proposal?.status === 'proposed' ? changed : null };
}

/** What `count` more subvolumes achieve, which give the volume the space `after`. */
function describeGain(growth: Growth, count: number, after: Space): string[] {
  const { policy, before } = growth;
  const [from, to] = [inPercent(freePercentOf(before)), inPercent(freePercentOf(after))];
  // An expansion for inodes can add disks that are fuller than the volume.
  const amounts =
    freePercentOf(after) > freePercentOf(before) && from !== to
      ? `${from} to ${to}`
      : `${formatBytes(before.freeBytes)} to ${formatBytes(after.freeBytes)}, which is ${to}`;
  const verb = after.freeBytes > before.freeBytes ? 'raise' : 'change';
  const grown = `${counted(count, 'more subvolume')} ${verb}${count === 1 ? 's' : ''} the free space of the whole volume from ${amounts}; ${describeTarget(policy)}`;
  const bytesPerDay = fillRateOf(growth);
  if (bytesPerDay === null) return [grown];
  const lasting = `at ${formatBytes(Math.round(bytesPerDay))} a day, the whole volume is full in ${formatDuration(wholeLasts(growth, after) ?? 0)} instead of ${formatDuration(wholeLasts(growth, before) ?? 0)}`;
  return [grown, lasting];
}

interface Ending {
  /** The kind of the step; null for none. */
  readonly kind: 'fix-layout' | 'rebalance' | null;
  /** A note about the choice, or null. */
  readonly note: string | null;
}

/**
 * What follows the add-brick step of a growth of `volume`, which then has the space `after`: fix-layout, or a rebalance if the policy asks for
 * one or if a subvolume would stay below its threshold, because new bricks do not empty old ones. `balance.intervalSeconds` does not apply:
 * the new bricks certainly take files. Files do not move while some need a repair.
 */
function endingOf(
  { state, cluster, volume, policy }: Growth,
  added: Space,
  { reserved, after }: ReserveEffect,
): Ending {
  if (policy.rebalance === 'none') return { kind: null, note: null };
  const isAsked = policy.rebalance === 'data';
  const crossed = policy.balance.mode === 'auto' ? crossedLevels(reserved, policy) : [];
  // Promises to shares concern the volume as a whole.
  const stays = crossed.find(({ by }) => by !== 'promised');
  if (!isAsked && stays === undefined) return { kind: 'fix-layout', note: null };
  const why =
    assess({ state, cluster, volume }).obstacles(['move'], closedHealGate({ cluster, volume }))[0] ??
    whyNoInodesToBalance(volume.subvolumes, [{ ...added, bricks: [] }]) ??
    (isAsked || stays?.by === 'inodes' ? null : whyLittleGain(reserved.fullest, after, policy));
  if (why !== null) return { kind: 'fix-layout', note: `only the layout is fixed: ${why}` };
  const note =
    stays && `a rebalance follows: without it, ${volume.volume.name} would still have ${stays.words}`;
  return { kind: 'rebalance', note: note ?? null };
}
