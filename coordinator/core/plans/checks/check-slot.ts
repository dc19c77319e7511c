// Checks the place of one new brick, for a growth and for a replacement. The limits repeat those of placement on purpose, which keeps this
// check independent.

import { formatBytes } from '../../../../shared/lib/bytes.ts';
import { type BrickName, isSameBrick, slotPathOf } from '../../../../shared/model/plan/brick-name.ts';
import type { Policy } from '../../../../shared/model/policy/policy.ts';
import { isRootSlot } from '../../../../shared/model/report/slot.ts';
import { diskOf, isSameDisk } from '../../../../shared/model/report/zfs-pool.ts';
import { dataBricksPerSubvolume } from '../../../../shared/model/volume/volume.ts';
import {
  brickSpec,
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterSlot,
  type ClusterVolume,
} from '../../cluster/cluster.ts';
import { slotAt } from '../../cluster/cluster-index.ts';
import { whyIoDiffers } from '../../cluster/disks/io-limits.ts';
import { unusedOverhead } from '../../cluster/space/brick-space.ts';
import { freeFor, leastUsablePercent } from '../../cluster/space/root-reserve.ts';
import { areThin } from '../../cluster/space/thin-pools.ts';
import { mostInodesPerBrick } from '../../cluster/space/used-inodes.ts';
import { findDisconnected } from '../../pool/disconnected.ts';
import type { PoolMember } from '../../pool/pool.ts';
import type { VolumeInCluster } from '../policy-of.ts';
import { broken, brokenIf, type Violation } from './violation.ts';

export interface PlannedBrick {
  readonly brick: BrickName;
  readonly isArbiter: boolean;
  /** What will be healed onto it at once; left out for a brick that begins empty. */
  readonly holdsBytes?: number;
  /** The same in inodes. */
  readonly holdsInodes?: number;
  /** What other new bricks of the plan add to the same filesystem. */
  readonly besidesBytes?: number | undefined;
  /** How many arbiters of the volume the same step puts on that filesystem before it. */
  readonly besidesArbiters?: number;
  /** The size of the smallest data brick to match; null if unknown. */
  readonly likeBytes: number | null;
  /** The thresholds that its filesystem must keep; left out for a brick that replaces one, because a missing copy is worse. */
  readonly level?: Policy['level'];
  readonly pool: readonly PoolMember[];
  /** The brick that it replaces. */
  readonly old?: BrickName;
}

export interface SlotContext extends VolumeInCluster {
  /** For a cancelled plan, the directories that it has made are no violation, and neither is a temporary obstacle to moving files. */
  readonly isCancelled?: boolean;
  /** Whether the plan is running and has made its directories. */
  readonly isPrepared?: boolean;
}

/** A subvolume is as large as its smallest data brick, so a brick of less than half the size of the others wastes most of them. */
const leastDataShare = 1 / 2;
/** An arbiter has one inode for each file and no content. */
const leastArbiterShare = 1 / 100;
/** A report lists at most this many entries of a slot; an entry that is not listed may still exist. */
const mostListed = 1000;

/** Violations by the place of a new brick of `volume`. */
export function checkSlot(
  asked: PlannedBrick,
  { cluster, volume, isCancelled, isPrepared }: SlotContext,
): Violation[] {
  const { brick } = asked;
  const spec = brickSpec(brick);
  const slot = slotAt(cluster, brick.host, slotPathOf(brick.path));
  if (slot === undefined || slot.filesystem === null || slot.slot.problem !== null) {
    return [broken(6, `${spec} does not lie directly in a slot with a mounted filesystem`)];
  }
  const violations: Violation[] = [];
  if ((slot.filesystem.isRoot && !isRootSlot(slot.slot)) || slot.filesystem.isReadOnly) {
    violations.push(broken(6, `the filesystem of ${spec} is the root filesystem or read-only`));
  }
  if (slot.isHanging) violations.push(broken(6, `writes to the filesystem of ${spec} hang`));
  if (asked.old === undefined && slot.filesystem.thinPool === undefined && areThin(bricksOf(volume)))
    violations.push(broken('placement', `${spec} would not be in a thin pool, unlike the other bricks`));
  if (slot.bricks.some((other) => other.path === brick.path)) {
    violations.push(broken(3, `${spec} is a brick already`));
  }
  return [
    ...violations,
    ...checkNeighbours(asked, volume, slot),
    ...(isCancelled || isPrepared ? [] : checkEntries(slot, brick)),
    ...checkMember(asked, spec),
    ...checkIo(asked, volume, slot),
    ...checkSize(asked, volume, slot, spec),
  ];
}

