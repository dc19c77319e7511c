// All servers in a few words each, PURE: enough for a map of a thousand of them in one response.
import { type Static, Type } from 'typebox';
import { ServerName, Zone } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { spaceOn } from '../../core/cluster/space/server-space.ts';
import { noTrouble, troubleByServer } from '../../core/health/trouble-by-server.ts';
import type { Current } from '../../loop/current.ts';
import { Count, nameKey } from './page.ts';

export const ServerMapView = Type.Object({
  /** By zone, then by name. Clients are not included. */
  items: Type.Array(
    Type.Object({
      name: ServerName,
      zone: Nullable(Zone),
      /** Whether it is online, with recent data. */
      isFresh: Type.Boolean(),
      /** Used space of its fullest disk. Null if unknown. */
      usedPercent: Nullable(Type.Number({ minimum: 0, maximum: 100 })),
      /** Findings about the server and its components, without muted ones. */
      critical: Count,
      warning: Count,
    }),
  ),
});
export type ServerMapView = Static<typeof ServerMapView>;

export function viewServerMap({ cluster, findings }: Current): ServerMapView {
  const trouble = troubleByServer(findings);
  return {
    items: cluster.servers
      .filter(({ role }) => role === 'server')
      .map(({ name, zone, isFresh }) => ({ key: nameKey(zone ?? '~', name), name, zone, isFresh }))
      .sort((a, b) => (a.key < b.key ? -1 : 1))
      .map(({ key: _, ...server }) => {
        const space = spaceOn(cluster, [server.name]);
        const usedPercent = space && Math.round(1_000 - 10 * space.leastFreePercent) / 10;
        return { ...server, usedPercent, ...(trouble.get(server.name) ?? noTrouble) };
      }),
  };
}
