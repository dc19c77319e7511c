// The thin pools that hold bricks. Those of offline servers are left out, because their fill is not current.
import { memoize } from '../../../shared/lib/memoize.ts';
import { isWithin } from '../../../shared/lib/mount-table.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Filesystem, SilentFilesystem } from '../../../shared/model/report/filesystem.ts';
import { seen } from '../../../shared/model/report/section.ts';
import type { ThinPool } from '../../../shared/model/report/thin-pool.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { bricksOf, type Cluster, type ClusterBrick, type ClusterServer } from './cluster.ts';
import { findInPools, thinPoolsOn } from './space/thin-pools.ts';

/** A brick in a pool. */
export interface ThinBrick {
  readonly volume: Pick<Volume, 'name' | 'id'>;
  readonly filesystem: Filesystem | SilentFilesystem;
}

export interface PoolInUse {
  /** `gluster1:vg/pool`. */
  readonly subject: string;
  readonly server: ServerName;
  readonly pool: ThinPool;
  readonly members: ThinBrick[];
}

export function poolSubject(server: string, pool: string): string {
  return `${server}:${pool}`;
}

/** By subject. A full pool can block glusterd as well as the look at the bricks, so either is enough to know a brick. */
export const poolsInUse = memoize(({ servers, volumes }: Cluster): ReadonlyMap<string, PoolInUse> => {
  const pools = new Map<string, PoolInUse>();
  const withPools = servers.filter((server) => thinPoolsOn(server).length > 0);
  if (withPools.length === 0) return pools;
  const add = (volume: ThinBrick['volume'], found: Place | null): void => {
    if (found === null) return;
    const { filesystem, ...pool } = found;
    const use: PoolInUse = pools.get(pool.subject) ?? { ...pool, members: [] };
    use.members.push({ volume, filesystem });
    pools.set(use.subject, use);
  };
  for (const server of withPools) {
    for (const { volume: name, volumeId: id, path, mountPoint } of server.bricks)
      add({ name, id }, poolAt(server, mountPoint ?? path));
  }
  for (const whole of volumes) {
    for (const brick of bricksOf(whole)) if (brick.seen === null) add(whole.volume, poolOfBrick(brick));
  }
  return pools;
});

type Place = Omit<PoolInUse, 'members'> & Pick<ThinBrick, 'filesystem'>;

/** Also for a brick whose filesystem hangs or has shut down, which is what a full pool does to it. */
export function poolOfBrick(member: ClusterBrick): Place | null {
  return member.server && poolAt(member.server, member.seen?.mountPoint ?? member.brick.path);
}

function poolAt(server: ClusterServer, path: string): Place | null {
  const pools = thinPoolsOn(server);
  if (!server.isFresh || pools.length === 0) return null;
  const [filesystem] = (seen(server.state.report.sections.filesystems) ?? [])
    .filter(({ mountPoint }) => isWithin(path, mountPoint))
    .sort((a, b) => b.mountPoint.length - a.mountPoint.length);
  const pool = filesystem && findInPools(pools, filesystem)?.pool;
  if (filesystem === undefined || pool === undefined) return null;
  return { subject: poolSubject(server.name, pool.name), server: server.name, pool, filesystem };
}
