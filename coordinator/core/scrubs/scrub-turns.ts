// Decides which scrubs may read now, and why the others wait. It is derived at each activation, so a scrub resumes automatically.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { minuteMs } from '../../../shared/lib/time.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import { mostBricksInSet } from '../../../shared/model/report/scrub.ts';
import { type ScrubJob, scrubReasons } from '../../../shared/model/volume/scrub-record.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterVolume,
  type Subvolume,
  volumeById,
} from '../cluster/cluster.ts';
import { openPlansFor } from '../cluster/plan-index.ts';
import { type ScrubbedSet, scrubbedSets } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { freshReportsOf, isRebalancing } from '../cluster/volume-reports.ts';
import { listBricks, listed } from '../cluster/wording.ts';
import { onlyAwaitsEnd } from '../execution/concurrent-plans.ts';
import { healBacklog, isBacklog } from '../gates/heal-backlog.ts';
import { whyUnsupported } from '../gates/unsupported-volume.ts';
import { whyMoveUnsettled } from '../gates/volume-gates.ts';
import { policyOf } from '../plans/policy-of.ts';
import { whyOtherRelease } from '../pool/one-release.ts';
import { hasCrashed } from '../redundancy/crashed-bricks.ts';
import { filledShare, incompleteBricks } from '../redundancy/unfilled-bricks.ts';

export interface Turn extends ScrubbedSet {
  readonly volume: ClusterVolume;
  readonly job: ScrubJob;
  /** In one sentence; null if it may read. */
  readonly whyWaits: string | null;
  /** Set if it only waits for other scrubs. */
  readonly isQueued?: true;
}

/** How many bricks of a server may be read at once. The rate is limited for each. */
const mostAtOnce = { crash: 4, heal: 4, recheck: 4, request: 4, schedule: 1 } as const;
/** Heals that never end may need a repair that waits for the proof after a crash. Their entries are not judged. */
const healWaitMs = minuteMs;
/** So many cause no load. Stuck ones must not prevent all scrubs. */
const fewHeals = 64;

/** All scrubs that have not ended, the most urgent first. */
export function scrubTurns(state: State, cluster: Cluster): readonly Turn[] {
  return turnsOf(cluster, state);
}

const turnsOf = memoize((cluster: Cluster, state: State): readonly Turn[] => {
  const open = [...(state.scrubs?.values() ?? [])].flatMap(({ volumeId, sets }) => {
    const volume = sets.some(({ job }) => job !== null) ? volumeById(cluster, volumeId) : undefined;
    if (volume === undefined) return [];
    return scrubbedSets(state, volume).flatMap(({ job, ...set }) => (job ? { ...set, job, volume } : []));
  });
  open.sort(
    ({ job: a }, { job: b }) =>
      scrubReasons.indexOf(a.reason) - scrubReasons.indexOf(b.reason) ||
      a.askedAt - b.askedAt ||
      compareText(a.id, b.id),
  );
  const reading = new Map<string, number>();
  const ofVolume = memoize((volume: ClusterVolume) => whyVolumeWaits(state, cluster, volume));
  return open.map((turn): Turn => {
    const { volume, subvolume, job } = turn;
    const why = ofVolume(volume) ?? whySetWaits(volume, subvolume, job, cluster.now);
    if (why !== null) return { ...turn, whyWaits: why };
    const servers = subvolume.bricks.flatMap(({ server }) => server?.name ?? []);
    const full = servers.find((server) => (reading.get(server) ?? 0) >= mostAtOnce[job.reason]);
    if (full !== undefined)
      return { ...turn, whyWaits: `other bricks of ${full} are scrubbed first`, isQueued: true };
    for (const server of servers) reading.set(server, (reading.get(server) ?? 0) + 1);
    return { ...turn, whyWaits: null };
  });
});

