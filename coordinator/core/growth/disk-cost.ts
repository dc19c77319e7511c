// The monthly cost of provided disks, by the price that the provider reports, and its limit.
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import { type DiskSupply, existingDisks, type Listing } from '../cluster/disks/disk-supply.ts';
import type { State } from '../cluster/state.ts';

type Price = NonNullable<Listing['price']>;

type SizedDisk = Pick<ProvidedDisk, 'name' | 'sizeBytes'>;

export interface Cost {
  readonly notes: readonly string[];
  /** Why it is too much; null if it is allowed. */
  readonly excess: string | null;
}

/** The monthly cost after `disks` are created or enlarged. */
export function costOf(state: State, { listed, monthlyCost }: DiskSupply, disks: readonly SizedDisk[]): Cost {
  const price = listed?.price ?? null;
  if (price === null) {
    const excess = 'disks.monthly_cost is set, but the disk provider reports no price';
    return { notes: [], excess: monthlyCost === null ? null : excess };
  }
  const names = new Set(disks.map(({ name }) => name));
  const others = existingDisks(state).filter(({ name }) => !names.has(name));
  // A provider may have created a larger disk than requested.
  const listedBytes = new Map(listed?.disks.map(({ name, sizeBytes }) => [name, sizeBytes]));
  const paidBytes = ({ name, sizeBytes }: SizedDisk): number =>
    Math.max(sizeBytes, listedBytes.get(name) ?? 0);
  const costs = (some: readonly SizedDisk[]): number => costOfSizes(some.map(paidBytes), price);
  const total = costs([...others, ...disks]);
  const all = `all disks created by Mortar ${inWords(total, price)}`;
  if (monthlyCost === null || total <= rounded(monthlyCost)) {
    return { notes: [`this costs ${inWords(costs(disks), price)} a month, and ${all}`], excess: null };
  }
  const excess = `all disks created by Mortar would cost ${inWords(total, price)} a month, and ${limitInWords(monthlyCost, price)}`;
  return { notes: [], excess };
}

/** Why the disks that the provider lists cost too much already, in one sentence; null if they do not. */
export function whyTooCostly(state: State, { listed, monthlyCost }: DiskSupply): string | null {
  if (monthlyCost === null || listed === null || listed.price === null) return null;
  const { disks, price } = listed;
  const own = new Set(existingDisks(state).map(({ name }) => name));
  const sizes = disks.filter(({ name }) => own.has(name)).map(({ sizeBytes }) => sizeBytes);
  const total = costOfSizes(sizes, price);
  if (total <= rounded(monthlyCost)) return null;
  return `the disks created by Mortar cost ${inWords(total, price)} a month, and ${limitInWords(monthlyCost, price)}`;
}

function costOfSizes(sizesInBytes: readonly number[], { perGib }: Price): number {
  return rounded((sizesInBytes.reduce((sum, size) => sum + size, 0) / 1024 ** 3) * perGib);
}

/** Costs are compared as they are shown: 200 * 0.07 is slightly more than 14. */
function rounded(cost: number): number {
  return Math.round(cost * 100) / 100;
}

function inWords(cost: number, { currency }: Price): string {
  return `${rounded(cost).toFixed(2)} ${currency}`;
}

function limitInWords(monthlyCost: number, price: Price): string {
  return `the limit disks.monthly_cost is ${inWords(monthlyCost, price)}`;
}
