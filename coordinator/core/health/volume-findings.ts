// Findings about volumes: different configurations on the servers, low space in them or their shares, and expansions that are not possible.

import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { Finding } from '../../../shared/model/finding.ts';
import { isUnbalanced } from '../../../shared/model/is-unbalanced.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Share } from '../../../shared/model/share.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import { brickSpec, type Cluster, type ClusterVolume, volumeByName } from '../cluster/cluster.ts';
import type { GrowthConclusion } from '../cluster/conclusion.ts';
import { type Member, membersAmong } from '../cluster/members.ts';
import { shareUseOf } from '../cluster/share-use.ts';
import type { State } from '../cluster/state.ts';
import { whyHalfAdded } from '../cluster/unread.ts';
import { memoizeVolume } from '../cluster/volume-cache.ts';
import { freshReportsOf } from '../cluster/volume-reports.ts';
import { freeInodesPercentOf, knownPartOf } from '../cluster/volume-space.ts';
import { inPercent, listed } from '../cluster/wording.ts';
import { whyNotStarted } from '../decisions/approve-plan.ts';
import { isHeldUp } from '../execution/concurrent-plans.ts';
import { whySharded, whyUnmovable } from '../gates/rebalance-gates.ts';
import { areInodesEven } from '../gates/spread-evenly.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { whyRemovalOpen } from '../gates/volume-gates.ts';
import { crossedLevels, describeFullest, type Trigger } from '../growth/level.ts';
import { lastRefusedRebalance, whyUseless } from '../growth/past-rebalances.ts';
import { describeLowQuota } from '../growth/weigh-quota.ts';
import {
  allowCommand,
  allowListToSet,
  allowOption,
  differInAllowListAlone,
  whyAddCrashes,
} from '../membership/allow-list.ts';
import { inMixedPools } from '../membership/mixed-versions.ts';
import { reportingMembersOf } from '../membership/pool.ts';
import { policyOf } from '../plans/policy-of.ts';
import { makeFinding } from './make-finding.ts';
import { hasAdvancingPlan, isBeingChanged } from './plan-findings.ts';

/** Below this, some writes fail soon: a fast writer fills the rest within seconds. */
const fullPercent = 5;

export function volumeFindings(
  state: State,
  cluster: Cluster,
  conclusions: readonly GrowthConclusion[],
): Finding[] {
  const byName = Map.groupBy(conclusions, ({ decision }) => decision.volume);
  return [
    ...cluster.volumes.flatMap((volume) => [
      ...findDivergence(state, cluster, volume),
      ...findFull(state, cluster, volume, byName.get(volume.volume.name)?.[0]),
      ...findLowQuota(state, volume),
      ...findRemoval(state, volume),
      ...findUnsupported(volume),
      ...findAllowLists(cluster, volume),
    ]),
    ...conclusions.flatMap(findObstacle),
    ...state.shares.flatMap((share) => findFullShare(share, cluster)),
  ];
}

/** Leaving bricks get no new files, and the volume cannot be changed. A plan that could not be stopped leaves it in this state. */
function findRemoval(state: State, { volume }: ClusterVolume): Finding[] {
  const sentence = whyRemovalOpen(volume);
  if (sentence === null || isBeingChanged(state, volume)) return [];
  const leaving = volume.bricks.filter(({ isLeaving }) => isLeaving === true).map(brickSpec);
  return [makeFinding('removal-open', volume.name, sentence, { BRICK: leaving.join(' ') })];
}

function findUnsupported({ volume }: ClusterVolume): Finding[] {
  const sentence = whyUnsupported(volume);
  return sentence === null ? [] : [makeFinding('volume-unsupported', volume.name, sentence)];
}

function findAllowLists(cluster: Cluster, clusterVolume: ClusterVolume): Finding[] {
  const { name, id, options } = clusterVolume.volume;
  // With half-added bricks, setting the option would split the configuration.
  if (options[allowOption] === undefined || whyHalfAdded(cluster.servers, id) !== null) return [];
  const value = allowListToSet(cluster, clusterVolume);
  if (value === null) {
    const why = whyAddCrashes(cluster, clusterVolume);
    return why === null ? [] : [makeFinding('allow-list-incomplete', name, why)];
  }
  const sentence = `${allowOption} of ${name} differs between the servers: the peers will reject the next server on which glusterd restarts. Run first: ${allowCommand(name, value)}`;
  return [makeFinding('allow-lists-differ', name, sentence)];
}

function findDivergence(state: State, cluster: Cluster, seen: ClusterVolume): readonly Finding[] {
  const { volume, isConsistent } = seen;
  if (isConsistent !== false || differInAllowListAlone(cluster, seen)) return [];
  // While a plan changes the volume, some servers report the change earlier than others; the plan monitors that.
  if (hasAdvancingPlan(state, cluster, volume)) return [];
  return describeDivergence(
    volume,
    membersAmong(cluster.servers),
    serversWithout(cluster, seen),
    inMixedPools(cluster.servers),
  );
}