/** Why the volume cannot be scrubbed as it is, in one sentence; null if it can. */
export function whyNoScrub(whole: ClusterVolume): string | null {
  const { volume, subvolumes } = whole;
  if (volume.kind === 'distribute') return `${volume.name} has no copies to compare`;
  if (volume.status !== 'started') return `${volume.name} is not started`;
  if (subvolumes.some(({ bricks }) => bricks.length > mostBricksInSet))
    return `${volume.name} has more than ${mostBricksInSet} bricks in a subvolume`;
  const lacking = bricksOf(whole).filter(({ server }) => server === null);
  if (lacking.length === 0) return whyUnsupported(volume);
  const names = new Set(lacking.map(({ brick }) => brick.host));
  return `a scrub needs an agent on ${listed([...names])}`;
}

/** For each brick; null for no limit. After a crash, clients may read wrong files until the comparison has ended. */
export function rateOf(state: State, volume: Volume, reason?: ScrubJob['reason']): number | null {
  return reason === 'crash' ? null : policyOf(state, volume.name).scrub.bytesPerSecond;
}

export function repairsDifferences({ plan: { goal } }: PlanRecord): boolean {
  return goal.kind === 'repair' && goal.code === 'copies-differ';
}

export function isRepairing(record: PlanRecord): boolean {
  return repairsDifferences(record) && isUnderWay(record.status) && !onlyAwaitsEnd(record);
}

/** Other plans do not count, because they may be waiting for the proof. */
function whyVolumeWaits(state: State, cluster: Cluster, whole: ClusterVolume): string | null {
  const { volume } = whole;
  if (state.intent.isFrozen) return 'the cluster is frozen';
  const outdated = whyOtherRelease(
    cluster,
    bricksOf(whole).flatMap(({ server }) => server?.name ?? []),
    true,
  );
  if (outdated !== null) return outdated;
  if (freshReportsOf(cluster.servers, volume).some(isRebalancing))
    return 'a rebalance or a removal of bricks is running';
  // Its copies can differ until then. A brick that is down may need a proof for its replacement.
  const unsettled = whyMoveUnsettled(whole);
  if (unsettled !== null && bricksOf(whole).every(({ isUp }) => isUp)) return unsettled;
  const repair = openPlansFor(state, volume).find(isRepairing);
  return repair === undefined ? whyNoScrub(whole) : `the repair ${repair.plan.id} is in progress`;
}

function whySetWaits(
  { volume }: ClusterVolume,
  { bricks }: Subvolume,
  job: ScrubJob,
  now: number,
): string | null {
  const away = bricks.filter(({ isUp, server }) => isUp !== true || !server?.isFresh || !server.gluster);
  if (away.length > 0) return `${listBricks(away)} must be up`;
  const crashed = bricks.filter(hasCrashed);
  if (crashed.some(({ seen }) => !job.crashes.includes(seen?.crash?.id ?? '')))
    return `${listBricks(crashed)} must be healed after a crash`;
  const hasWaited = Math.abs(now - job.askedAt) >= healWaitMs;
  // One file that cannot be healed keeps a rebuild from ending.
  const isNearlyFilled = (member: ClusterBrick) => hasWaited && (filledShare(member, bricks) ?? 0) >= 0.99;
  const unfilled = incompleteBricks(bricks).filter((member) => !isNearlyFilled(member));
  if (unfilled.length > 0) return `${listBricks(unfilled)} must be filled by a heal`;
  const isUrgent = job.reason === 'crash' || job.leastRound > 1;
  if (isUrgent && hasWaited) return null;
  // A busy dispersed set always has a few marks, and the bricks judge marked names themselves.
  const backlog = healBacklog(volume.kind, bricks).filter(({ seen }) =>
    hasWaited ? (seen?.pendingHeals ?? 0) > fewHeals : isBacklog(volume.kind, seen?.pendingHeals ?? 0),
  );
  return backlog.length > 0 ? `heals are pending on ${listBricks(backlog)}` : null;
}
