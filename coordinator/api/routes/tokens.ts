// API tokens and their roles.
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { accessRoles, mostLifeSeconds } from '../../../shared/model/access-roles.ts';
import { OneOf } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { makeTokenText } from '../bearer-tokens.ts';
import { type Access, type Api, askerOf, routesOf, Strict } from '../typed-instance.ts';
import { NewTokenView, TokenId, TokenName, TokenView, viewToken } from '../views/token-view.ts';

export function addTokenRoutes(api: Api, _: Coordination, { tokens, now, port }: Access): void {
  const routes = routesOf(api, 'access');

  routes.get('/v1/tokens', {
    operationId: 'listTokens',
    summary: 'List tokens by name, including those that expired within the last 30 days',
    response: { 200: Type.Object({ items: Type.Array(TokenView) }) },
    handler: () => ({ items: tokens.list(now()).map(viewToken) }),
  });

  routes.post('/v1/tokens', {
    operationId: 'createToken',
    summary: 'Create a token. Its text is only in this response',
    body: Strict({
      name: TokenName,
      role: OneOf(accessRoles),
      lifeSeconds: Type.Integer({ minimum: 1, maximum: mostLifeSeconds, 'x-kind': 'seconds' }),
    }),
    response: { 201: NewTokenView },
    handler(request, reply) {
      const { name, role, lifeSeconds } = request.body;
      const { text, id, secretHash } = makeTokenText();
      const createdAt = now();
      const expiresAt = createdAt + lifeSeconds * 1000;
      const token = { id, name, role, createdAt, createdBy: askerOf(request), expiresAt };
      tokens.add({ ...token, secretHash });
      void reply.code(201);
      return { ...viewToken(token), text, ...port };
    },
  });

  routes.delete('/v1/tokens/:id', {
    operationId: 'revokeToken',
    summary: 'Revoke a token, with immediate effect',
    params: Strict({ id: TokenId }),
    response: { 200: TokenView },
    handler({ params: { id } }) {
      const token = tokens.remove(id);
      if (token === null) throw new MortarError('not-found', `unknown token ${id}`);
      return viewToken(token);
    },
  });
}
