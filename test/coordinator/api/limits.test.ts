// How often one may ask, and what a browser is told.
import type { InjectOptions } from 'fastify';
import { beforeEach, describe, expect, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { recogniseLocal } from '../../../coordinator/api/callers.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type Guarded, serveGuarded } from './holders.ts';
import { serveState } from './served-state.ts';

const state = buildState({ servers: {}, volumes: {} });

let guarded: Guarded;
let api: Api;
beforeEach(async () => {
  guarded = await serveGuarded(state);
  api = buildApi({ ...guarded.served.apiOptions, limits: { caller: 4, stranger: 2 } });
});

/** The statuses of `count` requests, one after the other. */
async function ask(count: number, request: Pick<InjectOptions, 'url' | 'headers' | 'remoteAddress'>) {
  const statuses: number[] = [];
  while (statuses.length < count) {
    statuses.push((await api.inject({ url: '/v1/health', ...request })).statusCode);
  }
  return statuses;
}

describe('who has asked too often within a minute is told to wait', () => {
  test('a client without a token, with its whole network, and the log stays short', async () => {
    expect(await ask(1, { remoteAddress: '2001:db8::1' })).toEqual([401]);
    expect(await ask(3, { remoteAddress: '2001:db8::2' })).toEqual([401, 429, 429]);
    expect(await ask(1, { remoteAddress: '2001:db8:1::1' })).toEqual([401]);
    expect(guarded.served.log).toHaveLength(3);
  });

  test('a stranger who looks for what is not there, whose paths are in the log', async () => {
    const remoteAddress = '192.0.2.7';
    expect(await ask(4, { url: '/.env?x=1', remoteAddress })).toEqual([404, 404, 429, 429]);
    const line = { level: 'warn', fields: { address: remoteAddress, method: 'GET', path: '/.env' } };
    expect(guarded.served.log).toMatchObject([line, line]);
  });

  test('a stranger whose paths cannot be read gets a few lines of the log', async () => {
    const remoteAddress = '192.0.2.7';
    expect(new Set(await ask(20, { url: '/%zz', remoteAddress }))).toEqual(new Set([400]));
    expect(guarded.served.log).toHaveLength(10);
    expect(guarded.served.log.at(-1)).toMatchObject({ level: 'warn', fields: { address: remoteAddress } });
  });

  test('a client with a token separately from others in its network', async () => {
    await ask(3, {});
    const headers = { authorization: `Bearer ${guarded.tokens.viewer}` };
    expect(await ask(5, { headers })).toEqual([200, 200, 200, 200, 429]);
    const answer = await api.inject({ url: '/v1/health', headers });
    expect(answer.json()).toMatchObject({
      code: 'rate-limited',
      detail: expect.stringMatching(/^more than 4 requests within a minute: try again in 60s$/),
    });
    expect(answer.headers['retry-after']).toBe('60');
    await guarded.served.clock.advance(60_000);
    expect(await ask(1, { headers })).toEqual([200]);
  });

  test('but not on the coordinator host', async () => {
    api = buildApi({
      ...guarded.served.apiOptions,
      recognise: recogniseLocal,
      limits: { caller: 1, stranger: 1 },
    });
    expect(await ask(3, {})).toEqual([200, 200, 200]);
  });
});

test.each([
  ['what is found', '/v1/health', 200],
  ['what is not', '/v1/nothing', 404],
  ['what is not acceptable', '/v1/plans?limit=x', 400],
])('a browser is told to be careful with %s, and that no other site may read it', async (_, url, status) => {
  const { api } = await serveState(state);
  const { statusCode, headers } = await api.inject({ url, headers: { origin: 'http://attacker.example' } });
  expect(statusCode).toBe(status);
  expect(headers).toMatchObject({
    'cache-control': 'no-store',
    'content-security-policy': "default-src 'self';base-uri 'none';form-action 'none';frame-ancestors 'none'",
    'x-content-type-options': 'nosniff',
    'x-frame-options': 'DENY',
    'referrer-policy': 'no-referrer',
    'cross-origin-resource-policy': 'same-origin',
  });
  expect(Object.keys(headers).filter((name) => name.startsWith('access-control-'))).toEqual([]);
});
