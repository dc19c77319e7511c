// How far a thin pool is extended from its volume group, and whether a policy allows that.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { aimPercentOf } from '../../../shared/model/policy/policy-problems.ts';
import {
  type GroupRoom,
  groupOf,
  percentFree,
  type Raid,
  type Room,
  thinThresholds,
} from '../../../shared/model/report/thin-pool.ts';
import type { PoolInUse, ThinBrick } from '../cluster/pools-in-use.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';

/** The kernel uses at most 15.8 GiB of metadata. */
const mostMetadataBytes = 15.75 * 1024 ** 3;
/** Sizes grow in steps of this part of the present one, so a proposal stays the same while the pool fills. */
const stepShare = 0.25;
/** If the group cannot be read, the extension is tried anyway: LVM refuses what does not fit. */
const unknownGroup: GroupRoom = { freeBytes: Number.POSITIVE_INFINITY, extentBytes: 4 * 1024 ** 2 };

export interface ExtensionWish extends ThinBrick {
  readonly policy: Policy;
  /** Whether the data is extended although the pool is above its own threshold. */
  readonly isForVolume?: boolean;
  /** Sizes that LVM has refused. Half of what they lack is tried, because not every layout is known. */
  readonly refused?: Pick<StepOf<'extend-thin-pool'>, 'dataBytes' | 'metadataBytes'>;
}

export function allowsPool({ thinPools }: Policy, name: string): boolean {
  return thinPools.allow.includes(name);
}

/** One for each brick in the pool. */
export function wishesOf(state: State, { members }: PoolInUse): ExtensionWish[] {
  return members.map((member) => ({ ...member, policy: policyOf(state, member.volume.name) }));
}

/** The step for the first of `wishes` that can be met, or why none can. */
export function firstExtension(
  use: PoolInUse,
  wishes: readonly ExtensionWish[],
): StepOf<'extend-thin-pool'> | string {
  const results = wishes.map((wish) => planExtension(use, wish));
  return results.find((result) => typeof result !== 'string') ?? results[0] ?? 'no policy allows it';
}

/** The step that extends what is short in the pool, as far as there is room; or why nothing can be extended. */
export function planExtension(
  { server, pool }: Pick<PoolInUse, 'server' | 'pool'>,
  { volume, policy, isForVolume = false, refused }: ExtensionWish,
): StepOf<'extend-thin-pool'> | string {
  const { name, mode, fill, dataRaid, metadataRaid } = pool;
  if (fill === null || mode === 'damaged' || mode === 'unknown')
    return 'a pool in this state is not extended';
  const { data, metadata } = fill;
  const group = pool.group ?? unknownGroup;
  const { freeBytes, extentBytes } = group;

  const needsMetadata = percentFree(metadata) < thinThresholds.metadata;
  const metadataLeft = Math.max(0, mostMetadataBytes - metadata.sizeBytes);
  // LVM extends its spare copy of the metadata too.
  const metadataCost = 1 + (metadataRaid ? metadataRaid.images / metadataRaid.stripes : 1);
  const metadataLimits = [
    metadataLeft,
    freeBytes / metadataCost,
    roomFor(metadataRaid, group, 0),
    halfOfRefused(metadata, refused?.metadataBytes),
  ];
  const metadataGain = needsMetadata ? gain(metadata.sizeBytes, metadataLimits, metadataRaid, group) : 0;
  const needsData = isForVolume || percentFree(data) < thinThresholds.data;
  const dataLeft = (policy.thinPools.maxSizeBytes ?? Number.POSITIVE_INFINITY) - data.sizeBytes;
  // The data always leaves room for an extension of the metadata.
  const reservedBytes = metadataCost * Math.min(metadata.sizeBytes, metadataLeft);
  const dataLimits = [
    dataLeft,
    roomFor(dataRaid, group, reservedBytes),
    halfOfRefused(data, refused?.dataBytes),
  ];
  const dataGain = needsData ? gain(missingBytes(data, policy), dataLimits, dataRaid, group) : 0;

  if (dataGain + metadataGain > 0) {
    const sizes = { dataBytes: data.sizeBytes + dataGain, metadataBytes: metadata.sizeBytes + metadataGain };
    return {
      kind: 'extend-thin-pool',
      server,
      volume: volume.name,
      volumeId: volume.id,
      pool: name,
      ...sizes,
    };
  }
  if (!needsData && !needsMetadata) return 'it does not lack space';
  if (needsData && dataLeft < extentBytes * (dataRaid?.stripes ?? 1))
    return `it has reached thinPools.maxSizeBytes of ${volume.name}`;
  if (!needsData && metadataLeft < extentBytes) return 'its metadata has the largest possible size';
  const raid = needsData ? dataRaid : metadataRaid;
  return raid === undefined
    ? `the volume group ${groupOf(name)} has only ${formatBytes(freeBytes)} free`
    : `its RAID needs free space on ${raid.images} disks of the volume group ${groupOf(name)}, which has ${formatBytes(freeBytes)} free in all`;
}

/** `wantedBytes` within all `limits`, in the units in which LVM extends a volume: an extent for each stripe. */
function gain(
  wantedBytes: number,
  limits: readonly number[],
  raid: Raid | undefined,
  group: GroupRoom,
): number {
  const unit = group.extentBytes * (raid?.stripes ?? 1);
  return Math.max(0, Math.min(Math.ceil(wantedBytes / unit), Math.floor(Math.min(...limits) / unit))) * unit;
}

/** How far a volume can be extended while `reservedBytes` stay free. Each image of a RAID gets one disk, which may have to keep them. */
function roomFor(
  raid: Raid | undefined,
  { freeBytes, freeByDisk }: GroupRoom,
  reservedBytes: number,
): number {
  if (raid === undefined) return freeBytes - reservedBytes;
  const perImage = freeByDisk === undefined ? freeBytes / raid.images : (freeByDisk[raid.images - 1] ?? 0);
  return (perImage - reservedBytes) * raid.stripes;
}

function halfOfRefused({ sizeBytes }: Room, refusedBytes = 0): number {
  return refusedBytes > sizeBytes ? (refusedBytes - sizeBytes) / 2 : Number.POSITIVE_INFINITY;
}

/** What brings the pool to the target of the policy, and well above its own threshold. */
function missingBytes({ sizeBytes, freeBytes }: Room, policy: Policy): number {
  const freeShare = Math.max(aimPercentOf(policy), 2 * thinThresholds.data) / 100;
  const stepBytes = sizeBytes * stepShare;
  return (
    stepBytes * Math.max(1, Math.ceil(((sizeBytes - freeBytes) / (1 - freeShare) - sizeBytes) / stepBytes))
  );
}
