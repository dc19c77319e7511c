// The waste of a volume (shared/model/report/waste.ts) from the reports of its bricks, and the volume as it would be without it.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { sumWaste, type WasteAmount } from '../../../shared/model/report/waste.ts';
import { dataBricksPerSubvolume } from '../../../shared/model/volume/volume.ts';
import type { ClusterBrick, ClusterVolume, Subvolume } from './cluster.ts';
import { fullestOf, spaceOf, viewSubvolume } from './volume-space.ts';

const none: WasteAmount = { inodes: 0, bytes: 0 };
/** Of the space or the inodes of a brick. Less is no reason to wait with an expansion. */
const leastShare = 0.01;

/** Until the first count of a large brick ends, the orphans that the walk has seen on all bricks of the set stand in for it. */
function wasteOn({ seen, brick }: ClusterBrick, { bricks }: Subvolume): WasteAmount {
  const { count, isCounting } = seen?.waste ?? {};
  if (count !== undefined) return sumWaste(count.parts);
  if (isCounting !== true || brick.isArbiter) return none;
  const walked = bricks.flatMap((member) =>
    member.brick.isArbiter ? [] : (member.seen?.walk?.usage?.orphans ?? { count: 0, bytes: 0 }),
  );
  return {
    inodes: Math.min(...walked.map((orphans) => orphans.count)),
    bytes: Math.min(...walked.map(({ bytes }) => bytes)),
  };
}

/** A subvolume has lost as much as its worst brick. */
export function wasteOf({ volume, subvolumes }: ClusterVolume): WasteAmount {
  return sumWaste(
    subvolumes.map((subvolume) => {
      const amounts = subvolume.bricks.map((member) => wasteOn(member, subvolume));
      return {
        inodes: Math.max(0, ...amounts.map(({ inodes }) => inodes)),
        bytes: Math.max(0, ...amounts.map(({ bytes }) => bytes)) * dataBricksPerSubvolume(volume),
      };
    }),
  );
}

/** Whether a brick has a noticeable share of waste. */
export function hasMuchWaste({ subvolumes }: ClusterVolume): boolean {
  return subvolumes.some((subvolume) =>
    subvolume.bricks.some((member) => {
      const { inodes, bytes } = wasteOn(member, subvolume);
      const isMuch = (amount: number, of?: number | null): boolean => amount >= leastShare * (of || Infinity);
      return isMuch(bytes, member.sizeBytes) || isMuch(inodes, member.filesystem?.inodes);
    }),
  );
}

/** `800 MiB and 4 inodes that no file holds`. */
export function describeWaste(volume: ClusterVolume): string {
  const { inodes, bytes } = wasteOf(volume);
  return `${formatBytes(bytes)} and ${counted(inodes, 'inode')} that no file holds`;
}

/** Only its space and its inodes differ. */
export function withoutWaste(whole: ClusterVolume): ClusterVolume {
  const subvolumes = whole.subvolumes.map((subvolume) => {
    const bricks = subvolume.bricks.map((member) => freed(member, wasteOn(member, subvolume)));
    return viewSubvolume(subvolume.index, bricks, dataBricksPerSubvolume(whole.volume));
  });
  return { ...whole, subvolumes, space: spaceOf(whole.volume, subvolumes), fullest: fullestOf(subvolumes) };
}

function freed(member: ClusterBrick, waste: WasteAmount): ClusterBrick {
  const { freeBytes, heldBytes, filesystem } = member;
  if (freeBytes === null || heldBytes === null || filesystem === null) return member;
  const bytes = Math.min(waste.bytes, heldBytes);
  const inodesFree = Math.min(filesystem.inodes, filesystem.inodesFree + waste.inodes);
  return {
    ...member,
    freeBytes: freeBytes + bytes,
    heldBytes: heldBytes - bytes,
    filesystem: { ...filesystem, inodesFree },
  };
}