const describeDivergence = memoizeVolume(
  (
    volume: Volume,
    members: readonly Member[],
    without: readonly string[],
    mixed: ReadonlySet<string>,
  ): readonly Finding[] => {
    const reports = freshReportsOf(members, volume);
    if (reports.length === 0) return [];
    const versions = reports.map(
      ({ server, volume: { bricks, version, checksum } }) =>
        `${server.name} has ${counted(bricks.length, 'brick')}, version ${version ?? 'unknown'}, checksum ${checksum ?? 'unknown'}`,
    );
    const all = [...versions, ...without.map((name) => `${name} does not have it`)];
    const sentence = `the servers have different configurations of ${volume.name}: ${listed(all, 8)}`;
    if (reports.some(({ server }) => mixed.has(server.name)))
      return [makeFinding('volume-diverged', volume.name, sentence, { as: 'mixed-pool' })];
    const differing = oddOneOf([
      ...reports.map((report) => [report.server.name, generationOf(report.volume)] as const),
      ...without.map((name) => [name, ''] as const),
    ]);
    if (differing === null) return [makeFinding('volume-diverged', volume.name, sentence)];
    const as = without.some((name) => name === differing) ? 'one-lacks-it' : 'one-differs';
    return [makeFinding('volume-diverged', volume.name, sentence, { as, SERVER: differing })];
  },
);

/** The online members of the volume's pool whose glusterd does not have the volume. */
export function serversWithout(cluster: Cluster, volume: ClusterVolume): readonly string[] {
  return onlineExcept(reportingMembersOf(cluster, volume), volume.knownBy);
}

const onlineExcept = memoizeLast(
  (members: readonly Member[], names: readonly string[]): readonly string[] => {
    const excluded = new Set(names);
    return members.filter(({ name, isFresh }) => isFresh && !excluded.has(name)).map(({ name }) => name);
  },
);

/** Cached, because servers share equal volumes. */
const generationOf = memoize(
  ({ version, checksum, bricks }: Volume): string => `${version} ${checksum} ${hashOfBricks(bricks)}`,
);
const hashOfBricks = memoize((bricks: Volume['bricks']): string =>
  sha256Hex(bricks.map(brickSpec).join(' ')),
);

/** The only server that differs from all others, if these are at least two; null if it is unclear which is right. */
function oddOneOf(all: readonly (readonly [server: string, generation: string])[]): string | null {
  const groups = [...Map.groupBy(all, ([, each]) => each).values()].sort((a, b) => a.length - b.length);
  const [odd, others] = groups;
  return groups.length === 2 && odd?.length === 1 && (others?.length ?? 0) > 1 ? (odd[0]?.[0] ?? null) : null;
}

function findFull(
  state: State,
  cluster: Cluster,
  whole: ClusterVolume,
  conclusion: GrowthConclusion | undefined,
): Finding[] {
  const { name } = whole.volume;
  const policy = policyOf(state, name);
  const volume = knownPartOf(whole);
  const isSeen = volume.subvolumes.length === whole.subvolumes.length;
  // An offline server still has its data, so its last report shows whether the space is balanced.
  const lastKnown = whole.space === null ? volume : whole;
  const hasEnough = isUnbalanced(lastKnown, policy.level);
  const { fullest } = volume;
  const decision = conclusion?.decision;
  const planned = detailsOfPlan(state, cluster.now, decision?.plan);
  const obstacle = conclusion && whyHeldBack(state, cluster, conclusion);
  // The version of an offline server is unknown, which is no lasting obstacle.
  const whyStaying = () => (isSeen ? whyUnmovable(whole, state.declaration?.cluster ?? null) : null);
  const stayingAs = whySharded(whole.volume) === null ? 'unmovable' : 'sharded';
  /** A rebalance adds no space for shares. */
  const detailsFor = (by: Trigger) => {
    // An obstacle also prevents the approval of a proposal.
    if (planned !== null && (planned.as !== 'proposed' || obstacle === undefined)) return planned;
    if (whyUnsupported(whole.volume) !== null) return { as: 'unsupported' };
    if (obstacle !== undefined) return { as: 'held-back' };
    const isForInodes = by === 'inodes';
    const isUnbalanced = isForInodes ? !areInodesEven(whole.subvolumes) : hasEnough && by !== 'promised';
    const isUseful = isUnbalanced && whyUseless(state, whole, isForInodes) === null;
    if (!isUseful && conclusion?.isRebalanceUseful !== true) {
      const obstacle = conclusion && obstacleOf(conclusion);
      return obstacle ? { as: obstacle } : {};
    }
    if (whyStaying() !== null) return { as: stayingAs };
    const isRefused = lastRefusedRebalance(state, whole.volume, cluster.now) !== undefined;
    return { as: isRefused ? 'cancelled' : 'unbalanced' };
  };
  const found = (code: 'volume-full' | 'volume-low-on-space', words: string, by: Trigger): Finding[] => {
    const details = detailsFor(by);
    const heldBack = obstacle === undefined ? '' : `, and cannot be changed now: ${obstacle}`;
    const staying = details.as === stayingAs ? `, and its files cannot be moved: ${whyStaying()}` : '';
    return [makeFinding(code, name, `${name} has ${words}${heldBack}${staying}`, details)];
  };
  if (fullest !== null && (fullest.freePercent ?? 0) < fullPercent)
    return found('volume-full', describeFullest(fullest), 'percent');
  // Promises to shares concern all subvolumes.
  const levels = crossedLevels(volume, policy).filter(({ by }) => isSeen || by !== 'promised');
  const inodes = levels.find((level) => level.by === 'inodes');
  if (inodes !== undefined && (freeInodesPercentOf(inodes.fullest) ?? 100) < fullPercent)
    return found('volume-full', inodes.words, 'inodes');
  const [crossed] = levels;
  // One subvolume may stay slightly below the threshold while the volume as a whole has enough space: no action is needed.
  const needsNothing = isSeen ? decision?.kind === 'nothing-to-do' : hasEnough;
  if (crossed === undefined || (needsNothing && !hasEmptierSubvolume(lastKnown))) return [];
  return found('volume-low-on-space', crossed.words, crossed.by);
}

