// The waste of a volume (shared/model/report/waste.ts) from the reports of its bricks, and the volume as it would be without it.

import { memoize } from '../../../../shared/lib/memoize.ts';
import type { VolumeName } from '../../../../shared/model/names.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { sumWaste, type WasteAmount } from '../../../../shared/model/report/waste.ts';
import { describeWasteAmount } from '../../../../shared/model/volume/usage-words.ts';
import { dataBricksPerSubvolume } from '../../../../shared/model/volume/volume.ts';
import { bricksOf, type ClusterBrick, type ClusterVolume, type Subvolume } from '../cluster.ts';
import { fullestOf, spaceOf, viewSubvolume } from './volume-space.ts';

/** Of the space or the inodes of a brick. Less is no reason to wait with an expansion. */
const leastShare = 0.01;

/** While a large brick is counted, the orphans that a newer walk has seen on all bricks of the set stand in for the result. */
function wasteOn({ seen: own, brick }: ClusterBrick, { bricks }: Subvolume): WasteAmount {
  const { count, isCounting } = own?.waste ?? {};
  const known = sumWaste(count?.parts ?? []);
  if (!isCounting || brick.isArbiter || (own?.walk?.passedFrom ?? 0) < (count?.askedAt ?? 0)) return known;
  const walked = bricks.flatMap((member) =>
    member.brick.isArbiter ? [] : (member.seen?.walk?.usage?.orphans ?? { count: 0, bytes: 0 }),
  );
  return {
    inodes: Math.max(known.inodes, Math.min(...walked.map((orphans) => orphans.count))),
    bytes: Math.max(known.bytes, Math.min(...walked.map(({ bytes }) => bytes))),
  };
}

const bricksWithWaste = memoize((report: Report): Brick[] =>
  (seen(report.sections.bricks) ?? []).filter(
    ({ waste }) => waste?.count?.parts.length || waste?.count?.trash,
  ),
);

/** The other bricks on the filesystem of `member` that have waste or trash. */
function neighboursOf({ server, seen: own }: ClusterBrick): Brick[] {
  if (server === null || own?.mountPoint == null) return [];
  return bricksWithWaste(server.state.report).filter(
    ({ mountPoint, path }) => mountPoint === own.mountPoint && path !== own.path,
  );
}

/** The waste of its whole filesystem. The bricks of one volume share the space evenly. */
function wasteUnder(member: ClusterBrick, subvolume: Subvolume): WasteAmount {
  const others = neighboursOf(member).flatMap(({ waste }) => waste?.count?.parts ?? []);
  const { inodes, bytes } = sumWaste([wasteOn(member, subvolume), ...others]);
  return { inodes, bytes: Math.floor(bytes / member.sharedBy) };
}

/** The volume's own. A subvolume has lost as much as its worst brick. */
export function wasteOf({ volume, subvolumes }: ClusterVolume, amountOn = wasteOn): WasteAmount {
  return sumWaste(
    subvolumes.map((subvolume) => {
      const amounts = subvolume.bricks.map((member) => amountOn(member, subvolume));
      return {
        inodes: Math.max(0, ...amounts.map(({ inodes }) => inodes)),
        bytes: Math.max(0, ...amounts.map(({ bytes }) => bytes)) * dataBricksPerSubvolume(volume),
      };
    }),
  );
}

/** What the trash of the volume holds, as a client counts it. */
export function trashOf(whole: ClusterVolume): WasteAmount {
  const trashOn = ({ seen }: ClusterBrick) =>
    seen?.waste?.count?.trash ?? { inodes: 0, bytes: 0, shardedBytes: 0 };
  const sharded = whole.subvolumes.map(({ bricks }) => ({
    inodes: 0,
    bytes: Math.max(0, ...bricks.map((member) => trashOn(member).shardedBytes)),
  }));
  return sumWaste([wasteOf(whole, trashOn), ...sharded]);
}

/** The other volumes that have files in the trash on the disks of this one. */
export function neighboursWithTrash(whole: ClusterVolume): VolumeName[] {
  const names = bricksOf(whole)
    .flatMap(neighboursOf)
    .flatMap(({ volume, waste }) => (waste?.count?.trash ? volume : []));
  return [...new Set(names)].filter((name) => name !== whole.volume.name);
}

/** When the oldest count of the volume's bricks was ordered, ms since 1970; null unless all have one. */
export function wasteCountedAt(volume: ClusterVolume): number | null {
  const times = bricksOf(volume).map(({ seen }) => seen?.waste?.count?.askedAt ?? null);
  return times.every((time) => time !== null) ? Math.min(...times) : null;
}

/** Whether waste takes a noticeable share of one of its disks, whatever volume it belongs to. */
export function hasMuchWaste({ subvolumes }: ClusterVolume): boolean {
  return subvolumes.some((subvolume) =>
    subvolume.bricks.some((member) => {
      const { inodes, bytes } = wasteUnder(member, subvolume);
      return isMuch(bytes, member.sizeBytes) || isMuch(inodes, member.filesystem?.inodes);
    }),
  );
}

function isMuch(amount: number, of?: number | null): boolean {
  return amount >= leastShare * (of || Infinity);
}

/** The volume to repair first: another one, if that has the most waste on these disks. */
export function mostWasteful(whole: ClusterVolume): VolumeName {
  const weightOf = (brick: Brick | null, { filesystem }: ClusterBrick): number => {
    const { inodes, bytes } = sumWaste(brick?.waste?.count?.parts ?? []);
    return Math.max(inodes / (filesystem?.inodes || Infinity), bytes / (filesystem?.sizeBytes || Infinity));
  };
  const [first] = bricksOf(whole)
    .flatMap((member) =>
      [member.seen, ...neighboursOf(member)].map((brick) => ({ brick, weight: weightOf(brick, member) })),
    )
    .sort((a, b) => b.weight - a.weight);
  return first?.brick?.volume ?? whole.volume.name;
}

/** `800 MiB and 4 inodes that no file holds`. */
export function describeWaste(amount: WasteAmount): string {
  return `${describeWasteAmount(amount)} that no file holds`;
}

/** The same for all on the disks of a volume. */
export function describeDiskWaste(volume: ClusterVolume): string {
  return describeWaste(wasteOf(volume, wasteUnder));
}

export function adviseFreeing(volume: ClusterVolume): string {
  return `To free them: mortar repair space-wasted ${mostWasteful(volume)}`;
}

/** Only its space and its inodes differ. */
export function withoutWaste(whole: ClusterVolume): ClusterVolume {
  const subvolumes = whole.subvolumes.map((subvolume) => {
    const bricks = subvolume.bricks.map((member) => freed(member, wasteUnder(member, subvolume)));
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
