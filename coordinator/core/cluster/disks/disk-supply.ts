// The disk provider as the core sees it: what it may create, and what it has reported last.
import type { ProvidedDisk } from '../../../../shared/model/plan/provided-disk.ts';

/** The highest value of disks.per_server. */
export const mostDisksPerServer = 64;

export interface DiskSupply {
  /** The size of a new disk. */
  readonly sizeBytes: number;
  /** The size up to which disks are enlarged without a request; null if none is. */
  readonly maxSizeBytes: number | null;
  /** The maximum number of provided disks of one server. */
  readonly disksPerServer: number;
  /** The maximum cost of all provided disks in a month; null for no limit. */
  readonly monthlyCost: number | null;
  /** The LVM volume group of each server; null if the coordinator calls the provider. */
  readonly volumeGroup: string | null;
  /** The thin pool in that group, as GROUP/POOL; missing if the logical volumes are not thin. */
  readonly thinPool?: string;
  /** The newest list; null before the first one. */
  readonly listed: Listing | null;
  /** Why the newest call failed, in one sentence; null if it succeeded. */
  readonly problem: string | null;
}

export interface Listing {
  readonly disks: readonly ListedDisk[];
  /** The price of one GiB in a month; null if the provider reports none. */
  readonly price: { readonly perGib: number; readonly currency: string } | null;
}

export interface ListedDisk {
  readonly name: string;
  readonly server: string;
  readonly sizeBytes: number;
  /** Whether it is attached to its server. */
  readonly isReady: boolean;
  readonly serial: string | null;
  readonly device: string | null;
  /** Whether the provider created it empty, instead of assigning one that existed. */
  readonly isNew?: boolean;
}

type WithDisks = { readonly providedDisks?: ReadonlyMap<string, ProvidedDisk> | undefined };

/** The disks that exist or may exist, in the order of their creation. */
export function existingDisks({ providedDisks }: WithDisks): ProvidedDisk[] {
  return [...(providedDisks?.values() ?? [])].filter(({ state }) => state !== 'removed');
}

/** The disks that their servers may format. */
export function offeredDisks(state: WithDisks): ProvidedDisk[] {
  return existingDisks(state).filter(({ state: own }) => own === 'attached');
}
