// Answers that are given again: the same bytes while nothing is new, never an old one after a change, and never to whom they are not for.
import { beforeEach, expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { type Guarded, serveGuarded } from './holders.ts';

let guarded: Guarded;
beforeEach(async () => {
  guarded = await serveGuarded(
    buildState({
      servers: alikeServers(3, { b1: { freePercent: 10 } }),
      volumes: { films: { kind: 'distribute', bricks: ['gluster1:b1/films'] } },
    }),
  );
});

function ask(url: string, token: string | null = guarded.tokens.admin) {
  const headers = token === null ? {} : { authorization: `Bearer ${token}` };
  return guarded.served.api.inject({ url, headers });
}

test('a server is as old as it was a moment ago, and older after that', async () => {
  const first = await ask('/v1/servers/gluster1');
  await guarded.served.clock.advance(200);
  const second = await ask('/v1/servers/gluster1');
  expect(second.body).toBe(first.body);
  expect({ ...second.headers, date: '' }).toEqual({ ...first.headers, date: '' });
  await guarded.served.clock.advance(200);
  expect((await ask('/v1/servers/gluster1')).json().silentMs).toBe(first.json().silentMs + 400);
});

test('a change is visible at once', async () => {
  const policyOf = async () => (await ask('/v1/volumes/films')).json().policy;
  const before = await policyOf();
  const response = await guarded.served.api.inject({
    ...{ method: 'PUT', url: '/v1/volumes/films/policy', payload: { ...before, mode: 'off' } },
    headers: { authorization: `Bearer ${guarded.tokens.operator}` },
  });
  expect(response.statusCode).toBe(200);
  expect(await policyOf()).toMatchObject({ mode: 'off' });
});

test('each question has its own answer, and a stranger has none', async () => {
  const [one, two] = [await ask('/v1/servers?limit=1'), await ask('/v1/servers?limit=2')];
  expect([one.json().items.length, two.json().items.length]).toEqual([1, 2]);
  expect((await ask('/v1/servers?limit=1', null)).statusCode).toBe(401);
  expect((await ask('/v1/servers?limit=x')).statusCode).toBe(400);
});
