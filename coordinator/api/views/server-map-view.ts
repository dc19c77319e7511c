// All servers in a few words each, PURE: enough for a map of a thousand of them in one response.

import { type Static, Type } from 'typebox';
import { ServerName, Zone } from '../../../shared/model/names.ts';
import { Nullable } from '../../../shared/model/schema.ts';
import { spaceOn } from '../../core/cluster/space/server-space.ts';
import { noTrouble, troubleByServer } from '../../core/health/trouble-by-server.ts';
import type { Current } from '../../loop/current.ts';
import { Count, nameKey } from './page.ts';
import { serverStanding } from './server-view.ts';
import { Standing } from './standing.ts';

export const ServerMapView = Type.Object({
  /** By zone, then by name. Clients are not included. */
  items: Type.Array(
    Type.Object({
      name: ServerName,
      zone: Nullable(Zone),
      standing: Standing,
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

export function viewServerMap(current: Current): ServerMapView {
  const { cluster, findings } = current;
  const trouble = troubleByServer(findings);
  return {
    items: cluster.servers
      .filter(({ role }) => role === 'server')
      .map((server) => ({ key: nameKey(server.zone ?? '~', server.name), server }))
      .sort((a, b) => (a.key < b.key ? -1 : 1))
      .map(({ server }) => {
        const { name, zone, isFresh } = server;
        const space = spaceOn(cluster, [name]);
        const usedPercent = space && Math.round(1_000 - 10 * space.leastFreePercent) / 10;
        const standing = serverStanding(server, current);
        return { name, zone, standing, isFresh, usedPercent, ...(trouble.get(name) ?? noTrouble) };
      }),
  };
}
