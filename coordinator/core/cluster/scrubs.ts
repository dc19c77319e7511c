// The stored scrubs of a volume, matched with its present subvolumes and with what their bricks report.
import { sha256Hex } from '../../../shared/lib/hash.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { BrickScrub, Difference } from '../../../shared/model/report/scrub.ts';
import type {
  EndedJob,
  Extent,
  Found,
  ScrubSummary,
  ScrubTimes,
  SetScrubs,
  VolumeScrubs,
} from '../../../shared/model/volume/scrub-record.ts';
import { subvolumesOf, type Volume } from '../../../shared/model/volume/volume.ts';
import { brickSpec, type ClusterVolume, type Subvolume } from './cluster.ts';
import type { State } from './state.ts';

export type Scrubs = Pick<State, 'scrubs'>;

/** A subvolume with its record. */
export interface ScrubbedSet extends SetScrubs {
  readonly subvolume: Subvolume;
}

export interface SetDifferences {
  readonly subvolume: Subvolume;
  readonly found: Found;
  /** At most 200, as the bricks last confirmed them. Empty while they are compared again, or if their lists are gone. */
  readonly differences: readonly Difference[];
  /** Whether a scrub of the subvolume is in progress or waiting. */
  readonly isComparing: boolean;
  /** When the last comparison with a result was asked for, in ms since 1970; null if the last one had none. */
  readonly lookedAt: number | null;
}

export const never: ScrubTimes = { metadataAt: null, contentAt: null };

/** The subvolumes whose copies differ, or have differed and are not yet seen equal. */
export function differencesOf(state: Scrubs, volume: ClusterVolume): SetDifferences[] {
  if (!state.scrubs?.get(volume.volume.id)?.sets.some(({ found }) => found !== null)) return [];
  return scrubbedSets(state, volume).flatMap(({ subvolume, found, job, last }) => {
    if (found === null) return [];
    const reported = last && partsOf(subvolume, last.id)[0]?.result;
    const differences = reported && reported.round === last.result?.round ? reported.differences : [];
    const lookedAt = last?.result ? last.askedAt : null;
    return { subvolume, found, differences, isComparing: job !== null, lookedAt };
  });
}

/** Whether the volume has differences, and all are wrong fragments that a heal has just written. The other bricks have these files whole. */
export function areHealsWrong(state: Scrubs, { volume }: ClusterVolume): boolean {
  const open = scrubsOf(state, volume).sets.flatMap(({ found }) => found ?? []);
  return open.length > 0 && open.every(({ healed }) => healed !== undefined);
}

/** Whether the scrub after a heal has just found doubtful differences. A heal of directories has no marks between some of its steps. */
export function awaitsSecondLook({ last, found }: SetScrubs): boolean {
  return last?.reason === 'heal' && last.result !== null && found !== null && found.healed === undefined;
}

/** The bricks whose heal owes a scrub, by `brickKey`. */
export function uncheckedBricks({ scrubs }: Scrubs): string[] {
  return [...(scrubs?.values() ?? [])].flatMap(({ volumeId, sets }) =>
    sets.flatMap(({ bricks, owed }) => owed?.healed.map((at) => `${volumeId} ${bricks[at]}`) ?? []),
  );
}

export function scrubbedSets(state: Scrubs, volume: ClusterVolume): ScrubbedSet[] {
  const { sets } = scrubsOf(state, volume.volume);
  return volume.subvolumes.flatMap((subvolume) => {
    const set = sets[subvolume.index];
    return set === undefined ? [] : { ...set, subvolume };
  });
}

/** The record of a volume, with one set for each of its subvolumes. It is the stored object unless the bricks have changed. */
export function scrubsOf(state: Scrubs, volume: Volume): VolumeScrubs {
  return matchSets(volume, state.scrubs?.get(volume.id));
}

const matchSets = memoize((volume: Volume, stored: VolumeScrubs | undefined): VolumeScrubs => {
  const record = stored ?? { volumeId: volume.id, sets: [], asked: never, proved: never };
  const byBrick = new Map(record.sets.flatMap((set) => set.bricks.map((brick) => [brick, set] as const)));
  const sets = subvolumesOf(volume).map((members): SetScrubs => {
    const bricks = members.map(brickSpec);
    const set = bricks.map((brick) => byBrick.get(brick)).find((each) => each !== undefined);
    if (set?.bricks.join() === bricks.join()) return set;
    if (set === undefined || bricks.length === 1)
      return { bricks, job: null, last: null, found: null, proved: never };
    // The lists are of other bricks, but a heal has not removed the differences between those that stay.
    const job = set.job && { ...set.job, id: scrubId(set.job.askedAt, bricks), leastRound: 1 };
    return { ...set, bricks, job, last: null };
  });
  const isSame = sets.length === record.sets.length && sets.every((set, at) => set === record.sets[at]);
  return isSame ? record : { ...record, sets };
});

/** `scrubs` with `records` added or replaced. One without sets is deleted. */
export function withScrubs(scrubs: State['scrubs'], records: readonly VolumeScrubs[]): State['scrubs'] {
  if (records.length === 0) return scrubs;
  const copy = new Map(scrubs);
  for (const record of records) {
    if (record.sets.length === 0) copy.delete(record.volumeId);
    else copy.set(record.volumeId, record);
  }
  return copy;
}

export function scrubId(askedAt: number, bricks: readonly string[]): string {
  return `${askedAt}-${sha256Hex(bricks.join()).slice(0, 8)}`;
}

/** What each brick of the subvolume reports of the scrub `id`. */
export function partsOf({ bricks }: Subvolume, id: string): (BrickScrub | undefined)[] {
  return bricks.map(({ server, brick }) =>
    server?.gluster?.scrubs?.find((part) => part.id === id && part.path === brick.path),
  );
}

/** Whether a scrub of the extent `wide` sees all that one of `narrow` does. */
export function covers(wide: Extent, narrow: Extent): boolean {
  return !narrow.readsContent || (wide.readsContent && (wide.since ?? -1) <= (narrow.since ?? -1));
}

export function countUnjudged({ busy, healing, unreadable }: ScrubSummary): number {
  return busy.count + healing.count + unreadable.count;
}

/** Whether it has judged every name, and found all equal. */
export function isProof({ result }: EndedJob): boolean {
  return result !== null && result.differing === 0 && countUnjudged(result) === 0;
}
