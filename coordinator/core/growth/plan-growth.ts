// Plans the growth of a volume and checks the plan, or gives the reason why there is none. The activation, the preview and the approval all
// use it, so the plan that is shown is the one that runs.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { formatDuration } from '../../../shared/lib/duration.ts';
import type { Candidate, Space } from '../../../shared/model/plan.ts';
import type { Policy } from '../../../shared/model/policy.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { inPercent } from '../cluster/wording.ts';
import { whyFilesStay, whySharded } from '../gates/rebalance-gates.ts';
import { whatIsNotTold } from '../gates/unsupported-volume.ts';
import { whyHealing } from '../gates/volume-gates.ts';
import { whyAddDiverges } from '../membership/allow-list.ts';
import { brickHost } from '../membership/brick-host.ts';
import { type BrickSet, shapeOf } from '../placement/brick-set.ts';
import type { PlacementInput } from '../placement/placement-request.ts';
import { reservationsFor } from '../placement/reservations.ts';
import { checkGrowth } from '../plans/check-growth.ts';
import type { PlanFor, RecordFor } from '../plans/goal-rule.ts';
import { whyNoLongerHolds } from '../plans/plan-holds.ts';
import { mostNotChosen } from '../plans/propose-plan.ts';
import { describeViolation } from '../plans/violation.ts';
import { growthSteps, writePlan } from '../plans/write-plan.ts';
import { fillRateOf, lasts } from './fill-rate.ts';
import { growInPlace } from './grow-in-place.ts';
import { whyLittleGain } from './judge-balance.ts';
import { crossedLevels, type Trigger } from './level.ts';
import { openProposal, startsWithinDay } from './past-growths.ts';
import { describeTarget, freePercentOf, type GrowthSize, sizeGrowth, spaceAfter } from './size-growth.ts';
import { whyBricksAddNothing } from './weigh-quota.ts';

export type GrowthPlan =
  | {
      readonly kind: 'planned';
      /** The volume's open proposal if it still holds; else a new plan. */
      readonly plan: PlanFor<'grow'>;
      readonly limits: readonly string[];
      /** Why the open proposal no longer holds; null if there was none, or if it is `plan`. */
      readonly changed: string | null;
    }
  | {
      readonly kind: 'limited' | 'no-room' | 'refused';
      /** What prevents the growth; one sentence each, at least one. */
      readonly reasons: readonly string[];
      readonly limits: readonly string[];
      readonly limitEndsAt: number | null;
      readonly candidates: Candidate[];
      readonly changed: string | null;
    };

/**
 * Plans the growth of `volume`, whose space is `before`. `trigger` is the first reason of the plan. `proposal` is kept if it still holds;
 * by default it is the volume's open proposal. A new plan lists every slot with its reason, or only those that its record keeps if
 * `isExplained` is false. Without a plan, the slots are listed only if `isExplained`.
 */
export function planGrowth(
  state: State,
  cluster: Cluster,
  growth: {
    volume: ClusterVolume;
    policy: Policy;
    before: Space;
    trigger: string;
    /** Why no cheaper change is enough, one sentence each. */
    others?: readonly string[];
    proposal?: RecordFor<'grow'>;
    isExplained?: boolean;
  },
): GrowthPlan {
  const { volume, policy, before } = growth;
  const proposal = growth.proposal ?? openProposal(state, volume.volume);
  const noGain = whyNoGain(volume) ?? whyBricksAddNothing(volume, policy);
  const inPlace = noGain === null ? planInPlace(state, cluster, growth) : null;
  if (inPlace !== null) return inPlace;
  const refusal = noGain ?? whyAddDiverges(cluster, volume);
  if (refusal !== null) {
    const nothing = { limits: [], limitEndsAt: null, candidates: [], changed: null };
    return { kind: 'refused', reasons: [refusal], ...nothing };
  }
  const input: PlacementInput = {
    cluster,
    volume,
    reserved: reservationsFor(volume.volume, state.plans.values(), proposal),
    minFreePercent: policy.level.freePercent,
    minFreeInodesPercent: policy.level.freeInodesPercent,
    minFreeBytes: Math.ceil((policy.level.freeBytes ?? 0) / shapeOf(volume.volume).dataBricks),
    ...policy.placement,
    ...(growth.isExplained === false && { mostOthers: mostNotChosen }),
  };
  const starts = startsWithinDay(state, volume.volume, cluster.now);
  const bytesPerDay = fillRateOf(state, volume, policy);
  const place = (isExplained: (sets: number) => boolean) =>
    sizeGrowth({ ...input, isExplained, before, policy, starts, bytesPerDay });
  // A proposal that still holds already lists its slots.
  const found = place((sets) => (sets === 0 ? growth.isExplained === true : proposal === undefined));
  const count = found.placement.sets.length;
  const changed = proposal === undefined ? null : whyNoLongerHolds(proposal.plan, input, policy, count);
  if (count === 0) return withoutPlan(found, changed);
  if (proposal !== undefined && changed === null) {
    return { kind: 'planned', plan: proposal.plan, limits: found.limits, changed };
  }
  const size = proposal === undefined ? found : place(() => true);
  const after = spaceAfter(before, shapeOf(volume.volume).members, size.placement.sets);
  const ending = endingOf(state, volume, policy, after, whyHealing(cluster, volume));
  const { sets, candidates, copysets, scatterWidth } = size.placement;
  const bricks = sets.flatMap((set) => set.bricks);
  const steps = growthSteps(cluster, volume, bricks, ending.kind, policy.longWork.throttle);
  const reasons = [
    growth.trigger,
    ...reasonsFor(size, policy, before, after, bytesPerDay),
    ...(ending.note === null ? [] : [ending.note]),
    ...(growth.others ?? []),
    ...namingNotes(cluster, volume, sets),
    ...[whatIsNotTold(volume.volume)].filter((note) => note !== null),
  ];
  const notes = { reasons, before, after, candidates, copysets, scatterWidth };
  const { name, id } = volume.volume;
  const goal = { kind: 'grow', volume: name, volumeId: id } as const;
  const plan = writePlan(state, cluster, goal, steps, notes);
  const violations = checkGrowth(plan, cluster, policy);
  if (violations.length === 0) return { kind: 'planned', plan, limits: size.limits, changed };
  return {
    kind: 'refused',
    reasons: violations.map(describeViolation),
    limits: size.limits,
    limitEndsAt: null,
    candidates,
    changed,
  };
}

