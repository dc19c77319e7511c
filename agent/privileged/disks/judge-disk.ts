// Decides whether a disk may be formatted, for both the report and the formatting itself. A disk is blank if it can be read, has neither a
// signature nor encrypted data, is not in use, mounted, in fstab or a dead disk, and its serial number and size match the declaration. A format started
// by Mortar is recognised by the UUID in its .mount unit. A new disk of a provider may read as encrypted data. Any other disk is refused with the reason.

import { formatBytes, formatSizes } from '../../../shared/lib/bytes.ts';
import { hasSerial } from '../../../shared/lib/serial-number.ts';
import { leastDiskBytes } from '../../../shared/model/report/disk.ts';
import { readFirstNames, unlessMissing } from '../../../shared/runtime/files.ts';
import { whyDeadDisk } from './dead-disks.ts';
import type { Devices } from './devices.ts';
import type { DeclaredDisk, DiskEdges } from './disk-edges.ts';
import { type BlockDevice, findBlockDevice } from './find-block-device.ts';
import { findDeclaredDevice, whyDeclaredTwice } from './find-declared-device.ts';
import { type MountUnit, readMountUnit } from './mount-unit.ts';
import {
  describeSignatures,
  expectReadable,
  readSignatures,
  readTableId,
  type Signature,
  whyNotUnsigned,
} from './read-signatures.ts';
import { whyInUse } from './why-in-use.ts';

type OwnUnit = Extract<MountUnit, { kind: 'own' }>;

export type DiskJudgement =
  | { kind: 'refused'; device: BlockDevice | null; sentence: string; isMissing?: true | undefined }
  | { kind: 'mounted'; device: BlockDevice; unit: MountUnit }
  | { kind: 'blank'; device: BlockDevice }
  /** The disk has its single partition; null while the device node is missing. The partition is empty or has Mortar's filesystem. */
  | { kind: 'begun'; device: BlockDevice; unit: OwnUnit; target: BlockDevice | null; filesystem: Progress };

/** The progress of mkfs.xfs. A half-made filesystem was never mounted and may be created again. */
export type Progress = 'none' | 'half-made' | 'made';

/** Returns the current state of `declared`. Throws MortarError if it cannot be determined. */
export async function judgeDisk(declared: DeclaredDisk, edges: DiskEdges): Promise<DiskJudgement> {
  const { mountPoint } = declared;
  const found = await findDeclaredDevice(declared, edges);
  if (!found.ok)
    return { kind: 'refused', device: null, sentence: found.sentence, isMissing: found.isMissing };
  const { device } = found;
  const refused = (sentence: string): DiskJudgement => ({ kind: 'refused', device, sentence });
  // Before all other checks, so that a disk that is first seen in use does not count as unwritten later.
  const isUnwritten = (await edges.isUnwritten?.(declared, device.path)) === true;
  const unit = await readMountUnit(mountPoint, edges);
  const mount = (await edges.readMounts()).mountAt(mountPoint);
  if (mount !== null) {
    const isDisk = targetNumbers(declared, device).includes(mount.deviceNumber);
    return isDisk
      ? { kind: 'mounted', device, unit }
      : refused(`${mount.source} is mounted on ${mountPoint}`);
  }
  const reason =
    whyNotDeclared(declared, device) ??
    (await whyDeclaredTwice(declared, device, edges)) ??
    (unit.kind === 'foreign' ? `there is a unit ${unit.path}, which is not Mortar's` : null) ??
    (await whyHiding(mountPoint, edges)) ??
    (await whyInUse(device, mountPoint, edges));
  return reason === null ? judgeContent(declared, device, unit, isUnwritten, edges) : refused(reason);
}

/** The devices that can be mounted: the disk, or its single partition. */
function targetNumbers({ hasPartition }: DeclaredDisk, { number, partitions }: BlockDevice): string[] {
  return hasPartition ? partitions.map((partition) => partition.number) : [number];
}

function whyNotDeclared(declared: DeclaredDisk, device: BlockDevice): string | null {
  const { path, sizeBytes, serials } = device;
  if (device.isReadOnly) return `${path} is read-only`;
  if (declared.hasPartition && !device.canHavePartitions)
    return `the kernel supports no partitions on ${path}: declare it with partition = false`;
  if (declared.sizeBytes !== null && declared.sizeBytes !== sizeBytes) {
    const [own, wanted] = formatSizes(sizeBytes, declared.sizeBytes);
    return `${path} has ${own}, but ${wanted} are declared`;
  }
  if (declared.serial !== null && !hasSerial(serials, declared.serial)) {
    const own = serials.length === 0 ? 'no serial number' : `the serial number ${serials.join(' or ')}`;
    return `${path} has ${own}, but ${declared.serial} is declared`;
  }
  if (sizeBytes < leastDiskBytes) {
    return `${path} has only ${formatBytes(sizeBytes)}, but XFS requires ${formatBytes(leastDiskBytes)}`;
  }
  return null;
}

