// The thin pools that hold bricks. Those of offline servers are left out, because their fill is not current.
import { memoize } from '../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { ThinPool } from '../../../shared/model/report/thin-pool.ts';
import { bricksOf, type Cluster, type ClusterBrick, type ClusterVolume } from './cluster.ts';
import { thinPoolsOn, thinPoolUnder } from './thin-pools.ts';

export interface PoolInUse {
  /** `gluster1:vg/pool`. */
  readonly subject: string;
  readonly server: ServerName;
  readonly pool: ThinPool;
  /** In the order of their volumes. */
  readonly members: { readonly volume: ClusterVolume; readonly brick: ClusterBrick }[];
}

export function poolSubject(server: string, pool: string): string {
  return `${server}:${pool}`;
}

/** By subject. */
export const poolsInUse = memoize(({ servers, volumes }: Cluster): ReadonlyMap<string, PoolInUse> => {
  const pools = new Map<string, PoolInUse>();
  if (servers.every((server) => thinPoolsOn(server).length === 0)) return pools;
  for (const volume of volumes) {
    for (const brick of bricksOf(volume)) {
      const found = poolOfBrick(brick);
      if (found === null) continue;
      const use = pools.get(found.subject) ?? { ...found, members: [] };
      use.members.push({ volume, brick });
      pools.set(use.subject, use);
    }
  }
  return pools;
});

/** Also for a brick that cannot be read because its filesystem has shut down: that is what a full pool does. */
export function poolOfBrick({ server, brick, filesystem }: ClusterBrick): Omit<PoolInUse, 'members'> | null {
  if (server === null) return null;
  const mounted =
    filesystem ??
    server.filesystems.findLast(({ mountPoint }) => `${brick.path}/`.startsWith(`${mountPoint}/`));
  const under = thinPoolUnder({ server, filesystem: mounted ?? null });
  if (under.kind !== 'thin') return null;
  return { subject: poolSubject(server.name, under.pool.name), server: server.name, pool: under.pool };
}
