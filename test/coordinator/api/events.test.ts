// The events as those hear them who listen: over real sockets, as a response that does not end.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { type IncomingMessage, request as requestPlainly } from 'node:http';
import { type RequestOptions, request as requestSecurely } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { listenOnSocket } from '../../../coordinator/api/listen.ts';
import type { Api } from '../../../coordinator/api/typed-instance.ts';
import type { ChangeListener } from '../../../coordinator/loop/change-feed.ts';
import { ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { changeTopics } from '../../../shared/model/change.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveGuarded } from './holders.ts';
import { serveState } from './served-state.ts';

const state = buildState({ servers: { gluster1: { b1: {} } }, volumes: {} });
const allNew = `event: changed\ndata: ${JSON.stringify({ revision: 0, topics: changeTopics })}`;
const alive = 'event: alive\ndata:';

test('a listener hears that all is new, what changes, and that the connection lives, until the API closes', async () => {
  const { api, clock } = await serveState(state);
  const { headers, next } = await follow({ port: await listenOnPort(api) });
  expect(headers).toMatchObject({ 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
  expect(await next()).toBe(allNew);
  const payload = { ...defaultClusterIntent, isFrozen: true };
  await api.inject({ method: 'PUT', url: '/v1/cluster', payload });
  await clock.advance(1000);
  expect(await next()).toMatch(/^event: changed\ndata: \{"revision":1,"topics":\[.*"journal"\]\}$/);
  await clock.advance(4000);
  expect(await next()).toBe(alive);
  await api.close();
  expect(await next()).toBeNull();
  expect(clock.pending()).toBe(1);
});

test('it works over the unix socket and with TLS, too', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-events-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const { api, apiOptions } = await serveState(state);
  const socketPath = join(directory, 'api.sock');
  await listenOnSocket(api, socketPath);
  const certificate = await ownCertificate(directory, ['localhost']);
  const secured = buildApi({ ...apiOptions, certificate });
  const port = await listenOnPort(secured);
  const ways = [await follow({ socketPath }), await follow({ port, ca: certificate.certificatePem })];
  for (const { next } of ways) expect(await next()).toBe(allNew);
  await Promise.all([api.close(), secured.close()]);
  for (const { next } of ways) expect(await next()).toBeNull();
});

test('a token that is revoked ends it', async () => {
  const { served, tokens } = await serveGuarded(state);
  const { api, clock, store } = served;
  const headers = { authorization: `Bearer ${tokens.viewer}` };
  const { next } = await follow({ port: await listenOnPort(api), headers });
  expect(await next()).toBe(allNew);
  store.tokens.remove(tokens.viewer.split('_')[1] ?? '');
  await clock.advance(5000);
  expect(await next()).toBeNull();
  await api.close();
});

test('one listener too many is told so, and there is room when another has gone', async () => {
  const { api } = await serveState(state);
  const port = await listenOnPort(api);
  const asked = once(api.server, 'request');
  const { leave } = await follow({ port });
  for (let others = 0; others < 99; others += 1) await follow({ port });
  expect((await api.inject('/v1/events')).json()).toMatchObject({ code: 'rate-limited' });
  const [, answer] = await asked;
  leave();
  await once(answer, 'close');
  const { next } = await follow({ port });
  expect(await next()).toBe(allNew);
  await api.close();
});

test('a client that does not read is disconnected, and its queue is limited', async () => {
  const { apiOptions } = await serveState(state);
  const told = { listener: null as ChangeListener | null, times: 0 };
  const changes = {
    follow(listener: ChangeListener) {
      told.listener = listener;
      listener(null);
      return () => {
        told.listener = null;
      };
    },
  };
  const api = buildApi({ ...apiOptions, coordination: { ...apiOptions.coordination, changes } });
  const { leave } = await follow({ port: await listenOnPort(api) });
  const topics = Array(1000).fill('health');
  while (told.listener !== null && told.times < 10_000) {
    told.listener({ revision: told.times, topics });
    told.times += 1;
    // The connection takes on what it can.
    await setImmediate();
  }
  expect(told.listener).toBeNull();
  leave();
  await api.close();
});

/** A connection on which events come; `next` answers null when it has ended. */
async function follow(options: RequestOptions) {
  const request = options.ca === undefined ? requestPlainly : requestSecurely;
  const asked = request({ path: '/v1/events', ...options }).end();
  const [response] = (await once(asked, 'response')) as [IncomingMessage];
  const events = eventsIn(response);
  const next = async () => (await events.next()).value ?? null;
  return { headers: response.headers, next, leave: () => asked.destroy() };
}

async function* eventsIn(response: IncomingMessage): AsyncGenerator<string, undefined> {
  let rest = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const events = `${rest}${chunk}`.split('\n\n');
    rest = events.pop() ?? '';
    yield* events;
  }
}

async function listenOnPort(api: Api): Promise<number> {
  await api.listen({ host: '127.0.0.1', port: 0 });
  return (api.server.address() as AddressInfo).port;
}
