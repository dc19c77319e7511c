// The monthly cost of provided disks, by the price that the provider reports, and its limit.
import { type DiskSupply, existingDisks } from '../cluster/disk-supply.ts';
import type { State } from '../cluster/state.ts';

interface SizedDisk {
  readonly name: string;
  readonly sizeBytes: number;
}

/** The monthly cost after `disks` are created or enlarged. `excess` says why that is too much; it is null if it is allowed. */
export function costOf(
  state: State,
  { listed, monthlyCost }: DiskSupply,
  disks: readonly SizedDisk[],
): { readonly notes: readonly string[]; readonly excess: string | null } {
  const price = listed?.price ?? null;
  if (price === null) {
    const excess = 'disks.monthly_cost is set, but the disk provider reports no price';
    return { notes: [], excess: monthlyCost === null ? null : excess };
  }
  const names = new Set(disks.map(({ name }) => name));
  const others = existingDisks(state).filter(({ name }) => !names.has(name));
  const inWords = (cost: number): string => `${cost.toFixed(2)} ${price.currency}`;
  // A disk may have been enlarged although its plan has failed.
  const listedBytes = new Map(listed?.disks.map(({ name, sizeBytes }) => [name, sizeBytes]));
  const paidBytes = ({ name, sizeBytes }: SizedDisk): number =>
    Math.max(sizeBytes, listedBytes.get(name) ?? 0);
  const costs = (some: readonly SizedDisk[]): number =>
    some.reduce((sum, disk) => sum + (paidBytes(disk) / 1024 ** 3) * price.perGib, 0);
  const total = costs([...others, ...disks]);
  const all = `all disks created by Mortar ${inWords(total)}`;
  if (monthlyCost === null || total <= monthlyCost) {
    return { notes: [`this costs ${inWords(costs(disks))} a month, and ${all}`], excess: null };
  }
  return {
    notes: [],
    excess: `${all.replace('Mortar', 'Mortar would cost')} a month, and the limit disks.monthly_cost is ${inWords(monthlyCost)}`,
  };
}
