// What an operator or the schedule can ask of the scrubs of a volume. Each function returns its new record, or why it is refused.
import type { Extent, SetScrubs, VolumeScrubs } from '../../../shared/model/volume/scrub-record.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { covers, isProof, scrubsOf } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { crashedSetsOf } from '../redundancy/crashed-bricks.ts';
import { crashIdsOf, hasAll, lookAgain, needsComparison, newJob, type Occasion } from './next-job.ts';
import { whyNoScrub } from './scrub-turns.ts';

export type ScrubAnswer = { readonly record: VolumeScrubs } | { readonly refusal: string };

/** A scrub that is in progress and sees as much goes on. One that could not see the open differences only looks at these again. */
export function requestScrub(
  state: State,
  volume: ClusterVolume,
  readsContent: boolean,
  now: number,
): ScrubAnswer {
  const obstacle = whyNoScrub(volume);
  if (obstacle !== null) return { refusal: obstacle };
  const record = scrubsOf(state, volume.volume);
  const wanted = { readsContent, since: null };
  const sets = mapSets(record, volume, now, (set, occasion) => {
    const { job, last, found, accepted } = set;
    const { crashed } = occasion;
    if (job !== null && job.leastRound === 1 && covers(job, wanted))
      return job.reason === 'schedule' ? { ...set, job: { ...job, reason: 'request' } } : set;
    const mustCompare = needsComparison(crashed);
    const isSettling =
      (last !== null && isProof(last) && hasAll(last.crashes, crashed)) || hasAll(accepted, crashed);
    if (mustCompare && !isSettling ? !readsContent : found !== null && !covers(wanted, found))
      return { ...set, job: job ?? lookAgain(set, occasion) ?? newJob(set, wanted, 'request', now) };
    const crashes = mustCompare ? crashIdsOf(crashed) : [];
    return { ...set, job: { ...newJob(set, wanted, 'request', now), crashes } };
  });
  return { record: { ...withAsked(record, wanted, now), sets } };
}

/** Subvolumes with open differences keep their lists, which the repair needs. */
export function scheduleScrub(record: VolumeScrubs, readsContent: boolean, now: number): VolumeScrubs {
  const wanted = { readsContent, since: null };
  const sets = record.sets.map((set) =>
    set.found === null ? { ...set, job: newJob(set, wanted, 'schedule', now) } : set,
  );
  return { ...withAsked(record, wanted, now), sets };
}

export function cancelScrub(state: State, { volume }: ClusterVolume, now: number): ScrubAnswer {
  const record = scrubsOf(state, volume);
  const sets = record.sets.map((set) => {
    const { job } = set;
    if (job === null || job.reason === 'crash' || job.leastRound > 1) return set;
    // Its crashes are compared again, but only their window.
    const last = { ...job, crashes: [], endedAt: now, result: null, problem: null };
    return { ...set, job: null, last };
  });
  if (sets.some((set, at) => set !== record.sets[at])) return { record: { ...record, sets } };
  return {
    refusal: record.sets.some(({ job }) => job !== null)
      ? 'the comparison after a crash, or of known differences, cannot be cancelled'
      : `no scrub of ${volume.name} is in progress`,
  };
}

/** Ends the crashes and the former differences that no comparison can judge. Known differences cannot be accepted. */
export function acceptUnproved(state: State, volume: ClusterVolume, now: number): ScrubAnswer {
  const record = scrubsOf(state, volume.volume);
  const { name, status } = volume.volume;
  const isComparable = whyNoScrub(volume) === null || status !== 'started';
  const sets = mapSets(record, volume, now, (set, { crashed }) => {
    const { last, found } = set;
    const isFormer = found !== null && last?.result?.differing === 0 && covers(last, found);
    if (found !== null && !isFormer) return set;
    const wasTried = last !== null && hasAll(last.crashes, crashed);
    if (crashed !== undefined && (!isComparable || (wasTried && needsComparison(crashed))))
      return { ...set, found: null, accepted: crashIdsOf(crashed) };
    return isFormer ? { ...set, found: null } : set;
  });
  if (sets.some((set, at) => set !== record.sets[at])) return { record: { ...record, sets } };
  if (record.sets.some(({ found }) => found !== null))
    return { refusal: `the copies of ${name} differ. To repair them: mortar repair copies-differ ${name}` };
  return {
    refusal:
      crashedSetsOf(volume).length > 0
        ? `Mortar has not finished its check of ${name} after the crash`
        : `${name} has no crash that needs to be accepted`,
  };
}

function withAsked(record: VolumeScrubs, { readsContent }: Extent, now: number): VolumeScrubs {
  return { ...record, asked: { metadataAt: now, contentAt: readsContent ? now : record.asked.contentAt } };
}

function mapSets(
  { sets }: VolumeScrubs,
  volume: ClusterVolume,
  now: number,
  change: (set: SetScrubs, occasion: Occasion) => SetScrubs,
): SetScrubs[] {
  const crashes = crashedSetsOf(volume);
  return sets.map((set, at) => {
    const subvolume = volume.subvolumes[at];
    const crashed = crashes.find((each) => each.set === subvolume);
    return subvolume === undefined ? set : change(set, { subvolume, crashed, plans: [], now });
  });
}
