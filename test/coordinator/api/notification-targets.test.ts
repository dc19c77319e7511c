// Notification targets that are changed through the API: they deliver at once, survive a restart, and never show their secrets.
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { createNotifier } from '../../../coordinator/loop/notifier.ts';
import { newsEvents } from '../../../shared/model/findings/notification.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type ServedState, serveState } from './served-state.ts';

const received: IncomingMessage[] = [];
let receiver: Server;
let url: string;
let served: ServedState;
beforeAll(async () => {
  receiver = createServer((request, response) => {
    received.push(request);
    response.end();
  });
  await new Promise<void>((resolve) => void receiver.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/hooks/s3cret`;
});
afterAll(() => {
  receiver.closeAllConnections();
  receiver.close();
});
beforeEach(async () => {
  served = await serveState(buildState({ servers: {}, volumes: {} }));
});

const secret = 'c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0';

async function send(method: 'GET' | 'PUT' | 'DELETE' | 'POST', path: string, payload?: object) {
  const response = await served.api.inject({
    ...{ method, url: `/v1/notifications${path}` },
    ...(payload && { payload }),
  });
  expect(response.body).not.toMatch(/s3cret|c2Vj/);
  return { status: response.statusCode, ...response.json() };
}

test('a new webhook is signed, can be changed without its secrets, and is removed', async () => {
  expect(await send('PUT', '/chat', { webhook: { url, secret } })).toMatchObject({
    webhook: { severity: 'warning', format: 'data', isSigned: true, events: newsEvents },
  });
  expect(await send('PUT', '/chat', { webhook: { severity: 'critical' } })).toMatchObject({
    webhook: { severity: 'critical', isSigned: true },
  });
  expect(await send('POST', '/test', { name: 'chat' })).toMatchObject({ items: [{ problem: null }] });
  const { url: path, headers } = received.at(-1) ?? {};
  expect(path).toBe('/hooks/s3cret');
  expect(headers?.['webhook-signature']).toMatch(/^v1,/);
  expect(await send('GET', '')).toMatchObject({ items: [{ name: 'chat', isEditable: true }] });

  const { store, clock, apiOptions } = served;
  const next = createNotifier({ store, clock, log: apiOptions.log, look: () => null });
  next.setTargets([]);
  expect(next.targets()).toMatchObject([{ name: 'chat' }]);

  expect((await send('DELETE', '/chat')).status).toBe(200);
  expect((await send('GET', '/chat')).status).toBe(404);
  expect(await send('GET', '')).toMatchObject({ items: [] });
});

test('a target with settings of a newer version is used as far as they are known, and that is reported', async () => {
  await send('PUT', '/chat', { webhook: { url, events: ['finding'] } });
  const { store, clock, apiOptions } = served;
  const stored = store.knownSecret('notification-targets') ?? '';
  const edges = { store, clock, log: apiOptions.log, look: () => null };
  store.keepSecret('notification-targets', stored.replace('"finding"', '"finding","new-event"'));
  const next = createNotifier(edges);
  next.setTargets([]);
  expect(next.own().get('chat')).toMatchObject({ webhook: { events: ['finding'] } });
  expect(next.unread()).toMatchObject([{ kind: 'notification-target', name: 'chat' }]);
  store.keepSecret('notification-targets', stored);
  expect(createNotifier(edges).unread()).toEqual([]);
});

test('an email target keeps its password for the same server and user alone', async () => {
  const address = { from: 'mortar@example.org', to: ['ops@example.org'] };
  const email = { host: 'mail.example', user: 'mortar', ...address };
  const first = await send('PUT', '/ops', { email: { ...email, password: 's3cret' } });
  expect(first).toMatchObject({ email: { tls: 'starttls', hasPassword: true } });
  expect(await send('PUT', '/ops', { email })).toMatchObject({ email: { hasPassword: true } });
  expect(await send('GET', '')).toMatchObject({
    items: [{ name: 'ops', address: 'smtp://mail.example:587' }],
  });
  for (const change of [{ host: 'other.example' }, { tls: 'never' }, { user: 'ann' }, { port: 25 }])
    expect(await send('PUT', '/ops', { email: { ...email, ...change } })).toMatchObject({
      ...{ status: 400, detail: 'email.password is missing: a changed mail server or user needs it again' },
    });
  const open = { email: { host: 'other.example', ...address } };
  expect(await send('PUT', '/ops', open)).toMatchObject({ email: { hasPassword: false } });
});

test('the audit log names the new host of a webhook, and which secrets were changed', async () => {
  const changes = async (webhook: object) => {
    await send('PUT', '/chat', { webhook });
    return served.store.audit.page({ limit: 1, from: null }).items[0]?.changes;
  };
  await changes({ url });
  expect(await changes({ url: 'https://two.example/s3cret' })).toEqual([
    `webhook.url: ${new URL(url).origin} → https://two.example`,
  ]);
  expect(await changes({ url: 'https://two.example/other-s3cret' })).toEqual(['webhook.url: changed']);
});

test('a target in coordinator.toml is only changed there, and hides one of the same name', async () => {
  await send('PUT', '/pager', { webhook: { url } });
  const wanted = { severity: 'warning', events: [] } as const;
  const deliver = async () => null;
  served.notifying.setTargets([{ name: 'pager', address: 'https://pager.example', wanted, deliver }]);
  for (const answer of [await send('PUT', '/pager', { webhook: { url } }), await send('DELETE', '/pager')])
    expect(answer).toMatchObject({
      status: 409,
      detail: 'pager is set in /etc/mortar/coordinator.toml: change it there',
    });
  expect(await send('GET', '')).toMatchObject({ items: [{ name: 'pager', isEditable: false }] });
});

test.each([
  ['neither kind', {}, 'a notification target requires either webhook or email'],
  ['a new webhook without a URL', { webhook: {} }, 'webhook.url is missing: a new webhook needs its address'],
  ['a port that cannot be', { webhook: { url: 'http://a:99999/' } }, /^webhook\.url is not a valid address/],
  ['a password in the URL', { webhook: { url: 'http://a:b@c/' } }, /webhook\.url must be an address like/],
  ['a short secret', { webhook: { url: 'http://a/', secret: 'abc' } }, /openssl rand -base64 32/],
  ['no recipient', { email: { host: 'a', from: 'a@b', to: [] } }, /email\.to/],
])('refuses %s', async (_, body, detail) => {
  expect(await send('PUT', '/chat', body)).toMatchObject({
    status: 400,
    detail: typeof detail === 'string' ? detail : expect.stringMatching(detail),
  });
  expect(await send('GET', '')).toMatchObject({ items: [] });
});
