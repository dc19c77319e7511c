// A change with a precondition is refused if its object has changed or gone, and a creation if its name exists.
import { expect, test } from 'vitest';
import { alikeServers, buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const bricks = [1, 2, 3].map((number) => `gluster${number}:b1/vol1`);
const spec = {
  servers: alikeServers(3, { b1: {} }),
  volumes: { vol1: { kind: 'replicate' as const, members: 3, bricks } },
};

type Request = readonly [method: 'POST' | 'PUT' | 'PATCH' | 'DELETE', url: string, payload?: object];

async function serve() {
  const { api } = await serveState(buildState(spec));
  return {
    send: ([method, url, payload = {}]: Request, headers = {}) =>
      api.inject({ method, url, payload, headers }),
    get: async (url: string) => (await api.inject(url)).json(),
    read: async (url: string) => ({ 'if-match': (await api.inject(url)).headers.etag }),
  };
}

const target = (path: string): Request => [
  'PUT',
  '/v1/notifications/ops',
  { webhook: { url: `http://127.0.0.1/${path}` } },
];
const share: Request = [
  'POST',
  '/v1/shares',
  { name: 'team', volume: 'vol1', sizeBytes: '1GiB', closeVolume: true },
];
const resize = (sizeBytes: string): Request => ['PATCH', '/v1/shares/team', { sizeBytes }];

test.each<[string, Request]>([
  ['the target ops', target('a')],
  ['the share team', share],
  ['the token ci', ['POST', '/v1/tokens', { name: 'ci', role: 'viewer', lifeSeconds: 60 }]],
  ['this mute', ['POST', '/v1/findings/brick-down/mute', { forMs: 60_000 }]],
])('%s is created only once', async (name, creation) => {
  const { send } = await serve();
  expect((await send(creation, { 'if-none-match': '*' })).statusCode).toBeLessThan(300);
  expect((await send(creation, { 'if-none-match': '*' })).json()).toMatchObject({
    status: 409,
    detail: `${name} already exists`,
  });
});

test.each([
  ['the target ops', target('a'), target('b'), target('c')],
  ['the share team', share, resize('2GiB'), resize('3GiB')],
])('%s is changed or removed only in the version that was read', async (name, creation, theirs, mine) => {
  const { send, read } = await serve();
  const removal: Request = ['DELETE', mine[1]];
  await send(creation);
  const old = await read(mine[1]);
  expect((await send(theirs)).statusCode).toBe(200);
  for (const request of [mine, removal])
    expect((await send(request, old)).json()).toMatchObject({
      status: 409,
      detail: expect.stringContaining(`${name} was changed`),
    });
  const { etag } = (await send(mine, await read(mine[1]))).headers;
  expect((await send(removal, { 'if-match': etag })).statusCode).toBe(200);
  for (const version of [etag, '*'])
    expect((await send(mine, { 'if-match': version })).json().detail).toBe(
      `${name} was removed since it was read`,
    );
});

test('a mute is removed only in the version that was listed', async () => {
  const { send, get } = await serve();
  const path = '/v1/findings/brick-down/mute';
  async function mute(reason: string) {
    await send(['POST', path, { forMs: 60_000, reason }]);
    return { 'if-match': (await get('/v1/mutes')).items[0].version };
  }
  const [old, present] = [await mute('one'), await mute('two')];
  expect((await send(['DELETE', path], old)).statusCode).toBe(409);
  expect((await send(['DELETE', path], present)).statusCode).toBe(200);
});
