// nft on a simulated machine. The rules are in the kernel, so there are none after a boot.
import { createFakeNft, type FakeNft } from '../../support/agent/fake-nft.ts';
import type { Machine } from './machine.ts';

const kernels = new WeakMap<Machine, { bootedAt: number; nft: FakeNft }>();

/** Returns the nft of `machine` since its last boot. */
export function nftOf(machine: Machine): FakeNft {
  const known = kernels.get(machine);
  if (known?.bootedAt === machine.bootedAt) return known.nft;
  const nft = createFakeNft();
  kernels.set(machine, { bootedAt: machine.bootedAt, nft });
  return nft;
}