/** What prevents a change of the volume, unless it has a finding of its own, as a reached limit does. */
function whyHeldBack(
  state: State,
  cluster: Cluster,
  { decision, limits }: GrowthConclusion,
): string | undefined {
  if (decision.kind === 'blocked') return limits.length === 0 ? decision.reasons[0] : undefined;
  // These decisions do not check an open proposal.
  const isUnchecked = decision.kind === 'off' || decision.kind === 'waiting';
  const record = isUnchecked && decision.plan !== null ? state.plans.get(decision.plan) : undefined;
  return record?.status === 'proposed' ? (whyNotStarted(state, cluster, record) ?? undefined) : undefined;
}

/** The advice for a volume whose current plan `id` gives it space, or null. */
function detailsOfPlan(
  { plans }: State,
  now: number,
  id: PlanId | null = null,
): { as: string; PLAN: PlanId } | null {
  const record = id === null ? undefined : plans.get(id);
  if (record === undefined) return null;
  const { status, plan, steps } = record;
  const isOpen = status === 'proposed' || status === 'running' || status === 'paused';
  const givesSpace = ['grow', 'add-disks', 'rebalance'].includes(plan.goal.kind);
  const isStalled = status === 'running' && steps.some((progress) => isHeldUp(progress, now));
  return isOpen && givesSpace ? { as: isStalled ? 'stalled' : status, PLAN: plan.id } : null;
}

/** A subvolume with this many percentage points more free space could take files of the fullest one. */
const unbalancedPercent = 20;

function hasEmptierSubvolume({ subvolumes, fullest }: ClusterVolume): boolean {
  const least = (fullest?.freePercent ?? 100) + unbalancedPercent;
  return subvolumes.some(({ freePercent }) => freePercent !== null && freePercent >= least);
}

/** If the quota is used up, free space on the bricks does not help clients. */
function findLowQuota(state: State, whole: ClusterVolume): Finding[] {
  const volume = knownPartOf(whole);
  const { name } = volume.volume;
  const full = describeLowQuota(volume, fullPercent);
  if (full !== null) return [makeFinding('quota-full', name, `${name} has ${full}`)];
  const { freePercent } = policyOf(state, name).level;
  const low = describeLowQuota(volume, freePercent);
  return low === null ? [] : [makeFinding('quota-low', name, `${name} has ${low}, below ${freePercent}%`)];
}

function findObstacle(conclusion: GrowthConclusion): Finding[] {
  const code = obstacleOf(conclusion);
  if (code === null) return [];
  const { volume, sentence } = conclusion.decision;
  const details = conclusion.isRebalanceUseful ? { as: 'unbalanced' } : {};
  return [makeFinding(code, volume, sentence, details)];
}

/** The code of the finding about what prevents an expansion; null if there is none. */
function obstacleOf({ decision, limits }: GrowthConclusion): 'no-room-to-grow' | 'limit-reached' | null {
  if (decision.kind === 'no-room') return 'no-room-to-grow';
  return decision.kind === 'blocked' && limits.length > 0 ? 'limit-reached' : null;
}

/** The clients of a full share cannot write, however much space the volume has. */
function findFullShare({ name, volume, size }: Share, cluster: Cluster): Finding[] {
  const real = volumeByName(cluster, volume);
  const used = real === undefined ? null : (shareUseOf(real, name)?.usedBytes ?? null);
  if (used === null) return [];
  const freePercent = (100 * Math.max(0, size - used)) / size;
  if (freePercent >= fullPercent) return [];
  const sentence = `the share ${name} of ${volume} has ${inPercent(freePercent)} free of ${formatBytes(size)}`;
  return [makeFinding('share-full', name, sentence, { VOLUME: volume, NAME: name })];
}