function checkIo(asked: PlannedBrick, { volume, subvolumes }: ClusterVolume, slot: ClusterSlot): Violation[] {
  const { brick, isArbiter, old } = asked;
  const ioSets = subvolumes
    .map(({ bricks }) => bricks)
    .filter((bricks) => old === undefined || bricks.some((member) => isSameBrick(member.brick, old)));
  const why = whyIoDiffers(
    slot.filesystem,
    { volume: volume.name, options: volume.options, ioSets },
    isArbiter,
  );
  return why === null ? [] : [broken('placement', `the slot of ${brickSpec(brick)} cannot be used: ${why}`)];
}

/** Law 3: only arbiters share a filesystem, and only if it has room for all of them. */
function checkNeighbours(
  asked: PlannedBrick,
  volume: ClusterVolume,
  { filesystem }: ClusterSlot,
): Violation[] {
  const { brick, isArbiter, old, likeBytes, besidesArbiters = 0 } = asked;
  const spec = brickSpec(brick);
  const isOld = (member: ClusterBrick): boolean => old !== undefined && isSameBrick(member.brick, old);
  const neighbours = bricksOf(volume).filter(
    (member) =>
      member.server?.name === brick.host &&
      isSameDisk(member.filesystem, filesystem) &&
      !(isOld(member) && member.isUp === false),
  );
  const rivals = neighbours.filter((member) => !isArbiter || !member.brick.isArbiter || isOld(member));
  if (rivals.length > 0)
    return rivals.map((member) =>
      broken(3, `${spec} would share a filesystem with ${brickSpec(member.brick)}, of the same volume`),
    );
  const count = neighbours.length + besidesArbiters + 1;
  if (count === 1 || likeBytes === null) return [];
  const { sizeBytes = 0, inodes = 0, inodesFree = 0 } = filesystem ?? {};
  const neededInodes = (besidesArbiters + 1) * mostInodesPerBrick(volume);
  const what = `the filesystem of ${spec}`;
  return [
    ...brokenIf(
      !(sizeBytes >= count * likeBytes * leastArbiterShare),
      3,
      `${what} is too small for ${count} arbiters`,
    ),
    ...brokenIf(
      inodes !== 0 && !(inodesFree >= neededInodes),
      3,
      `${what} has too few free inodes for ${count} arbiters`,
    ),
  ];
}

/** For each of `bricks`, the earlier ones on its filesystem. */
export function earlierOnDisk<B extends BrickName>(bricks: readonly B[], cluster: Cluster): B[][] {
  const byDisk = new Map<string, B[]>();
  return bricks.map((brick) => {
    const key = diskKeyOf(brick, cluster);
    const earlier = byDisk.get(key) ?? [];
    byDisk.set(key, [...earlier, brick]);
    return earlier;
  });
}

/** The same for the places of new bricks that are on one filesystem, or in one ZFS pool. */
export function diskKeyOf({ host, path }: BrickName, cluster: Cluster): string {
  const filesystem = slotAt(cluster, host, slotPathOf(path))?.filesystem;
  return `${host} ${filesystem ? diskOf(filesystem) : slotPathOf(path)}`;
}

