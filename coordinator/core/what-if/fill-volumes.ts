// Simulates where Gluster's distribution places files. A new layout gives each subvolume a share by its size (cluster.weighted-rebalance).
// A subvolume with less than 10% free is skipped while another has more (cluster.min-free-disk). A subvolume with 1% free gets no more
// data (storage.reserve). Data that fits nowhere is not written.
import type { GrowthRate } from './described-cluster.ts';
import {
  type SyntheticPool,
  type SyntheticShare,
  type SyntheticSubvolume,
  type SyntheticVolume,
  usedBytesOf,
  write,
} from './synthetic-pool.ts';

const minFreeShare = 0.1;
const reserveShare = 0.01;

/** Writes the growth of all volumes and their shares in `hours`. */
export function fillVolumes(pool: SyntheticPool, hours: number): void {
  for (const volume of pool.volumes) {
    const wanted = growthOf(volume, hours);
    const appended = usedBytesOf(volume) === 0 ? 0 : (wanted * (volume.described.appendPercent ?? 0)) / 100;
    const written = appendToFiles(volume, appended) + writeFiles(volume, wanted - appended);
    if (written === 0) continue;
    for (const share of volume.shares) share.usedBytes += growthOfShare(share, hours) * (written / wanted);
    if (volume.shares.length > 0) pool.shareRevision += 1;
  }
}

/** The growth of the volume in `hours`, in bytes, with that of its shares. */
export function growthOf(volume: SyntheticVolume, hours: number): number {
  const ofShares = volume.shares.map((share) => growthOfShare(share, hours));
  return ofShares.reduce((sum, bytes) => sum + bytes, growthOutside(volume, hours));
}

function growthOutside(volume: SyntheticVolume, hours: number): number {
  const inShares = volume.shares.reduce((sum, { usedBytes }) => sum + usedBytes, 0);
  return growthBy(volume.described.growth, Math.max(0, usedBytesOf(volume) - inShares), hours);
}

function growthOfShare({ described, usedBytes }: SyntheticShare, hours: number): number {
  return Math.min(described.sizeBytes - usedBytes, growthBy(described.growth, usedBytes, hours));
}

/** Growth in percent is relative to the content. */
function growthBy(growth: GrowthRate, contentBytes: number, hours: number): number {
  if (growth.kind === 'bytes') return (growth.bytesPerDay * hours) / 24;
  return contentBytes * ((1 + growth.percentPerDay / 100) ** (hours / 24) - 1);
}

/** Whether Gluster would refuse a file whose name belongs to the fullest of the volume's subvolumes. */
export function isFull(volume: SyntheticVolume): boolean {
  return volume.subvolumes.some((subvolume) => roomOn(volume, subvolume, reserveShare) < 1);
}

/** Whether clients can write nothing more to the share. */
export function isShareFull({ described, usedBytes }: SyntheticShare): boolean {
  return described.sizeBytes - usedBytes < 1;
}

/** All files grow alike, and none can leave its subvolume. Returns the bytes that were written. */
function appendToFiles(volume: SyntheticVolume, bytes: number): number {
  if (bytes === 0) return 0;
  const share = bytes / usedBytesOf(volume);
  let written = 0;
  for (const subvolume of volume.subvolumes) {
    const part = Math.min(share * subvolume.usedBytes, Math.max(0, roomOn(volume, subvolume, reserveShare)));
    write(volume, subvolume, part);
    written += part;
  }
  return written;
}

/** Returns the bytes that were written. */
function writeFiles(volume: SyntheticVolume, bytes: number): number {
  let rest = bytes;
  // Each iteration fills a subvolume up to a bound or ends. There are two bounds for each, plus some iterations for rounding.
  for (let turn = 0; turn < 3 * volume.subvolumes.length + 3 && rest >= 1; turn += 1) {
    const { targets, share } = targetsOf(volume);
    const sizeBytes = targets.reduce((sum, target) => sum + target.sizeBytes, 0);
    const wanted = rest;
    for (const target of targets) {
      const part = Math.min(
        (wanted * target.sizeBytes) / sizeBytes,
        Math.max(0, roomOn(volume, target, share)),
      );
      write(volume, target, part);
      rest -= part;
    }
    if (targets.length === 0) break;
  }
  return bytes - rest;
}

/** The subvolumes that accept files now, and the share of each that must stay free. */
function targetsOf(volume: SyntheticVolume): { targets: SyntheticSubvolume[]; share: number } {
  const inLayout = volume.subvolumes.filter(({ isInLayout }) => isInLayout);
  const withRoom = (of: readonly SyntheticSubvolume[], share: number): SyntheticSubvolume[] =>
    of.filter((subvolume) => roomOn(volume, subvolume, share) >= 1);
  for (const [of, share] of [
    [inLayout, minFreeShare],
    [volume.subvolumes, minFreeShare],
  ] as const) {
    const targets = withRoom(of, share);
    if (targets.length > 0) return { targets, share };
  }
  return { targets: withRoom(volume.subvolumes, reserveShare), share: reserveShare };
}

/** How much fits on a subvolume until only `share` of one of its data bricks' disks is free, in bytes of files. */
function roomOn({ shape }: SyntheticVolume, { watched }: SyntheticSubvolume, share: number): number {
  let least = Number.POSITIVE_INFINITY;
  for (const { sizeBytes, usedBytes } of watched) {
    least = Math.min(least, sizeBytes * (1 - share) - usedBytes);
  }
  return least * shape.dataBricks;
}
