// One activation of all scrubs: it stores results, and begins those that a crash, a heal, a repair or the schedule asks for.
import { hourMs } from '../../../shared/lib/time.ts';
import type { ScrubTimes, SetScrubs, VolumeScrubs } from '../../../shared/model/volume/scrub-record.ts';
import { type Cluster, type ClusterVolume, volumeById } from '../cluster/cluster.ts';
import { plansFor } from '../cluster/plan-index.ts';
import { scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { isAnyGlusterdOnline, whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { type CrashedSet, crashedSets } from '../redundancy/crashed-bricks.ts';
import { advanceJob } from './end-job.ts';
import { beforeHeal, crashIdsOf, hasAll, nextJob } from './next-job.ts';
import { missingWrites, owedJob, withOwedScrub } from './owed-scrub.ts';
import { scheduleScrub } from './request-scrub.ts';
import { nextScrub } from './schedule-scrubs.ts';
import { scrubTurns, whyNoScrub } from './scrub-turns.ts';

/** The records that have changed. */
export function followScrubs(state: State, cluster: Cluster): VolumeScrubs[] {
  const crashes = Map.groupBy(crashedSets(cluster), ({ volume }) => volume);
  const changed = cluster.volumes.flatMap((volume) => {
    const stored = state.scrubs?.get(volume.volume.id);
    const crashed = crashes.get(volume) ?? [];
    const isOpen =
      crashed.length > 0 ||
      stored?.sets.some(({ job, found, owed }) => job ?? found ?? owed) ||
      volume.subvolumes.some((set) => missingWrites(volume, set).length > 0);
    const followed = isOpen ? followVolume(state, cluster, volume, crashed) : stored;
    const record = (crashed.length === 0 && scheduled(state, volume, followed, cluster.now)) || followed;
    return record === undefined || record === stored ? [] : record;
  });
  return [...changed, ...ofDeletedVolumes(state, cluster)];
}

function followVolume(
  state: State,
  cluster: Cluster,
  volume: ClusterVolume,
  crashes: readonly CrashedSet[],
): VolumeScrubs | undefined {
  const { now } = cluster;
  const record = scrubsOf(state, volume.volume);
  const plans = plansFor(state, volume.volume);
  const canScrub = whyNoScrub(volume) === null;
  const sets = record.sets.map((before, at) => {
    const subvolume = volume.subvolumes[at];
    if (subvolume === undefined) return before;
    const crashed = crashes.find(({ set }) => set === subvolume);
    const turn = scrubTurns(state, cluster).find((each) => each.subvolume === subvolume);
    const advanced = advanceJob(before, subvolume, { chores: state.chores, now, turn });
    const set = withBlindSpot(beforeHeal(advanced, crashed), crashed, now);
    if (!canScrub) return set;
    const occasion = { subvolume, crashed, plans, now };
    const owing = withOwedScrub(set, volume, occasion);
    const job = nextJob(owing, occasion) ?? owedJob(owing, occasion);
    return job === owing.job ? owing : { ...owing, job };
  });
  if (sets.every((set, at) => set === record.sets[at]))
    return state.scrubs?.has(record.volumeId) ? record : undefined;
  return { ...record, sets, proved: provedBy(sets, record.proved) };
}

function withBlindSpot(set: SetScrubs, crashed: CrashedSet | undefined, now: number): SetScrubs {
  if (crashed === undefined || crashed.survivors.length > 0 || hasAll(set.blindSpot?.crashes, crashed))
    return set;
  const since = Math.min(...crashed.crashed.map(({ crash }) => crash.since));
  const until = Math.max(...crashed.crashed.map(({ crash }) => crash.at));
  return { ...set, blindSpot: { since, until, noticedAt: now, crashes: crashIdsOf(crashed) } };
}

function provedBy(sets: readonly SetScrubs[], before: ScrubTimes): ScrubTimes {
  const oldest = (key: keyof ScrubTimes): number | null => {
    const times = sets.flatMap(({ proved, found }) => (found === null ? (proved[key] ?? []) : []));
    return times.length === sets.length ? Math.min(...times) : before[key];
  };
  return { metadataAt: oldest('metadataAt'), contentAt: oldest('contentAt') };
}

/** The record with the scrub that is due; null if none is. */
function scheduled(
  state: State,
  volume: ClusterVolume,
  followed: VolumeScrubs | undefined,
  now: number,
): VolumeScrubs | null {
  if (volume.volume.kind === 'distribute' || state.intent.isFrozen) return null;
  const next = nextScrub(state, volume.volume, now);
  if (next === null || next.at > now || whyNoScrub(volume) !== null) return null;
  // A change of this activation is stored first.
  if (followed !== state.scrubs?.get(volume.volume.id) || followed?.sets.some(({ job }) => job)) return null;
  return scheduleScrub(scrubsOf(state, volume.volume), next.readsContent, now);
}

function ofDeletedVolumes(state: State, cluster: Cluster): VolumeScrubs[] {
  const gone = [...(state.scrubs?.values() ?? [])].filter(({ volumeId }) => !volumeById(cluster, volumeId));
  const isCertain =
    gone.length > 0 &&
    cluster.now - state.steadySince >= hourMs &&
    isAnyGlusterdOnline(cluster) &&
    cluster.servers.every(
      (server) => server.role === 'client' || (server.isFresh && whyVolumesUnknown(cluster, server) === null),
    );
  return isCertain ? gone.map((record) => ({ ...record, sets: [] })) : [];
}
