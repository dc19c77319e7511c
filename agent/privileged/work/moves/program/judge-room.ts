// Says whether a subvolume is still too full, and whether a file fits on another one. PURE.

/** Of a subvolume, as clients see it. */
export interface Room {
  readonly sizeBytes: number;
  readonly freeBytes: number;
  readonly inodes: number;
  readonly freeInodes: number;
}

/** `all` is that of a subvolume that leaves. */
export type Need = 'space' | 'inodes' | 'all';

/** Half of the gains for which the coordinator plans a rebalance, so that a finished one is not planned again. */
const [nearShare, nearInodeShare] = [0.01, 0.1];
/** Files that move for their inodes leave this much space, or what the source has. */
const leastShare = 0.05;

function freeShare({ freeBytes, sizeBytes }: Pick<Room, 'freeBytes' | 'sizeBytes'>): number {
  return freeBytes / sizeBytes;
}

/** Some filesystems have no limit. */
function inodeShare({ freeInodes, inodes }: Room): number {
  return inodes === 0 ? 1 : freeInodes / inodes;
}

function evenShare(all: readonly Room[]): number {
  const sum = (field: keyof Room): number => all.reduce((total, room) => total + room[field], 0);
  return freeShare({ freeBytes: sum('freeBytes'), sizeBytes: sum('sizeBytes') });
}

/** After it has gained or lost a file. */
export function withFiles(room: Room, count: 1 | -1, bytes: number): Room {
  return { ...room, freeBytes: room.freeBytes - count * bytes, freeInodes: room.freeInodes - count };
}

/** `all` includes the source. Null if the goal is met. */
export function needOf(source: Room, all: readonly Room[]): Need | null {
  if (freeShare(source) < evenShare(all) - nearShare) return 'space';
  return inodeShare(source) < Math.max(...all.map(inodeShare)) - nearInodeShare ? 'inodes' : null;
}

export function describeShortfall(source: Room, all: readonly Room[]): string {
  const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;
  return needOf(source, all) === 'inodes'
    ? `the subvolume still has only ${percent(inodeShare(source))} free inodes`
    : `the subvolume has ${percent(freeShare(source))} free instead of ${percent(evenShare(all))}`;
}

export function fits(
  bytes: number,
  source: Room,
  destination: Room,
  { need, isLenient }: { readonly need: Need; readonly isLenient: boolean },
): boolean {
  const after = freeShare({ ...destination, freeBytes: destination.freeBytes - bytes });
  if (need === 'all') return after > nearShare && inodeShare(destination) > nearShare;
  if (need === 'inodes')
    return inodeShare(destination) > inodeShare(source) && after > Math.min(leastShare, freeShare(source));
  // At this gain both would be equally full. A lenient move may leave the destination with half of it.
  const gain = evenShare([source, destination]) - freeShare(source);
  return gain > 0 && after > freeShare(source) + Math.max(gain / 2, isLenient ? 0 : gain - nearShare);
}