/** Notes about the host names of new bricks, once per server. */
function namingNotes(cluster: Cluster, { volume }: ClusterVolume, sets: readonly BrickSet[]): string[] {
  const servers = new Set(sets.flatMap(({ bricks }) => bricks.map(({ server }) => server)));
  return [...servers].flatMap((server) => brickHost(cluster, volume, server).note ?? []);
}

/** Why more subvolumes of the volume's shape would not hold more files, in one sentence; null if they would. */
function whyNoGain({ volume }: ClusterVolume): string | null {
  const { members, data, dataBricks } = shapeOf(volume);
  if (members > 0 && data > 0 && dataBricks > 0) return null;
  return `${volume.name} would gain nothing: of the ${counted(members, 'brick')} of a subvolume, as its servers report it, ${Math.max(0, Math.min(data, dataBricks))} hold its files`;
}

/**
 * The plan that grows the filesystems of `volume` whose devices have grown; null if there are none. An open proposal with the same steps is
 * kept.
 */
export function planInPlace(
  state: State,
  cluster: Cluster,
  growth: Parameters<typeof growInPlace>[2] & { proposal?: RecordFor<'grow'> },
): (GrowthPlan & { readonly kind: 'planned' }) | null {
  const plan = growInPlace(state, cluster, growth);
  if (plan === null) return null;
  const proposal = growth.proposal ?? openProposal(state, growth.volume.volume);
  if (proposal?.plan.hash === plan.hash) {
    return { kind: 'planned', plan: proposal.plan, limits: [], changed: null };
  }
  const changed = 'a filesystem can be expanded in place, which comes first';
  return { kind: 'planned', plan, limits: [], changed: proposal === undefined ? null : changed };
}

function withoutPlan({ placement, limits, limitEndsAt }: GrowthSize, changed: string | null): GrowthPlan {
  const { candidates, missing } = placement;
  if (limits.length > 0)
    return { kind: 'limited', reasons: limits, limits, limitEndsAt, candidates, changed };
  const reasons = [missing ?? 'no slot can take a brick'];
  return { kind: 'no-room', reasons, limits, limitEndsAt, candidates, changed };
}

function reasonsFor(
  size: GrowthSize,
  policy: Policy,
  before: Space,
  after: Space,
  bytesPerDay: number | null,
): string[] {
  const { sets, missing } = size.placement;
  const grown = `${counted(sets.length, 'more subvolume')} ${sets.length === 1 ? 'raises' : 'raise'} the free space of the whole volume from ${inPercent(freePercentOf(before))} to ${inPercent(freePercentOf(after))}; ${describeTarget(policy)}`;
  const lasting =
    bytesPerDay === null
      ? []
      : [
          `at ${formatBytes(Math.round(bytesPerDay))} a day, the whole volume is full in ${formatDuration(lasts(after, bytesPerDay) ?? 0)} instead of ${formatDuration(lasts(before, bytesPerDay) ?? 0)}`,
        ];
  return [
    grown,
    ...lasting,
    ...size.limits,
    ...(missing === null ? [] : [`no more than that is possible: ${missing}`]),
  ];
}

export interface Ending {
  /** The kind of the step; null for none. */
  readonly kind: 'fix-layout' | 'rebalance' | null;
  /** A note about the choice, or null. */
  readonly note: string | null;
}

/**
 * What follows the add-brick step of a growth of `volume`, which then has the space `after`: fix-layout, or a rebalance if the policy asks for
 * one or if a subvolume would stay below its threshold, because new bricks do not empty old ones. `balance.intervalSeconds` does not apply:
 * the new bricks certainly take files. Files do not move while heals are pending (`healing`).
 */
export function endingOf(
  state: State,
  volume: ClusterVolume,
  policy: Policy,
  after: Space,
  healing: string | null,
): Ending {
  if (policy.rebalance === 'none') return { kind: null, note: null };
  const isAsked = policy.rebalance === 'data';
  const stays = policy.balance.mode === 'auto' ? whatStaysFull(volume, policy) : null;
  if (!isAsked && stays === null) return { kind: 'fix-layout', note: null };
  const why =
    healing ??
    whyFilesStay(volume, state.declaration?.cluster ?? null) ??
    (isAsked ? null : whySharded(volume.volume)) ??
    (isAsked || stays?.by === 'inodes' ? null : whyLittleGain(volume.fullest, after, policy));
  return why === null
    ? { kind: 'rebalance', note: stays?.sentence ?? null }
    : { kind: 'fix-layout', note: `only the layout is fixed: ${why}` };
}

/** The first threshold that an old subvolume would still be below. Promises to shares concern the volume as a whole. */
function whatStaysFull(volume: ClusterVolume, policy: Policy): { by: Trigger; sentence: string } | null {
  const crossed = crossedLevels(volume, policy).find(({ by }) => by !== 'promised');
  if (crossed === undefined) return null;
  const { by, words } = crossed;
  return {
    by,
    sentence: `a rebalance follows, because ${volume.volume.name} would otherwise still have ${words}`,
  };
}
