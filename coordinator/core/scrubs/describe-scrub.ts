// Says what the scrubs of a volume have shown, and what they cannot know. Findings, the journal and the API use the same sentences.
import { counted } from '../../../shared/lib/counted.ts';
import { atTime } from '../../../shared/lib/time.ts';
import { mostDifferences } from '../../../shared/model/report/scrub.ts';
import {
  type BlindSpot,
  type EndedJob,
  type ScrubJob,
  type SetScrubs,
  unjudgedKinds,
} from '../../../shared/model/volume/scrub-record.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { countUnjudged, type Scrubs, scrubsOf } from '../cluster/scrubs.ts';
import { listed } from '../cluster/wording.ts';

export const verdicts = ['none', 'equal', 'differ', 'unproved', 'failed', 'cancelled'] as const;
type Verdict = (typeof verdicts)[number];

const shownPaths = 3;
const unjudgedWords = {
  busy: 'kept changing',
  healing: 'had pending heals',
  unreadable: 'could not be read',
};

/** What the last scrubs of all subvolumes mean together. Subvolumes that have had none are left out. */
export function judgeScrubs(state: Scrubs, volume: ClusterVolume): { verdict: Verdict; sentence: string } {
  const { name } = volume.volume;
  const { sets } = scrubsOf(state, volume.volume);
  if (sets.some(({ found }) => found))
    return { verdict: 'differ', sentence: describeDifferences(state, volume) };
  const ended = sets.flatMap(({ last }) => last ?? []);
  if (ended.length === 0)
    return { verdict: 'none', sentence: `the present copies of ${name} have not been compared` };
  const problem = ended.find((last) => last.problem !== null)?.problem;
  if (problem) return { verdict: 'failed', sentence: `the last scrub of ${name} failed on ${problem}` };
  const results = ended.flatMap(({ result }) => result ?? []);
  if (results.length < ended.length)
    return { verdict: 'cancelled', sentence: `the last scrub of ${name} was cancelled` };
  const part = ended.length < sets.length ? ` in ${ended.length} of ${sets.length} subvolumes` : '';
  const names = counted(sum(results.map((result) => result.names)), 'name');
  const compared = `${names}${part}: ${describeExtent(ended)}`;
  if (sum(results.map(countUnjudged)) === 0)
    return { verdict: 'equal', sentence: `the copies of ${name} were equal (${compared})` };
  return {
    verdict: 'unproved',
    sentence: `no difference was found in ${name} (${compared}), but the copies are not proved equal: ${describeUnjudged(ended)}`,
  };
}

/** The least that all of `jobs` compare. */
export function describeExtent(jobs: readonly ScrubJob[]): string {
  if (!jobs.every(({ readsContent }) => readsContent)) return 'metadata';
  const since = Math.max(...jobs.map((job) => job.since ?? -1));
  return since < 0 ? 'metadata and content' : `metadata, and the content of changes since ${atTime(since)}`;
}

function describeDifferences(state: Scrubs, { volume }: ClusterVolume): string {
  const open = scrubsOf(state, volume).sets.flatMap(({ found, last }) => (found ? { ...found, last } : []));
  const count = sum(open.map((found) => found.count));
  const shown = open.flatMap(({ paths }) => paths).slice(0, shownPaths);
  const paths = listed([...shown, ...(count > shown.length ? [`${count - shown.length} more`] : [])]);
  const what = `the ${volume.kind === 'disperse' ? 'fragments' : 'copies'} of ${counted(count, 'name')} in ${volume.name}`;
  if (open.every(({ last }) => last?.result?.differing === 0))
    return `${what} differed, and are not yet proved equal: ${paths}`;
  const undecided = sum(open.map((found) => found.undecided));
  return `${what} differ: ${paths}${undecided === 0 ? '' : `; for ${count > mostDifferences ? 'at least ' : ''}${undecided}, ${whyUndecided(volume)}`}`;
}

function whyUndecided({ kind, redundancyCount }: Volume): string {
  if (kind !== 'disperse') return 'no majority shows which copy is right';
  return redundancyCount === 1
    ? 'the wrong fragment cannot be named with redundancy 1'
    : 'too few fragments agree to name the wrong ones';
}

/** `2 names kept changing (/a and /b)`. Empty if all were judged. */
export function describeUnjudged(ended: readonly EndedJob[]): string {
  return unjudgedKinds
    .flatMap((kind) => {
      const all = ended.flatMap(({ result }) => result?.[kind] ?? []);
      const count = sum(all.map((each) => each.count));
      const examples = all.flatMap((each) => each.examples).slice(0, shownPaths);
      const more = count > examples.length ? ', …' : '';
      return count === 0
        ? []
        : `${counted(count, 'name')} ${unjudgedWords[kind]} (${examples.join(', ')}${more})`;
    })
    .join('; ');
}

/** What no comparison can show after the crashes without a survivor; null if there were none. */
export function describeBlindSpots({ name, kind }: Volume, sets: readonly SetScrubs[]): string | null {
  const spots: BlindSpot[] = sets.flatMap(({ blindSpot }) => blindSpot ?? []);
  if (spots.length === 0) return null;
  const since = atTime(Math.min(...spots.map((spot) => spot.since)));
  const why =
    kind === 'distribute'
      ? `${name} has no copies, so nothing shows what the crash has lost`
      : `no complete copy of ${name} stayed up, so even equal copies can lack the same writes`;
  return `${why}: check the files that were changed without fsync between ${since} and the crash, at about ${atTime(Math.max(...spots.map(({ until }) => until)))}`;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
