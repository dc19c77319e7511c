// Search, and the names of all objects.
import { Type } from 'typebox';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { NamesView, SearchView, viewNames, viewSearch } from '../views/search-view.ts';

export function addSearchRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'health');

  return [
    routes.get('/v1/names', {
      operationId: 'listNames',
      role: 'viewer',
      summary: 'List the names of all servers and volumes, and of the newest plans',
      querystring: Strict({}),
      response: { 200: NamesView },
      isShared: true,
      handler: () => viewNames(coordination.current()),
    }),

    routes.get('/v1/search', {
      operationId: 'search',
      role: 'viewer',
      summary: 'Find volumes, servers, plans, bricks and findings by a part of their name',
      querystring: Strict({ text: Type.String({ maxLength: 255, description: 'A part of the name.' }) }),
      response: { 200: SearchView },
      handler: ({ query }) => viewSearch(coordination.current(), query.text),
    }),
  ];
}
