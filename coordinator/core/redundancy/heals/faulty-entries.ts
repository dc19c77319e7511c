// The entries of a volume that waiting does not heal. A set is judged again only when one of its bricks has a new inspection.
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import {
  type EntryName,
  entryKey,
  type HealInspection,
} from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit, isSplitBrain } from '../../../../shared/model/report/heal-reasons.ts';
import type { ClusterVolume, Subvolume } from '../../cluster/cluster.ts';
import { answersAbout, inspectionOf } from './compared-entries.ts';
import { type FoundFault, findFault } from './find-fault.ts';

export interface FaultyEntry extends EntryName, FoundFault {
  /** The index of its subvolume. */
  readonly subvolume: number;
}

/** A disputed name counts once, however many subvolumes have it. */
export function splitEntries(volume: ClusterVolume): FaultyEntry[] {
  const found = faultyEntries(volume).filter(({ fault, isProven }) => isProven && isSplitBrain(fault));
  return found.length < 2
    ? found
    : firstOfEach(found, (entry) => (isNameSplit(entry.fault) ? entry.path : entry));
}

export function stuckEntries(volume: ClusterVolume): FaultyEntry[] {
  return faultyEntries(volume).filter(({ fault, isProven }) => isProven && !isSplitBrain(fault));
}

/** Including those that are not proven yet. */
export function faultyEntries(volume: ClusterVolume): FaultyEntry[] {
  return volume.subvolumes.flatMap((set) => faultsOfSet(volume, set));
}

/** Split-brain first and stale marks last, each by how long they are known. */
export function faultsOfSet({ volume }: ClusterVolume, set: Subvolume): readonly FaultyEntry[] {
  const first = set.bricks[0] && inspectionOf(set.bricks[0]);
  if (first === undefined || volume.status !== 'started') return [];
  const verdict = verdictOn(first, set.index, ...set.bricks.map(inspectionOf));
  verdict.faults ??= judgeSet(set, first, volume.kind !== 'disperse');
  return verdict.faults;
}

/** A set cannot be the key, because each beat creates a new one. */
const verdictOn = memoize(
  (_first: HealInspection, ..._others: unknown[]): { faults?: readonly FaultyEntry[] } => ({}),
);

function judgeSet(
  { index, bricks }: Subvolume,
  { entries }: HealInspection,
  isReplicated: boolean,
): FaultyEntry[] {
  const found = entries.flatMap(({ gfid, path }): FaultyEntry[] => {
    const answers = answersAbout({ gfid, path }, bricks);
    const fault = answers.length === bricks.length ? findFault(answers, isReplicated) : null;
    return fault === null ? [] : [{ gfid, path, subvolume: index, ...fault }];
  });
  found.sort(
    (a, b) =>
      Number(isSplitBrain(b.fault)) - Number(isSplitBrain(a.fault)) ||
      Number(a.fault === 'stale-mark') - Number(b.fault === 'stale-mark') ||
      b.lastedMs - a.lastedMs ||
      compareText(entryKey(a), entryKey(b)),
  );
  // A name is reported for each of its gfids, and a file can be reported with several of its names.
  return firstOfEach(found, ({ fault, gfid, path }) => (isNameSplit(fault) ? `/${path}` : gfid));
}

function firstOfEach(entries: readonly FaultyEntry[], keyOf: (entry: FaultyEntry) => unknown): FaultyEntry[] {
  return [...Map.groupBy(entries, keyOf).values()].flatMap((group) => group.slice(0, 1));
}