/** Files in the directory would be hidden by the mount. */
async function whyHiding(mountPoint: string, { filesystem }: DiskEdges): Promise<string | null> {
  const names = (await unlessMissing(readFirstNames(filesystem, mountPoint, 1))) ?? [];
  return names.length === 0 ? null : `${mountPoint} is not empty, and a mount would hide its content`;
}

async function judgeContent(
  declared: DeclaredDisk,
  device: BlockDevice,
  unit: MountUnit,
  isUnwritten: boolean,
  edges: DiskEdges,
): Promise<DiskJudgement> {
  const signatures = await readSignatures(device.path, edges.runCommand);
  const refused = (sentence: string): DiskJudgement => ({ kind: 'refused', device, sentence });
  if (signatures.length === 0) {
    if (device.partitions.length > 0)
      return refused(`the kernel still knows partitions of ${device.path}, though no table is found on it`);
    const encrypted = await whyNotUnsigned(device, edges.devices);
    const wasFormatted = unit.kind === 'own' && unit.isEnabled;
    const why =
      (isUnwritten && !wasFormatted ? null : encrypted) ??
      (await whyDeadDisk(device, await edges.dead?.(), edges.devices));
    return why === null ? { kind: 'blank', device } : refused(`${device.path} is not blank: ${why}`);
  }
  const foreign = refused(`${device.path} is not blank: it has ${describeSignatures(signatures)}`);
  if (unit.kind !== 'own') return foreign;
  if (!declared.hasPartition) {
    return isOwnFilesystem(signatures, unit)
      ? { kind: 'begun', device, unit, target: device, filesystem: await progressOf(device, edges) }
      : foreign;
  }
  const isOwnTable =
    signatures.every(({ type }) => type === 'gpt' || type === 'PMBR') &&
    (await readTableId(device.path, edges.runCommand)) === unit.uuid;
  return isOwnTable ? judgePartition(device, unit, edges) : foreign;
}

async function judgePartition(device: BlockDevice, unit: OwnUnit, edges: DiskEdges): Promise<DiskJudgement> {
  const begun = { kind: 'begun', device, unit } as const;
  const refused = (sentence: string): DiskJudgement => ({ kind: 'refused', device, sentence });
  const [partition, ...others] = device.partitions;
  if (others.length > 0) return refused(`${device.path} has more partitions than the one that Mortar made`);
  if (partition === undefined) return { ...begun, target: null, filesystem: 'none' };
  const found = await findBlockDevice(partitionPath(device.path), edges);
  // udev creates the node some time after the kernel has read the partition table.
  if (!found.ok || found.device.number !== partition.number)
    return { ...begun, target: null, filesystem: 'none' };
  const signatures = await readSignatures(found.device.path, edges.runCommand);
  if (signatures.length === 0) {
    await expectReadable(found.device, edges.devices);
    return { ...begun, target: found.device, filesystem: 'none' };
  }
  if (isOwnFilesystem(signatures, unit))
    return { ...begun, target: found.device, filesystem: await progressOf(found.device, edges) };
  return refused(`${found.device.path} is not blank: it has ${describeSignatures(signatures)}`);
}

function isOwnFilesystem(signatures: readonly Signature[], { uuid }: OwnUnit): boolean {
  return signatures.every((signature) => signature.type === 'xfs' && signature.uuid === uuid);
}

async function progressOf({ path }: BlockDevice, { devices }: DiskEdges): Promise<Progress> {
  return (await isHalfMade(path, devices)) ? 'half-made' : 'made';
}

/** sdb1, but nvme0n1p1: the kernel adds a p after a name that ends in a digit. */
export function partitionPath(disk: string): string {
  return /[0-9]$/.test(disk) ? `${disk}p1` : `${disk}1`;
}

/** Offset of sb_inprogress in the superblock, at the start of the device (xfs_format.h, struct xfs_dsb). */
const progressOffset = 126;

/**
 * Whether mkfs.xfs was interrupted on the device at `path`. It writes the superblock first with sb_inprogress set, and clears the flag at
 * the very end. Until then the kernel refuses to mount the filesystem, so it cannot contain data.
 */
async function isHalfMade(path: string, devices: Devices): Promise<boolean> {
  const superblock = await devices.read(path, 0, 512);
  return superblock.length === 512 && superblock[progressOffset] !== 0;
}
