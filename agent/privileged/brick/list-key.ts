// Makes the secret that names the lists of a brick (list-store.ts). Another server needs it to read them.
import { sha256Hex } from '../../../shared/lib/hash.ts';
import type { HostEdges } from '../host/host-edges.ts';

export function newListKey({ filesystem }: Pick<HostEdges, 'filesystem'>): string {
  return sha256Hex(filesystem.randomName() + filesystem.randomName()).slice(0, 32);
}
