// How far the scrub of a volume is. A subvolume is as far as its slowest brick.
import type { ScrubJob } from '../../../shared/model/volume/scrub-record.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import { partsOf, scrubbedSets } from '../cluster/scrubs.ts';
import type { State } from '../cluster/state.ts';
import { describeExtent, sum } from './describe-scrub.ts';
import { problemOf } from './end-job.ts';
import { scrubTurns, type Turn } from './scrub-turns.ts';

export interface VolumeProgress extends Pick<ScrubJob, 'reason' | 'askedAt'> {
  readonly extent: string;
  readonly percent: number;
  readonly names: number;
  readonly bytes: number;
  readonly timeLeftMs: number | null;
  readonly whyPaused: string | null;
}

/** Null if no scrub is in progress. */
export function scrubProgress(state: State, cluster: Cluster, volume: ClusterVolume): VolumeProgress | null {
  const turns = scrubTurns(state, cluster).filter((turn) => turn.volume.volume.id === volume.volume.id);
  const [first] = turns;
  if (first === undefined) return null;
  const { reason, askedAt } = first.job;
  const done = scrubbedSets(state, volume).flatMap(({ job, last }) =>
    job === null && last?.askedAt === askedAt && last.result ? { ...last.result, percent: 100 } : [],
  );
  const open = turns.map(progressOf);
  const all = [...done, ...open];
  const whyStill = turns.map(({ whyWaits, job, subvolume }) => {
    const problem = whyWaits === null ? problemOf(job, subvolume, state.chores) : undefined;
    return problem === undefined ? whyWaits : `it is tried again after a failure on ${problem}`;
  });
  const jobs = turns.map(({ job }) => job);
  const isRecheck = jobs.every(({ leastRound }) => leastRound > 1);
  return {
    reason,
    askedAt,
    extent: isRecheck ? 'the names that differed or were not judged' : describeExtent(jobs),
    // The last rounds have no measure.
    percent: Math.min(99, Math.floor(sum(all.map(({ percent }) => percent)) / all.length)),
    names: sum(all.map(({ names }) => names)),
    bytes: sum(all.map(({ bytes }) => bytes)),
    timeLeftMs: timeLeft(open),
    whyPaused: whyStill.includes(null) ? null : (whyStill[0] ?? null),
  };
}

function progressOf({ subvolume, job, whyWaits }: Turn) {
  const parts = partsOf(subvolume, job.id).map((part) => part?.progress);
  const times = parts.flatMap((part) => (part?.percent === 100 ? 0 : (part?.leftMs ?? [])));
  return {
    isReading: whyWaits === null,
    percent: Math.min(...parts.map((part) => part?.percent ?? 0)),
    names: Math.min(...parts.map((part) => part?.entries ?? 0)),
    // An arbiter reads none.
    bytes: Math.max(...parts.map((part) => part?.bytes ?? 0)),
    leftMs: times.length === parts.length ? Math.max(...times) : null,
  };
}

/** Subvolumes that wait for their turn are taken to be like those that are read. */
function timeLeft(open: readonly ReturnType<typeof progressOf>[]): number | null {
  const reading = open.filter(({ isReading }) => isReading);
  const times = reading.flatMap(({ leftMs }) => leftMs ?? []);
  const percentLeft = (sets: typeof open): number => sum(sets.map(({ percent }) => 100 - percent));
  if (times.length < reading.length || percentLeft(reading) === 0) return null;
  return Math.round((Math.max(...times) * percentLeft(open)) / percentLeft(reading));
}
