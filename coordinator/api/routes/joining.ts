// How servers become members: join tokens, and the configuration with which an existing nats-server admits them.
import { Type } from 'typebox';
import { longestTtlSeconds } from '../../../shared/model/access-roles.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { JoinTokenView, NewJoinTokenView, viewJoinToken } from '../views/join-token-view.ts';

const Confirmed = Strict({ servers: Type.Array(ServerName, { minItems: 1, maxItems: 10_000 }) });

export function addJoiningRoutes(api: Api, { membership }: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/join-tokens', {
      operationId: 'listJoinTokens',
      role: 'admin',
      summary: 'List valid join tokens, newest first; at most 1000',
      response: { 200: Type.Object({ items: Type.Array(JoinTokenView) }) },
      handler: () => ({ items: membership.tokens().map(viewJoinToken) }),
    }),

    routes.post('/v1/join-tokens', {
      operationId: 'createJoinToken',
      role: 'admin',
      summary: 'Create a join token. Its text is only in this response',
      body: Strict({
        server: Type.Optional(ServerName),
        ttlSeconds: Type.Optional(
          Type.Integer({ minimum: 1, maximum: longestTtlSeconds, default: 3_600, 'x-kind': 'seconds' }),
        ),
        uses: Type.Optional(Type.Integer({ minimum: 1, maximum: 1_000, default: 1 })),
      }),
      response: { 201: NewJoinTokenView },
      handler(request, reply) {
        const { server = null, ttlSeconds = 3_600, uses = 1 } = request.body;
        const made = membership.createToken({ server, ttlMs: ttlSeconds * 1_000, uses }, askerOf(request));
        void reply.code(201);
        return { ...viewJoinToken(made.token), token: made.text };
      },
    }),

    routes.delete('/v1/join-tokens/:id', {
      operationId: 'revokeJoinToken',
      role: 'admin',
      summary: 'Revoke a join token; joined servers are not affected',
      params: Strict({
        id: Type.String({
          pattern: '^[0-9a-f]{12}$',
          'x-kind': 'token-id',
          description: 'ID of a join token.',
        }),
      }),
      body: Strict({}),
      response: { 200: Strict({ id: Type.String() }) },
      handler(request) {
        membership.revokeToken(request.params.id, askerOf(request));
        return { id: request.params.id };
      },
    }),

    routes.get('/v1/unconfirmed-servers', {
      operationId: 'listUnconfirmedServers',
      role: 'admin',
      summary: 'List the servers that stay off the bus after a restore until they are confirmed',
      response: { 200: Type.Object({ items: Type.Array(Type.Object({ name: ServerName })) }) },
      handler: () => ({ items: membership.unconfirmed().map((name) => ({ name })) }),
    }),

    routes.post('/v1/confirmed-servers', {
      operationId: 'confirmServers',
      role: 'admin',
      summary: 'Let unconfirmed servers onto the bus again',
      body: Confirmed,
      response: { 200: Confirmed },
      async handler(request) {
        await membership.confirm(request.body.servers, askerOf(request));
        return request.body;
      },
    }),

    // The lines contain no secrets, only public keys.
    routes.get('/v1/nats-config', {
      operationId: 'getNatsConfig',
      role: 'admin',
      summary: 'Get the configuration with which an existing nats-server admits only members',
      response: { 200: Strict({ text: Type.String() }) },
      handler: async () => ({ text: await membership.natsConfig() }),
    }),
  ];
}
