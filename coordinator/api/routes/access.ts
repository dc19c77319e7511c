// Access to the API: tokens and their roles, the role of the caller, and the audit log of requested changes.

import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { accessRoles, mostLifeSeconds } from '../../../shared/model/access-roles.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { makeTokenText } from '../bearer-tokens.ts';
import { addressesLike } from '../group/tell-addresses.ts';
import { readLog } from '../read-log.ts';
import { type Access, type Api, askerOf, callerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders } from '../versions.ts';
import { AuditView, viewAuditEntry } from '../views/audit-view.ts';
import { CallerView } from '../views/caller-view.ts';
import { pageQuery, writeCursor } from '../views/page.ts';
import {
  ListedToken,
  listToken,
  NewTokenView,
  TokenId,
  TokenName,
  TokenView,
  viewToken,
} from '../views/token-view.ts';
import { journalPage, timeQuery } from './journal.ts';

export function addAccessRoutes(api: Api, _: Coordination, { tokens, audit, now, port, group }: Access) {
  const routes = routesOf(api, 'access');

  return [
    routes.get('/v1/tokens', {
      operationId: 'listTokens',
      role: 'admin',
      summary: 'List tokens by name, including those that expired within the last 30 days',
      response: { 200: Type.Object({ items: Type.Array(ListedToken) }) },
      handler: () => ({ items: tokens.list(now()).map((token) => listToken(token, now())) }),
    }),

    routes.post('/v1/tokens', {
      operationId: 'createToken',
      role: 'admin',
      summary: 'Create a token. Its text is only in this response',
      headers: versionHeaders,
      body: Strict({
        name: TokenName,
        role: OneOf(accessRoles),
        lifeSeconds: Type.Integer({ minimum: 1, maximum: mostLifeSeconds, 'x-kind': 'seconds' }),
      }),
      response: { 201: NewTokenView },
      handler(request, reply) {
        const { name, role, lifeSeconds } = request.body;
        const createdAt = now();
        const namesake = tokens
          .list(createdAt)
          .find((each) => each.name === name && each.expiresAt > createdAt);
        requireVersion(request, namesake, `the token ${name}`);
        const { text, id, secretHash } = makeTokenText();
        const expiresAt = createdAt + lifeSeconds * 1000;
        const token = { id, name, role, createdAt, createdBy: askerOf(request), expiresAt };
        tokens.add({ ...token, secretHash });
        request.changes = [describeToken(token)];
        void reply.code(201);
        const asked = callerOf(request).port ?? port;
        return { ...viewToken(token), text, ...asked, ...(group && addressesLike(asked, group())) };
      },
    }),

    routes.delete('/v1/tokens/:id', {
      operationId: 'revokeToken',
      role: 'admin',
      summary: 'Revoke a token, with immediate effect',
      params: Strict({ id: TokenId }),
      response: { 200: TokenView },
      handler(request) {
        const { id } = request.params;
        const token = tokens.remove(id);
        if (token === null) throw new MortarError('not-found', `unknown token ${id}`);
        request.changes = [describeToken(token)];
        return viewToken(token);
      },
    }),

    routes.get('/v1/caller', {
      operationId: 'getCaller',
      role: 'viewer',
      summary: 'Get the name and role of the caller',
      response: { 200: CallerView },
      handler(request) {
        const { name, role } = callerOf(request);
        return { name, role };
      },
    }),

    routes.get('/v1/audit', {
      operationId: 'readAudit',
      role: 'admin',
      summary: 'List requested changes with caller and result, newest first',
      querystring: Strict({
        ...pageQuery,
        ...timeQuery,
        who: Type.Optional(
          Type.String({ maxLength: 255, description: 'Only callers with this text in the name.' }),
        ),
        path: Type.Optional(
          Type.String({ maxLength: 255, description: 'Only paths that contain this text.' }),
        ),
      }),
      response: { 200: AuditView },
      async handler({ query }) {
        const { items, next } = await readLog(
          (position) => audit.page({ ...query, ...position }),
          journalPage(query),
        );
        return { items: items.map(viewAuditEntry), next: next === null ? null : writeCursor(String(next)) };
      },
    }),
  ];
}

function describeToken({ name, id, role }: Pick<TokenView, 'name' | 'id' | 'role'>): string {
  return `token ${name} (${id}), role ${role}`;
}
