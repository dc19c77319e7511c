// The rules for slots in thin pools. A second brick in a pool only adds the space that the first one cannot take.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { ClusterSlot } from '../cluster/cluster.ts';
import type { PlacementRequest } from './placement-request.ts';
import type { SlotVerdict } from './slot-verdict.ts';

/** One brick outside a thin pool ends the snapshots of its whole volume. Only a missing copy is worse. */
export function whyNotThin(
  { filesystem }: ClusterSlot,
  { volume, isThin, isAnySize }: PlacementRequest,
): string | null {
  return isThin && !isAnySize && filesystem?.thinPool === undefined
    ? `it is not in a thin pool, unlike the bricks of ${volume}, which could then have no snapshots`
    : null;
}

/** `verdicts` about the slots of one server, each with only the space that its pool has beside the earlier ones. */
export function limitToPools(
  verdicts: SlotVerdict[],
  request: PlacementRequest,
  minFreePercent: number,
): SlotVerdict[] {
  const taken = new Map<string | null, number>();
  return verdicts.map((verdict): SlotVerdict => {
    const { slot, fits } = verdict;
    const { filesystem } = slot;
    if (fits !== 'data' || filesystem?.thinPool?.freeBytes == null) return verdict;
    const { name, freeBytes: poolBytes } = filesystem.thinPool;
    const takenBytes = taken.get(name) ?? claimedBytes(slot, verdicts, request);
    const freeBytes = Math.max(0, Math.min(filesystem.freeBytes, poolBytes - takenBytes));
    const neededBytes = request.mustHoldBytes + (filesystem.sizeBytes * minFreePercent) / 100;
    if (takenBytes > 0 && freeBytes < filesystem.freeBytes && freeBytes <= neededBytes) {
      const reason = `its thin pool ${name} has only ${formatBytes(freeBytes)} free that other bricks do not need`;
      return { ...verdict, fits: request.shape.arbiters > 0 ? 'arbiter' : 'nothing', reason };
    }
    // A replacement takes only one of the slots.
    if (request.fixed.length === 0) taken.set(name, takenBytes + (request.mustHoldBytes || freeBytes));
    return { ...verdict, slot: { ...slot, filesystem: { ...filesystem, freeBytes } } };
  });
}

/** What other plans will write to the pool of `slot`, and what the bricks of a growing volume count as their free space there. */
function claimedBytes(
  slot: ClusterSlot,
  verdicts: readonly SlotVerdict[],
  request: PlacementRequest,
): number {
  const isInPool = ({ filesystem }: Pick<ClusterSlot, 'filesystem'>): boolean =>
    filesystem?.thinPool?.name === slot.filesystem?.thinPool?.name;
  const leaves = new Set(verdicts.flatMap((each) => (isInPool(each.slot) ? (each.leaf ?? []) : [])));
  const bricks = (request.mustHoldBytes > 0 ? [] : request.bricks).filter(
    (member) => member.server?.name === slot.server && !member.brick.isArbiter && isInPool(member),
  );
  const claims = [
    ...leaves.values().map(({ reservedBytes }) => reservedBytes),
    ...bricks.map(({ freeBytes }) => freeBytes ?? 0),
  ];
  return claims.reduce((sum, bytes) => sum + bytes, 0);
}
