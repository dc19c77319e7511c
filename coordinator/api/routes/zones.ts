// Zones: the locations of servers with their status, and the map of all servers.
import { Type } from 'typebox';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { ServerMapView, viewServerMap } from '../views/server-map-view.ts';
import { viewZones, ZoneView } from '../views/zone-view.ts';

export function addZoneRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/zones', {
      operationId: 'listZones',
      role: 'viewer',
      summary: 'List zones of all levels with their servers, bricks and space',
      querystring: Strict({}),
      response: { 200: Type.Object({ items: Type.Array(ZoneView) }) },
      handler: () => ({ items: viewZones(coordination.current().cluster) }),
    }),

    routes.get('/v1/server-map', {
      operationId: 'getServerMap',
      role: 'viewer',
      summary: 'List all servers by zone, each with its state and the usage of its fullest disk',
      querystring: Strict({}),
      response: { 200: ServerMapView },
      isShared: true,
      handler: () => viewServerMap(coordination.current()),
    }),
  ];
}
