// The servers of a pool whose slots are unknown. Bricks are placed without them, but their zones count for law 3, and no disk is bought
// instead of a slot that they may have.
import { type BrickName, slotPathOf } from '../../../shared/model/plan/brick-name.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { slotAt } from '../cluster/cluster-index.ts';
import { listNames } from '../cluster/wording.ts';
import type { PoolMember } from '../pool/pool.ts';
import type { PlacementGround } from './placement-request.ts';
import { whyNotAllowed } from './slot-eligibility.ts';

type Ground = Pick<PlacementGround, 'cluster' | 'excludeServers' | 'excludeTags'>;

/** Those that are not excluded. An unknown slot may have any allowed tag. */
export function awaitedServers(pool: readonly PoolMember[], ground: Ground): ClusterServer[] {
  const { serversWithUnknownSlots, retiring } = ground.cluster;
  if (serversWithUnknownSlots.size === 0) return [];
  return pool
    .flatMap(({ server }) => server ?? [])
    .filter(({ name }) => serversWithUnknownSlots.has(name) && !retiring.has(name))
    .filter(({ name, tags }) => whyNotAllowed({ server: name, tags }, { ...ground, allowTags: [] }) === null);
}

/** Whether the slot of a planned brick is not reported, but may still exist. */
export function isSlotAwaited(cluster: Cluster, { host, path }: BrickName): boolean {
  const isUnknown = serverNamed(cluster, host) === undefined || cluster.serversWithUnknownSlots.has(host);
  return isUnknown && slotAt(cluster, host, slotPathOf(path)) === undefined;
}

/** One sentence with the remedy; null for no servers. */
export function describeAwaited(servers: readonly ClusterServer[]): string | null {
  const [first] = servers;
  return first === undefined
    ? null
    : `not all slots of ${listNames(servers)} are known (to see why: mortar servers ${first.name})`;
}
