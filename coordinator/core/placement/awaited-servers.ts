// The servers of a pool whose slots are unknown. Bricks are placed without them, but their zones count for law 3, and no disk is bought
// instead of a slot that they may have.
import type { ClusterServer } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import type { PoolMember } from '../membership/pool.ts';
import type { PlacementGround } from './placement-request.ts';
import { whyNotAllowed } from './slot-eligibility.ts';

type Ground = Pick<PlacementGround, 'cluster' | 'excludeServers' | 'excludeTags'>;

/** Those that are not excluded. An unknown slot may have any allowed tag. */
export function awaitedServers(pool: readonly PoolMember[], ground: Ground): ClusterServer[] {
  const { withUnknownSlots, retiring } = ground.cluster;
  if (withUnknownSlots.size === 0) return [];
  return pool
    .flatMap(({ server }) => server ?? [])
    .filter(({ name }) => withUnknownSlots.has(name) && !retiring.has(name))
    .filter(({ name, tags }) => whyNotAllowed({ server: name, tags }, { ...ground, allowTags: [] }) === null);
}

/** One sentence with the remedy; null for no servers. */
export function describeAwaited(servers: readonly ClusterServer[]): string | null {
  const names = servers.map(({ name }) => name);
  return names.length === 0
    ? null
    : `not all slots of ${listed(names)} are known (to see why: mortar servers ${names[0]})`;
}
