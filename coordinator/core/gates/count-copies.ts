// The one count of a subvolume: which bricks are proved copies, and whether clients can read and write (law 19). A running process is not
// enough: its brick may be new, may have crashed, or may have missed changes.
import type { Volume, VolumeKind } from '../../../shared/model/volume/volume.ts';
import { isUnavailable } from '../cluster/brick-port.ts';
import type { ClusterBrick } from '../cluster/cluster.ts';
import { toleratedLosses } from '../redundancy/brick-in-set.ts';
import { hasCrashed } from '../redundancy/crashed-bricks.ts';
import { neededBricks } from '../redundancy/needed-bricks.ts';
import { filledShare, incompleteBricks } from '../redundancy/unfilled-bricks.ts';
import { healSources } from './heal-backlog.ts';

type Standing = 'proved' | 'down' | 'unknown' | 'rebuilding' | 'crashed' | 'behind' | 'unchecked';

interface Access {
  /** How many bricks the quorum needs. */
  readonly needed: number;
  /** Whether the bricks have all files. Replicas refuse reads too if they have no quorum. */
  readonly hasFiles: boolean;
  readonly canRead: boolean;
  readonly canWrite: boolean;
}

export interface CopyCount extends Access, Readonly<Record<Standing, readonly ClusterBrick[]>> {
  readonly total: number;
  /** Whether a brick is being rebuilt, even one that is not up. */
  readonly isRebuilding: boolean;
  /** How much the emptiest brick that is being rebuilt has, from 0 to 1; null if unknown. */
  readonly rebuiltShare: number | null;
}

/** For the access, bricks in an unknown state count as up. */
export function countCopies(volume: Volume, set: readonly ClusterBrick[]): CopyCount {
  const by = Object.groupBy(set, (member) => standingOf(volume.kind, member, set));
  const { proved = [], down = [], unknown = [], rebuilding = [] } = by;
  const { crashed = [], behind = [], unchecked = [] } = by;
  const up = set.filter((member) => !down.includes(member));
  const lacking = up.filter((member) => member.isRebuilding || hasOutdatedRoot(member, set));
  const rebuilt = set.filter((member) => member.isRebuilding || rebuilding.includes(member));
  // The counts of a brick that is down may be those of its old disk.
  const shares = rebuilt.flatMap((member) => (member.isUp ? (filledShare(member, set) ?? []) : []));
  return {
    ...{ total: set.length, proved, down, unknown, rebuilding, crashed, behind, unchecked },
    ...accessWith(volume, set, up, lacking),
    isRebuilding: rebuilt.length > 0,
    rebuiltShare: shares.length === 0 ? null : Math.min(...shares),
  };
}

/** What clients could do if only the bricks `up` of `set` were up. Those that are `lacking` files only count for the quorum. */
export function accessWith(
  volume: Volume,
  set: readonly ClusterBrick[],
  up: readonly ClusterBrick[],
  lacking: readonly ClusterBrick[] = [],
): Access {
  const needed = neededBricks(volume, up.includes(set[0] as ClusterBrick));
  const whole = up.filter((member) => !lacking.includes(member));
  const hasFiles = toleratedLosses(volume, whole) >= 0;
  const canWrite = hasFiles && up.length >= needed;
  return { needed, hasFiles, canWrite, canRead: volume.kind === 'disperse' ? hasFiles : canWrite };
}

function standingOf(kind: VolumeKind, member: ClusterBrick, set: readonly ClusterBrick[]): Standing {
  if (isUnavailable(member)) return 'down';
  if (member.isUp === null) return 'unknown';
  if (incompleteBricks(set).includes(member)) return 'rebuilding';
  if (hasCrashed(member)) return 'crashed';
  if (isBehind(kind, member, set) || hasOutdatedRoot(member, set)) return 'behind';
  return member.isUnchecked ? 'unchecked' : 'proved';
}

/** After an outage, the bricks that stayed up have marks. Fewer do at the end of a heal, because servers report at different times. */
export function isBehind(kind: VolumeKind, own: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const sources = healSources(kind, set);
  return !sources.includes(own) && 2 * sources.length >= set.length;
}

/** The marks for a brick that is down are on all others. One without them was away too, and is no source. */
function hasOutdatedRoot({ isUp, seen }: ClusterBrick, set: readonly ClusterBrick[]): boolean {
  const blames = (other: ClusterBrick) => other.isUp && other.seen?.isRootMarked && other.seen.lingeringHeals;
  return isUp === true && seen?.pendingHeals === 0 && set.some(isUnavailable) && set.some(blames);
}

/** `2 of 3 copies, rebuilding, 40%`. */
export function describeCopies(count: CopyCount): string {
  const { proved, unknown, total, isRebuilding, crashed, behind, unchecked, rebuiltShare } = count;
  return [
    `${proved.length} of ${total} copies${unknown.length > 0 ? ` confirmed, no data about ${unknown.length}` : ''}`,
    ...(isRebuilding ? ['rebuilding'] : []),
    ...(rebuiltShare !== null && rebuiltShare < 1 ? [`${Math.floor(100 * rebuiltShare)}%`] : []),
    ...(crashed.length > 0 ? [`${crashed.length} unchecked after a crash`] : []),
    ...(behind.length > 0 ? ['healing'] : []),
    ...(unchecked.length > 0 ? [`${unchecked.length} unchecked after a heal`] : []),
  ].join(', ');
}
