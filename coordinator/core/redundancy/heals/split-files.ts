// Joins the entries in split-brain to the files that users know. A sharded file can have a conflict about each shard, and a directory one
// on each subvolume. They are only repaired together.
import { shardAt } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry, type EntryName } from '../../../../shared/model/report/heal-entries.ts';
import { isNameSplit, isSplitBrain } from '../../../../shared/model/report/heal-reasons.ts';
import { bricksOf, type ClusterVolume } from '../../cluster/cluster.ts';
import { type Rival, rivalsOf } from './choose-copy.ts';
import { type Answer, inspectionOf, isFullyInspected } from './compared-entries.ts';
import { type FaultyEntry, faultyEntries, splitEntries } from './faulty-entries.ts';
import { answersByGfid, mayHaveShards } from './related-entries.ts';

export interface Conflict extends FaultyEntry {
  readonly rivals: readonly Rival[];
}

export interface SplitFile extends EntryName {
  readonly conflicts: readonly Conflict[];
  /** For a conflict about the content of a sharded file: the answers of the bricks that have its first shard. */
  readonly firstShards: readonly Answer[];
  /** Why it cannot be repaired now, whichever copy is kept; null if it can. */
  readonly obstacle: string | null;
}

export function splitFiles(volume: ClusterVolume): SplitFile[] {
  const unproven = faultyEntries(volume).filter(({ fault, isProven }) => !isProven && isSplitBrain(fault));
  const conflicts = splitEntries(volume).map(
    (entry): Conflict => ({ ...entry, rivals: rivalsOf(volume, entry) }),
  );
  return [...Map.groupBy(conflicts, fileOf)].flatMap(([key, parts]): SplitFile[] => {
    const [first] = parts;
    if (first === undefined) return [];
    const hasShards = parts.some((part) => shardAt(part.path) !== null || mayHaveShards(volume, part));
    const firstShards = hasShards
      ? answersByGfid(key, volume).filter(({ copy }) => copy && !copy.isLinkFile)
      : [];
    const named = parts.find(({ path }) => shardAt(path) === null);
    const path = named?.path ?? firstShards.flatMap((answer) => answer.path ?? answer.names ?? [])[0];
    const name = path === undefined ? first : { gfid: named?.gfid ?? key, path };
    const obstacle =
      (unproven.some((entry) => fileOf(entry) === key) ? 'not all of its parts are compared yet' : null) ??
      (hasShards ? whyShardsUnknown(volume, key, parts) : null);
    return [{ gfid: name.gfid, path: name.path, conflicts: parts, firstShards, obstacle }];
  });
}

/** Its gfid, or its path if that is the conflict. */
function fileOf(entry: FaultyEntry): string {
  return shardAt(entry.path)?.gfid ?? (isNameSplit(entry.fault) ? describeEntry(entry) : entry.gfid);
}

/** Until the other shards are healed, no brick is sure to have all of them. */
function whyShardsUnknown(
  volume: ClusterVolume,
  gfid: string,
  conflicts: readonly Conflict[],
): string | null {
  const members = bricksOf(volume);
  if (answersByGfid(gfid, volume).length < members.length) return 'not all subvolumes are compared yet';
  // What the first heal after a partition misses waits ten minutes for the next.
  const advice = `; to heal them now, run: gluster volume heal ${volume.volume.name}`;
  if (!isFullyInspected(volume))
    return `the volume has too many pending heals to find all its shards${advice}`;
  const isHealing = members.some((member) =>
    inspectionOf(member)?.entries.some(
      (entry) =>
        entry.markedSince !== null &&
        entry.copy !== null &&
        (shardAt(entry.path)?.gfid ?? entry.gfid) === gfid &&
        !conflicts.some((conflict) => conflict.path === entry.path || conflict.gfid === entry.gfid),
    ),
  );
  return isHealing ? `its other shards are still being healed${advice}` : null;
}
