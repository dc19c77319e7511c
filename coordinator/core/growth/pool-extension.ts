// How far a thin pool is extended from its volume group, and whether a policy allows that.
import { formatBytes } from '../../../shared/lib/bytes.ts';
import type { StepOf } from '../../../shared/model/plan/step.ts';
import { aimPercentOf, type Policy } from '../../../shared/model/policy/policy.ts';
import { groupOf, percentFree, type Room, thinThresholds } from '../../../shared/model/report/thin-pool.ts';
import type { PoolInUse, ThinBrick } from '../cluster/pools-in-use.ts';
import type { State } from '../cluster/state.ts';
import { policyOf } from '../plans/policy-of.ts';

/** The kernel uses at most 15.8 GiB of metadata. */
const mostMetadataBytes = 15.75 * 1024 ** 3;
/** Sizes grow in steps of this part of the present one, so a proposal stays the same while the pool fills. */
const stepShare = 0.25;
/** If the group cannot be read, the extension is tried anyway: LVM refuses what does not fit. */
const unknownGroup = { freeBytes: Number.POSITIVE_INFINITY, extentBytes: 4 * 1024 ** 2 };

export interface ExtensionWish extends ThinBrick {
  readonly policy: Policy;
  /** Whether the data is extended although the pool is above its own threshold. */
  readonly isForVolume?: boolean;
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
  { volume, policy, isForVolume = false }: ExtensionWish,
): StepOf<'extend-thin-pool'> | string {
  const { name, mode, fill } = pool;
  if (fill === null || mode === 'damaged' || mode === 'unknown')
    return 'a pool in this state is not extended';
  const { data, metadata } = fill;
  const { freeBytes, extentBytes } = pool.group ?? unknownGroup;
  const gain = (wantedBytes: number, mostBytes: number): number =>
    Math.max(0, Math.min(Math.ceil(wantedBytes / extentBytes), Math.floor(mostBytes / extentBytes))) *
    extentBytes;

  const needsMetadata = percentFree(metadata) < thinThresholds.metadata;
  const metadataLeft = Math.max(0, mostMetadataBytes - metadata.sizeBytes);
  // LVM extends its spare copy of the metadata too.
  const metadataGain = needsMetadata ? gain(metadata.sizeBytes, Math.min(freeBytes / 2, metadataLeft)) : 0;
  const needsData = isForVolume || percentFree(data) < thinThresholds.data;
  const dataLeft = (policy.thinPools.maxSizeBytes ?? Number.POSITIVE_INFINITY) - data.sizeBytes;
  // The data always leaves room for an extension of the metadata.
  const reservedBytes = 2 * Math.min(metadata.sizeBytes, metadataLeft);
  const dataGain = needsData
    ? gain(missingBytes(data, policy), Math.min(freeBytes - reservedBytes, dataLeft))
    : 0;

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
  if (needsData && dataLeft < extentBytes) return `it has reached thinPools.maxSizeBytes of ${volume.name}`;
  if (!needsData && metadataLeft < extentBytes) return 'its metadata has the largest possible size';
  return `the volume group ${groupOf(name)} has only ${formatBytes(freeBytes)} free`;
}

/** What brings the pool to the target of the policy, and well above its own threshold. */
function missingBytes({ sizeBytes, freeBytes }: Room, policy: Policy): number {
  const freeShare = Math.max(aimPercentOf(policy), 2 * thinThresholds.data) / 100;
  const stepBytes = sizeBytes * stepShare;
  return (
    stepBytes * Math.max(1, Math.ceil(((sizeBytes - freeBytes) / (1 - freeShare) - sizeBytes) / stepBytes))
  );
}
