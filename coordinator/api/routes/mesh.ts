// Connectivity between servers, from the probes of all agents.

import { Type } from 'typebox';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { MeshView, viewConclusions, viewObservers } from '../views/mesh-view.ts';
import { nameKey, pageQuery, paginate } from '../views/page.ts';
import { findServer } from './servers.ts';

export function addMeshRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/mesh', {
      operationId: 'getMesh',
      role: 'viewer',
      summary: 'Get the connectivity between servers, and the conclusions',
      querystring: Strict({
        ...pageQuery,
        server: Type.Optional(ServerName),
        trouble: Type.Optional(Type.Boolean({ description: 'Only failed probes.' })),
      }),
      response: { 200: MeshView },
      isShared: true,
      handler({ query }) {
        const current = coordination.current();
        const { cluster } = current;
        // An unknown server is an error (404), not an empty result.
        const about = query.server === undefined ? undefined : findServer(current, query.server).name;
        const rows = viewObservers(cluster, { about, onlyTrouble: query.trouble === true });
        return {
          ...viewConclusions(current, about),
          ...paginate(rows, ({ server }) => nameKey(server), query),
        };
      },
    }),
  ];
}
