// Servers with their reports and the age of these.
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { ServerName, Zone } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../core/cluster/cluster.ts';
import { spaceOn } from '../../core/cluster/space/server-space.ts';
import { noSuchServer } from '../../core/cluster/unknown-names.ts';
import { noTrouble, type Trouble, troubleByServer } from '../../core/health/trouble-by-server.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { Current } from '../../loop/current.ts';
import { foundBy } from '../known-names.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { isLike, keyOfParts, nameKey, Page, pageQuery, paginate, passes, searchText } from '../views/page.ts';
import { ServerSummary, ServerView, summarizeServer, viewServer } from '../views/server-view.ts';

export function addServerRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/servers', {
      operationId: 'listServers',
      role: 'viewer',
      summary: 'List servers by name',
      querystring: Strict({
        ...pageQuery,
        fresh: Type.Optional(Type.Boolean({ description: 'Whether they are online, with recent data.' })),
        search: Type.Optional(searchText),
        zone: Type.Optional(
          Type.Unsafe<Zone>({ ...Zone, description: 'Only servers in this zone or in one within it.' }),
        ),
        order: Type.Optional(
          OneOf(['name', 'worst', 'fullest'] as const, {
            description:
              '`worst`: offline servers first, then by critical findings and warnings; `fullest`: least free space on a filesystem first',
          }),
        ),
      }),
      response: { 200: Page(ServerSummary) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const trouble = troubleByServer(current.findings);
        const wanted = current.cluster.servers.filter(
          (server) =>
            (query.zone === undefined || `${server.zone}/`.startsWith(`${query.zone}/`)) &&
            passes(server.isFresh, query.fresh) &&
            isLike(server.name, query.search),
        );
        const keyOf = (server: ClusterServer) =>
          keyOfParts(
            rankOf(query.order, server, current.cluster, trouble.get(server.name)),
            nameKeyOf(server.state.report),
          );
        const { items, next } = paginate(foundBy(request, current, wanted), keyOf, query);
        return {
          items: items.map((server) => summarizeServer(server, current, trouble.get(server.name))),
          next,
        };
      },
    }),

    routes.get('/v1/servers/:name', {
      operationId: 'getServer',
      role: 'viewer',
      summary: 'Get one server in detail',
      params: Strict({ name: ServerName }),
      response: { 200: ServerView },
      isShared: true,
      handler({ params }) {
        const current = coordination.current();
        const server = findServer(current, params.name);
        return viewServer(server, current, troubleByServer(current.findings).get(params.name));
      },
    }),

    routes.delete('/v1/servers/:name', {
      operationId: 'forgetServer',
      role: 'admin',
      summary:
        'Remove a server from the bus and the database until it joins again. Changes nothing in Gluster',
      params: Strict({ name: ServerName }),
      body: Strict({}),
      response: { 200: Strict({ name: ServerName }) },
      async handler(request) {
        const { name } = request.params;
        await coordination.membership.retire(name, askerOf(request));
        return { name };
      },
    }),

    routes.delete('/v1/retired-servers/:name', {
      operationId: 'unblockServer',
      role: 'admin',
      summary: 'Stop refusing a retired server. Mortar no longer stops GlusterFS there if it returns',
      params: Strict({ name: ServerName }),
      body: Strict({}),
      response: { 200: Strict({ name: ServerName }) },
      handler(request) {
        const { name } = request.params;
        coordination.unblock(name, askerOf(request));
        return { name };
      },
    }),
  ];
}

/** Cached, because every page needs the keys of all servers. */
const nameKeyOf = memoize(({ server }: Report) => nameKey(server));

/** Returns a sort key for `order`. Equal servers are sorted by name. */
function rankOf(
  order: 'name' | 'worst' | 'fullest' | undefined,
  { name, isFresh }: ClusterServer,
  cluster: Cluster,
  { critical, warning }: Trouble = noTrouble,
): string {
  if (order === undefined || order === 'name') return '';
  const digits = (value: number) => value.toFixed(6).padStart(16, '0');
  // Servers with unknown space come last: they have none that could run out.
  const free = digits(spaceOn(cluster, [name])?.leastFreePercent ?? 101);
  if (order === 'fullest') return free;
  return `${isFresh ? 'heard' : ''} ${digits(1e8 - critical)} ${digits(1e8 - warning)} ${free}`;
}

/** Returns the server called `name`. Throws MortarError('not-found') if it has not reported. */
export function findServer(current: Current, name: ServerName): ClusterServer {
  const server = serverNamed(current.cluster, name);
  if (server === undefined) throw new MortarError('not-found', noSuchServer(current, name));
  return server;
}
