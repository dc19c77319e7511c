// Decides when a brick counts its waste. A count reads every inode once, so there must be a reason: the volume is low or has a trash, the
// walk has found orphans, an operator has asked for the usage, or an expansion is about to start or to be proposed.
import { dayMs, minuteMs } from '../../../shared/lib/time.ts';
import { isUnderWay } from '../../../shared/model/plan/plan.ts';
import type { BrickWaste } from '../../../shared/model/report/waste.ts';
import { isOptionOn } from '../../../shared/model/volume/volume.ts';
import { type Chore, type ChoreStep, type Chores, subjectOf } from '../cluster/chore.ts';
import { bricksOf, type Cluster, type ClusterBrick, type ClusterVolume } from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { unaskedTable } from './unasked-table.ts';

const { rests } = unaskedTable['count-waste'];
/** A brick whose last count took less counts again at any news. */
const quickMs = 10_000;
/** An expansion only waits for a brick whose last count took less. */
const awaitedMs = 2 * minuteMs;
/** A slower brick rests so many times as long as its count took. */
const restFactor = 50;

export function dueCounts(state: State, cluster: Cluster, chores: Chores): ChoreStep[] {
  const { now } = cluster;
  return cluster.volumes.flatMap((whole) => {
    const { name, id } = whole.volume;
    const members = bricksOf(whole);
    const lowSince = state.crossedSince.get(name);
    const refreshedAt = usageAskedAt(whole);
    const isStale = ({ seen }: ClusterBrick): boolean => (seen?.waste?.count?.askedAt ?? 0) < refreshedAt;
    const hasReason =
      isOptionOn(whole.volume, 'features.trash', false) || members.some(showsWaste) || members.some(isStale);
    if (lowSince === undefined && !hasReason) return [];
    if (!mayCount(state, whole)) return [];
    const occasion = {
      now,
      lowSince,
      refreshedAt,
      askedAt: state.volumeTurns?.get(id)?.result?.countAskedAt,
    };
    // All bricks count when one has a reason, because a repair needs them all.
    const removed = members.reduce((sum, member) => sum + removedOn(member), 0);
    return members.flatMap(({ brick: { path }, server, seen }) => {
      if (server === null || seen?.waste === undefined || seen.waste.isCounting) return [];
      const on = { server: server.name, volume: name, volumeId: id, path };
      const step = { kind: 'count-waste', ...on, askedAt: now, removed } as const;
      return isDue(seen.waste, chores.get(subjectOf(step)), { ...occasion, removed }) ? step : [];
    });
  });
}

/** How long the last count took on each brick whose count since `askedAt` (ms since 1970) is missing, and may end soon. */
export function awaitedCounts(volume: ClusterVolume, askedAt: number): number[] {
  return bricksOf(volume).flatMap(({ seen }) =>
    seen?.waste !== undefined && isAwaited(seen.waste, askedAt) ? (seen.waste.count?.tookMs ?? 0) : [],
  );
}

/** When an operator last asked for a scan of the usage; 0 for never. */
function usageAskedAt(volume: ClusterVolume): number {
  return Math.max(0, ...bricksOf(volume).map(({ seen }) => seen?.usageRefresh?.askedAt ?? 0));
}

function isAwaited({ count }: BrickWaste, askedAt: number): boolean {
  return count === undefined || (count.askedAt < askedAt && count.tookMs < awaitedMs);
}

interface Occasion {
  readonly now: number;
  readonly lowSince: number | undefined;
  /** Since when an expansion waits for a count. */
  readonly askedAt: number | undefined;
  readonly refreshedAt: number;
  readonly removed: number;
}

function isDue(
  waste: BrickWaste,
  last: Chore | undefined,
  { now, lowSince, askedAt, refreshedAt, removed }: Occasion,
): boolean {
  const { count } = waste;
  const ordered = last?.order.step.kind === 'count-waste' ? last.order.step : undefined;
  const orderedAt = ordered?.askedAt ?? count?.askedAt;
  if (orderedAt === undefined || orderedAt > now) return true;
  if (orderedAt < refreshedAt && refreshedAt <= now) return true;
  if (askedAt !== undefined && orderedAt < askedAt && isAwaited(waste, askedAt)) return true;
  const ageMs = now - orderedAt;
  const isRefusedAgain = last?.isRetry && last.outcome?.kind !== 'done';
  if (count === undefined || count.askedAt < orderedAt)
    return ageMs >= (waste.hasFailed || isRefusedAgain ? rests.failed : rests.unfinished);
  const isNews = orderedAt < (lowSince ?? 0) || removed > (ordered?.removed ?? 0);
  if (isNews && count.tookMs < quickMs) return true;
  // Waste can come and go without a change of the free space, and a proposal or the advice to add disks relies on the count.
  const usualMs = lowSince === undefined ? dayMs : rests.usual;
  return ageMs >= Math.max(restFactor * count.tookMs, isNews ? 0 : usualMs);
}

/** A count asks all bricks, and would replace the list of a running repair. */
function mayCount(state: State, whole: ClusterVolume): boolean {
  return (
    bricksOf(whole).every(({ isUp, server }) => isUp === true && server?.isFresh === true) &&
    whyUnsupported(whole.volume) === null &&
    !openPlansFor(state, whole.volume).some(({ status }) => isUnderWay(status))
  );
}

function showsWaste(member: ClusterBrick): boolean {
  const { walk, waste } = member.seen ?? {};
  return (
    waste?.count?.trash !== undefined ||
    removedOn(member) > 0 ||
    (walk?.usage?.orphans.count ?? 0) > 0 ||
    (waste?.count?.parts.length ?? 0) > 0
  );
}

/** The confirmed gfid links without a name. */
export function removedOn({ seen }: ClusterBrick): number {
  return seen?.walk?.tampered.find(({ kind }) => kind === 'removed')?.count ?? 0;
}
