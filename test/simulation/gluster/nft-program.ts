// nft on a simulated machine. The rules are in the kernel, so there are none after a boot.
import { createFakeNft, type FakeNft } from '../../support/agent/fake-nft.ts';
import type { Machine } from './machine.ts';

const kernels = new WeakMap<Machine, { bootedAt: number; tables: Map<string, FakeNft> }>();

/** Returns the nft for one table of `machine` since its last boot. */
export function nftOf(machine: Machine, table = 'inet mortar'): FakeNft {
  const known = kernels.get(machine);
  const tables = known?.bootedAt === machine.bootedAt ? known.tables : new Map<string, FakeNft>();
  kernels.set(machine, { bootedAt: machine.bootedAt, tables });
  return tables.getOrInsertComputed(table, createFakeNft);
}
