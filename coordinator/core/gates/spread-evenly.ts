// Estimates how full the subvolumes of a volume are after a rebalance. At best all have the same free share.
import type { Balance } from '../../../shared/model/plan/plan.ts';
import type { Subvolume } from '../cluster/cluster.ts';
import { freeInodesPercentOf, sumSpace } from '../cluster/space/volume-space.ts';
import { inPercent } from '../cluster/wording.ts';

/** The fill of subvolumes before and after files move. */
export type Spread = Omit<Balance, 'expectedMs'>;

/** The fill of `subvolumes` before and after; null if the space of one is unknown. */
export function spreadEvenly(subvolumes: readonly Subvolume[]): Spread | null {
  if (sumSpace(subvolumes) === null) return null;
  const share = evenShare(subvolumes);
  const spread = subvolumes.map((subvolume) => ({
    index: subvolume.index,
    sizeBytes: subvolume.sizeBytes ?? 0,
    freeBytesBefore: subvolume.freeBytes ?? 0,
    freeBytesAfter: Math.min(Math.round((subvolume.sizeBytes ?? 0) * share), mostFree(subvolume)),
  }));
  const freed = spread.map(({ freeBytesBefore, freeBytesAfter }) =>
    Math.max(0, freeBytesAfter - freeBytesBefore),
  );
  return { subvolumes: spread, movingBytes: freed.reduce((sum, bytes) => sum + bytes, 0) };
}

/** The free share of those subvolumes that can reach a common one. */
function evenShare(subvolumes: readonly Subvolume[], movedBytes = 0): number {
  const { sizeBytes = 0, freeBytes = 0 } = sumSpace(subvolumes) ?? {};
  const share = sizeBytes === 0 ? 0 : (freeBytes - movedBytes) / sizeBytes;
  const emptied = subvolumes.find((each) => mostFree(each) < (each.sizeBytes ?? 0) * share);
  if (emptied === undefined) return share;
  const others = subvolumes.filter((each) => each !== emptied);
  return evenShare(others, movedBytes + (emptied.heldBytes ?? 0));
}

/** The system's files on a root filesystem do not move. */
function mostFree({ freeBytes, heldBytes, systemBytes }: Subvolume): number {
  return systemBytes ? (freeBytes ?? 0) + (heldBytes ?? 0) : Number.POSITIVE_INFINITY;
}

/** `its subvolumes have between 10.0% and 90.0% free`. */
export function describeFill({ subvolumes }: Pick<Spread, 'subvolumes'>): string {
  const shares = subvolumes.map(({ sizeBytes, freeBytesBefore }) => (100 * freeBytesBefore) / sizeBytes);
  const [least, most] = [inPercent(Math.min(...shares)), inPercent(Math.max(...shares))];
  return least === most
    ? `each of its subvolumes has ${least} free`
    : `its subvolumes have between ${least} and ${most} free`;
}

/** A smaller gain of free space, as a share of a subvolume's size, does not justify a scan of all files. */
const leastGainShare = 0.02;

/** Whether a rebalance would relieve no subvolume. The sum of all moves does not tell that: one of many subvolumes may be full. */
export function isEven({ subvolumes }: Pick<Spread, 'subvolumes'>): boolean {
  return subvolumes.every(
    ({ sizeBytes, freeBytesBefore, freeBytesAfter }) =>
      freeBytesAfter - freeBytesBefore <= sizeBytes * leastGainShare,
  );
}

/** The subvolumes that a rebalance relieves, of space or of inodes. */
export function overfullAmong(subvolumes: readonly Subvolume[]): Subvolume[] {
  const spread = spreadEvenly(subvolumes)?.subvolumes ?? [];
  return subvolumes.filter((subvolume, at) => {
    const own = freeInodesPercentOf(subvolume) ?? 100;
    return (
      !isEven({ subvolumes: spread.slice(at, at + 1) }) ||
      subvolumes.some((other) => (freeInodesPercentOf(other) ?? 0) - own > inodesApartPercent)
    );
  });
}

/** Shares of free inodes that are at most this many percentage points apart do not justify a scan of all files either. */
const inodesApartPercent = 20;

/** Whether no subvolume has far fewer free inodes than the others. A rebalance distributes files by number, too. */
export function areInodesEven(subvolumes: readonly Subvolume[]): boolean {
  const shares = subvolumes.map(freeInodesPercentOf).filter((share) => share !== null);
  return Math.max(0, ...shares) - Math.min(100, ...shares) <= inodesApartPercent;
}