function checkEntries({ slot: { entries } }: ClusterSlot, brick: BrickName): Violation[] {
  const spec = brickSpec(brick);
  if (entries === null || entries.length >= mostListed) {
    return [broken(6, `it is not known whether ${spec} is there already`)];
  }
  const name = brick.path.slice(slotPathOf(brick.path).length + 1);
  return brokenIf(entries.includes(name), 6, `${spec} exists now`);
}

function checkMember({ brick, pool }: PlannedBrick, spec: string): Violation[] {
  const member = pool.find(({ server }) => server?.name === brick.host);
  if (member === undefined) return [broken(6, `${spec} would be on a server that is not in the pool`)];
  const why = findDisconnected(pool).get(member.uuid);
  return why === undefined ? [] : [broken(6, `${spec} would be on a server that is cut off: ${why}`)];
}

/** The comparisons are negated, which refuses NaN too. */
function checkSize(
  asked: PlannedBrick,
  { volume }: ClusterVolume,
  slot: ClusterSlot,
  spec: string,
): Violation[] {
  const { filesystem } = slot;
  const { isArbiter, likeBytes, holdsBytes = 0, besidesBytes = 0, level } = asked;
  const isFounding = isRootSlot(slot.slot) && volume.bricks.length === 0;
  const leastFreePercent = Math.min(level?.freePercent ?? 0, isFounding ? leastUsablePercent : 100);
  const leastInodesPercent = level?.freeInodesPercent ?? 0;
  const leastFreeBytes = (level?.freeBytes ?? 0) / dataBricksPerSubvolume(volume);
  const { sizeBytes = 0, inodes = 0, inodesFree = 0 } = filesystem ?? {};
  if (!(sizeBytes > 0)) return [broken(6, `the size of the filesystem of ${spec} is unknown`)];
  const freeBytes = freeFor(volume, slot);
  const violations: Violation[] = [];
  const least = (likeBytes ?? 0) * (isArbiter ? leastArbiterShare : leastDataShare);
  if (!(sizeBytes >= least)) {
    const what = `the filesystem of ${spec} has ${formatBytes(sizeBytes)}`;
    violations.push(broken('placement', `${what}, and must have at least ${formatBytes(Math.ceil(least))}`));
  }
  const known = asked.old === undefined ? 0 : unusedOverhead(slot);
  const comes = Math.max(0, comingBytes(holdsBytes, isArbiter) - known) + besidesBytes;
  const leftPercent = (100 * (freeBytes - comes)) / sizeBytes;
  if (!(leftPercent >= leastFreePercent)) {
    const what = `the filesystem of ${spec} would be too full from the start`;
    const least = leastFreePercent === 0 ? 'nothing' : `less than ${leastFreePercent}%`;
    violations.push(broken('placement', `${what}: ${least} would be free`));
  }
  if (!isArbiter && !(freeBytes >= leastFreeBytes)) {
    const least = formatBytes(leastFreeBytes);
    violations.push(broken('placement', `the filesystem of ${spec} has less than ${least} free`));
  }
  // Some filesystems have no fixed number of inodes and report 0.
  if (inodes !== 0 && !(100 * inodesFree >= leastInodesPercent * inodes)) {
    const what = `the filesystem of ${spec} has`;
    violations.push(broken('placement', `${what} less than ${leastInodesPercent}% of its inodes free`));
  }
  if (inodes !== 0 && !(inodesFree >= (asked.holdsInodes ?? 0))) {
    const what = `the filesystem of ${spec} has ${inodesFree} free inodes`;
    violations.push(broken('placement', `${what}, and ${asked.holdsInodes} are needed`));
  }
  return violations;
}

/** What a brick of a set that holds `holdsBytes` adds to its filesystem. */
export function comingBytes(holdsBytes: number, isArbiter: boolean): number {
  return Math.round(isArbiter ? holdsBytes * leastArbiterShare : holdsBytes);
}
