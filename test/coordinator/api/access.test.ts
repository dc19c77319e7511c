// Access to every operation of the document: without a token, with an invalid one, that has
// expired or was revoked, and with one that is too weak.
import { json } from 'node:stream/consumers';
import { beforeAll, expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import type { Problem } from '../../../coordinator/api/errors.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import { accessRoles } from '../../../shared/model/access-roles.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { neededRoles } from './expected-roles.ts';
import { type Guarded, giveToken, serveGuarded } from './holders.ts';

const state = buildState({ servers: {}, volumes: {} });
const values: Record<string, string> = { name: 'vol1', id: 'grow-vol1-1' };

interface Request {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  url: string;
}

let guarded: Guarded;
let api: Api;
let operations: Map<string, Request>;
let expired: string;
let revoked: string;

beforeAll(async () => {
  guarded = await serveGuarded(state);
  const { store, clock } = guarded.served;
  // Every operation is requested by many strangers.
  api = buildApi({ ...guarded.served.apiOptions, limits: { caller: 100_000, stranger: 100_000 } });
  expired = giveToken(guarded.served, 'admin', 1000);
  revoked = giveToken(guarded.served, 'admin', 3_600_000);
  store.tokens.remove(revoked.split('_')[1] ?? '');
  await clock.advance(1000);
  await api.ready();
  operations = new Map([
    ['getDocument', { method: 'GET', url: '/openapi.json' }],
    ['getDashboard', { method: 'GET', url: '/' }],
    ['readDocumentation', { method: 'GET', url: '/docs' }],
  ]);
  for (const [path, methods] of Object.entries(api.swagger().paths ?? {})) {
    for (const [method, operation] of Object.entries(methods ?? {})) {
      const url = path.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? '');
      const { operationId } = operation as { operationId: string };
      operations.set(operationId, { method: method.toUpperCase() as Request['method'], url });
    }
  }
});

/** The answer's status and headers, and of a refusal its code: events would not end. */
async function ask(operation: string, token?: string) {
  const request = operations.get(operation);
  expect(request, `${operation} is an operation of the API`).toBeDefined();
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  const answer = await api.inject({ ...request, headers, payloadAsStream: true });
  const problem = answer.statusCode < 400 ? null : await json(answer.stream());
  return { statusCode: answer.statusCode, headers: answer.headers, code: (problem as Problem | null)?.code };
}

const roleOf = (operation: string) => neededRoles[operation] ?? null;
const all = Object.keys(neededRoles);

test.each(all.filter((operation) => roleOf(operation) !== null))(
  '%s is refused to strangers',
  async (operation) => {
    const guess = guarded.tokens.admin.replace(/.$/, (last) => (last === 'A' ? 'B' : 'A'));
    for (const token of [undefined, '', 'nonsense', guess, expired, revoked]) {
      const answer = await ask(operation, token);
      expect([token, answer.statusCode, answer.code]).toEqual([token, 401, 'unauthenticated']);
      expect(answer.headers['www-authenticate']).toBe('Bearer');
    }
  },
);

test.each(all)('%s is for the role that it needs and those above it', async (operation) => {
  const needed = roleOf(operation);
  const least = needed === null ? 0 : accessRoles.indexOf(needed);
  for (const [rank, role] of accessRoles.entries()) {
    const { statusCode } = await ask(operation, guarded.tokens[role]);
    expect([role, [401, 403].includes(statusCode)]).toEqual([role, rank < least]);
  }
});

test('every operation says in the document for which role it is', () => {
  for (const methods of Object.values(api.swagger().paths ?? {})) {
    for (const operation of Object.values(methods ?? {})) {
      const { operationId, security } = operation as { operationId: string; security: unknown };
      const role = neededRoles[operationId];
      expect(security).toEqual(role === null ? [] : [{ token: [role] }]);
    }
  }
});

test('a HEAD is guarded as its GET', async () => {
  const { statusCode } = await api.inject({ method: 'HEAD', url: '/v1/health' });
  expect(statusCode).toBe(401);
});

test('where reading is open, a stranger may read and nothing else, and a bad token is still refused', async () => {
  const { served } = await serveGuarded(state, 'viewer');
  const statuses = await Promise.all(
    [
      { method: 'GET' as const, url: '/v1/health' },
      { method: 'PUT' as const, url: '/v1/cluster' },
      { method: 'GET' as const, url: '/v1/tokens' },
      { method: 'GET' as const, url: '/v1/health', headers: { authorization: 'Bearer mortar' } },
    ].map(async (request) => (await served.api.inject(request)).statusCode),
  );
  expect(statuses).toEqual([200, 403, 403, 401]);
});
