// Adds and removes standby coordinators. Both continue after the response; the list shows their end.
import { Type } from 'typebox';
import { present } from '../../../shared/lib/assert.ts';
import { longestCoordinatorTtlSeconds } from '../../../shared/model/access-roles.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { mostTokenChars } from '../../../shared/protocol/joining.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { GroupRequests } from '../../standby/group-requests.ts';
import { CoordinatorName } from '../../store/group.ts';
import { type Access, type Api, askerOf, routesOf } from '../typed-instance.ts';
import { CoordinatorView, JoinedView, viewCoordinator } from '../views/coordinator-view.ts';
import { viewGroup } from '../views/group-view.ts';

const usualTtlSeconds = 900;

export function addCoordinatorRoutes(api: Api, _: Coordination, { groupRequests, group: seen }: Access) {
  const routes = routesOf(api, 'cluster');
  const group = (): GroupRequests => present(groupRequests, 'the requests of the group');

  return [
    routes.get('/v1/coordinators', {
      operationId: 'listCoordinators',
      role: 'viewer',
      summary: 'List the members of the group of coordinators; empty for a single coordinator',
      response: { 200: Type.Object({ items: Type.Array(CoordinatorView) }) },
      handler() {
        const view = seen && viewGroup(seen());
        return { items: groupRequests?.list().map((each) => viewCoordinator(each, view)) ?? [] };
      },
    }),

    routes.post('/v1/coordinator-tokens', {
      operationId: 'createCoordinatorToken',
      role: 'admin',
      summary:
        'Create a token that adds one coordinator, which gets all keys. Its text is only in this response',
      body: Strict({
        ttlSeconds: Type.Optional(
          Type.Integer({
            minimum: 1,
            maximum: longestCoordinatorTtlSeconds,
            default: usualTtlSeconds,
            'x-kind': 'seconds',
          }),
        ),
      }),
      response: {
        201: Strict({
          token: Type.String(),
          expiresAt: Type.Number({ description: 'ms since 1970.' }),
          opensApi: Type.Boolean({ description: 'Whether its use opens this API to other hosts.' }),
        }),
      },
      async handler(request, reply) {
        const { ttlSeconds = usualTtlSeconds } = request.body;
        const { text, ...rest } = await group().createToken(ttlSeconds * 1_000, askerOf(request));
        void reply.code(201);
        return { token: text, ...rest };
      },
    }),

    routes.post('/v1/coordinators/join', {
      operationId: 'joinCoordinators',
      role: 'admin',
      summary:
        'Make the coordinator that answers a standby of the cluster that created the token. It sets its own state aside and restarts',
      body: Strict({ token: Type.String({ minLength: 1, maxLength: mostTokenChars, writeOnly: true }) }),
      response: { 200: JoinedView },
      async handler({ body, socket }) {
        // The download may take longer than a connection may be idle. Injected requests have no such limit.
        socket.setTimeout?.(0);
        const { self, ...outcome } = await group().join(body.token);
        return { ...viewCoordinator(self), ...outcome };
      },
    }),

    routes.delete('/v1/coordinators/:name', {
      operationId: 'removeCoordinator',
      role: 'admin',
      summary:
        'Remove a coordinator, even if it is offline or leads. Refused if the rest would have no majority',
      params: Strict({ name: CoordinatorName }),
      body: Strict({}),
      response: { 200: CoordinatorView },
      handler: async (request) =>
        viewCoordinator(await group().remove(request.params.name, askerOf(request))),
    }),
  ];
}
