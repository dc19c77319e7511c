// Zones as the API returns them, PURE: every zone of every level with its content.
import { type Static, Type } from 'typebox';
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import { Zone } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import type { Cluster, ClusterServer } from '../../core/cluster/cluster.ts';
import { spaceOn } from '../../core/cluster/space/server-space.ts';
import { Count } from './page.ts';
import { BrickCounts, countBricks, SpaceView } from './server-view.ts';

export const ZoneView = Type.Object({
  /** The full path, outermost name first. Null for servers without a zone. */
  zone: Nullable(Zone),
  servers: Type.Object({ total: Count, fresh: Count }),
  bricks: BrickCounts,
  space: Nullable(SpaceView),
});
export type ZoneView = Static<typeof ZoneView>;

/** Returns all zones by path, each one before its subzones. Servers without a zone come last. */
export function viewZones(cluster: Cluster): ZoneView[] {
  const members = new Map<Zone | null, ClusterServer[]>();
  for (const server of cluster.servers) {
    if (server.role !== 'server') continue;
    for (const zone of zonesAround(server.zone)) {
      const known = members.get(zone);
      if (known === undefined) members.set(zone, [server]);
      else known.push(server);
    }
  }
  const zones = sortedByText(members, ([zone]) => zone ?? '~');
  return zones.map(([zone, servers]) => ({
    zone,
    servers: { total: servers.length, fresh: servers.filter(({ isFresh }) => isFresh).length },
    bricks: {
      ...countBricks(servers.flatMap(({ isFresh, bricks }) => (isFresh ? bricks : []))),
      // The state of bricks on an offline server is unknown.
      total: servers.reduce((sum, { bricks }) => sum + bricks.length, 0),
    },
    space: spaceOn(
      cluster,
      servers.map(({ name }) => name),
    ),
  }));
}

/** Returns `dc1` and `dc1/rack2` for `dc1/rack2`. */
function zonesAround(zone: Zone | null): (Zone | null)[] {
  if (zone === null) return [null];
  const names = zone.split('/');
  return names.map((_, index) => names.slice(0, index + 1).join('/') as Zone);
}
