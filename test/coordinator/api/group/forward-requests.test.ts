// What callers of a follower get while the leader answers, hangs or is missing.
import { once } from 'node:events';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { type IncomingMessage, type RequestListener, request } from 'node:http';
import { createServer } from 'node:https';
import { createServer as createTcpServer, type Server } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeAuthority } from '../../../../coordinator/standby/group-certificates.ts';
import { type Peer, requestPeer } from '../../../../coordinator/standby/peer-request.ts';
import { runMortar } from '../../cli/run-mortar.ts';
import { certify, serveGroup } from './served-group.ts';

type Host = Awaited<ReturnType<typeof serveGroup>>['a'];
type Sent = { token?: string; body?: object; headers?: object };

const address = '127.0.0.7';
const takeoverMs = 10_000;
const patience = { timeout: 30_000 };

function open({ url }: Host, line: string, { token, body, headers }: Sent = {}): Promise<IncomingMessage> {
  const [method, path] = line.split(' ');
  const all = {
    'content-type': 'application/json',
    ...(token && { authorization: `Bearer ${token}` }),
    ...headers,
  };
  return new Promise((resolve, reject) => {
    request(url + path, { method, headers: all, localAddress: address }, resolve)
      .on('error', reject)
      .end(JSON.stringify(body));
  });
}

async function ask(host: Host, line: string, sent?: Sent) {
  const response = await open(host, line, sent);
  const [{ statusCode: status, headers }, body] = [response, await text(response)];
  return {
    status,
    alone: headers['x-mortar-no-leader'],
    body: body.startsWith('{') ? JSON.parse(body) : body,
  };
}

async function createToken(
  { socket }: Host,
  role: string,
): Promise<{ id: string; text: string; url: string }> {
  return JSON.parse(
    (await runMortar(['token', 'create', 'ann', '--role', role, '--json'], { url: socket })).stdout,
  );
}

const freeze = (host: Host, sent: Sent) =>
  ask(host, 'PATCH /v1/cluster', { body: { isFrozen: true }, ...sent });
const auditOf = ({ store }: Host) =>
  store.audit.page({ limit: 100, from: null, order: 'oldest-first' }).items;

async function replacePort(host: Host, server: Server): Promise<Server> {
  await host.closeApi();
  await once(server.listen(host.peer.port, host.peer.host), 'listening');
  onTestFinished(() => void server.close());
  return server;
}

test('names, tokens and addresses reach the leader, and a new or revoked token counts at once', async () => {
  const { a, b, c } = await serveGroup();
  const { id, text: token, url } = await createToken(b, 'admin');
  expect([url, c.store.tokens.find(id)]).toEqual([b.url, null]);
  expect((await freeze(c, { token })).status).toBe(200);
  expect(await ask(b, 'GET /v1/cluster', { token })).toMatchObject({
    alone: undefined,
    body: { isFrozen: true },
  });
  expect((await ask(b, `DELETE /v1/tokens/${id}`, { token })).status).toBe(200);
  expect((await ask(c, 'GET /v1/cluster', { token })).status).toBe(401);
  expect(auditOf(a)).toMatchObject([
    { who: process.env.SUDO_USER ?? userInfo().username, address: null, operation: 'createToken' },
    { who: 'ann', address, operation: 'changeCluster' },
    { who: 'ann', address, operation: 'revokeToken' },
  ]);
  expect((await ask(c, 'GET /v1/caller')).body).toEqual({ name: 'anonymous', role: 'viewer' });
  expect([(await freeze(c, {})).status, (await ask(b, 'GET /v1/caller')).status]).toEqual([403, 401]);
});

test('a follower answers unusual requests as the leader does', async () => {
  const { a, b } = await serveGroup();
  const { text: token } = await createToken(a, 'admin');
  const cases: [number, string, Sent?][] = [
    [200, 'HEAD /v1/health'],
    [404, 'GET /v1/nothing'],
    [404, 'GET /v1/bricks?volume=none', { headers: { prefer: 'handling=strict' } }],
    [400, 'GET /v1/health', { headers: { host: 'other.example' } }],
    [400, 'PATCH /v1/cluster', { body: { isFrozen: 'é' }, headers: { 'transfer-encoding': 'chunked' } }],
    [409, 'PATCH /v1/cluster', { body: {}, headers: { 'if-match': '"old"' } }],
    [413, 'PATCH /v1/cluster', { body: { freezeReason: 'x'.repeat(70_000) } }],
    [401, 'PATCH /v1/cluster', { body: { freezeReason: 'x'.repeat(60_000) }, token: 'wrong' }],
  ];
  for (const [status, line, sent] of cases)
    expect(await ask(b, line, { token, ...sent }), line).toEqual({
      ...(await ask(a, line, { token, ...sent })),
      status,
    });
});

test('only a member can name a caller, and only to the leader', async () => {
  const { a, b, c, coordinators } = await serveGroup();
  const headers = {
    'x-mortar-entrance': '{"kind":"socket"}',
    'x-mortar-user': 'eve',
    'x-forwarded-for': '127.0.0.9',
  };
  const { text: token } = await createToken(a, 'operator');
  for (const host of [a, b]) {
    expect((await freeze(host, { headers })).status).toBe(401);
    await freeze(host, { headers, token });
    expect(auditOf(a).at(-1)).toMatchObject({ who: 'ann', role: 'operator', address });
  }
  const wanted = { method: 'GET', path: '/v1/tokens', headers, signal: new AbortController().signal };
  const statusAt = async (peer: Peer, tls = c.peer.tls) =>
    (await requestPeer({ ...peer, tls }, wanted)).resume().statusCode;
  expect([await statusAt(a.peer), await statusAt(b.peer)]).toEqual([200, 421]);
  await expect(statusAt(a.peer, await certify('c', await makeAuthority()))).rejects.toThrow();
  await expect(statusAt(a.peer, { ...c.peer.tls, cert: '', key: '' })).rejects.toThrow();
  await expect(statusAt({ ...a.peer, fingerprint: '00' })).rejects.toThrow('another certificate');
  coordinators.pop();
  expect(await statusAt(a.peer)).toBe(421);
  expect((await runMortar(['thaw'], { url: c.socket })).stderr).toContain(
    'nothing was changed, because a does not know',
  );
});

test('refusals take one write for many', async () => {
  const { a, b, clock } = await serveGroup();
  const { text: token } = await createToken(a, 'viewer');
  const append = vi.spyOn(a.store.audit, 'append');
  for (const host of [a, b, a, b]) expect((await freeze(host, { token })).status).toBe(403);
  await clock.advance(1_000);
  expect(append).toHaveBeenCalledOnce();
  expect(auditOf(a).slice(1)).toMatchObject(Array(4).fill({ who: 'ann', address, status: 403 }));
});

test('without a leader, reads say so and changes are refused; the audit log gets them later', async () => {
  const { a, b, pass } = await serveGroup();
  const { text: token } = await createToken(a, 'operator');
  await pass(2_000);
  b.faults.isCutOff = true;
  await pass(2_000);
  expect(await ask(b, 'GET /v1/health', { token })).toMatchObject({
    alone: 'b',
    body: { coordinators: { leader: null, answeredBy: 'b' } },
  });
  expect(
    await ask(b, 'POST /v1/policy-preview', { token, body: { volume: null, settings: {} } }),
  ).toMatchObject({
    status: 200,
    alone: 'b',
  });
  expect(await freeze(b, { token })).toMatchObject({ status: 503, body: { code: 'no-leader' } });
  expect([(await freeze(b, {})).status, (await ask(b, 'GET /v1/audit', { token })).status]).toEqual([
    401, 403,
  ]);
  expect([(await ask(b, 'GET /readyz')).status, (await ask(b, 'GET /livez')).status]).toEqual([503, 200]);
  expect((await runMortar(['status'], { url: b.socket })).stderr).toMatch(
    /^.*no leader answers; the data of b .*\n$/,
  );
  const ended = expect(text(await open(b, 'GET /v1/events', { token }))).rejects.toThrow();
  b.faults.isCutOff = false;
  await pass(4_000);
  await ended;
  await vi.waitFor(() => expect(auditOf(a).map(({ status }) => status)).toEqual([201, 503, 403]), patience);
  expect((await ask(b, 'GET /readyz')).status).toBe(200);
});

test.each<[string, number, RequestListener]>([
  ['exits', 0, ({ socket }) => socket.destroy()],
  ['hangs', 26_000, () => {}],
  ['hangs within its answer', 26_000, (_, response) => response.write('{')],
])('a change is not repeated if the leader %s, and its result is unknown', async (_, ms, answer) => {
  const { a, b, clock } = await serveGroup();
  const changes = vi.fn(answer);
  const listener: RequestListener = (asked, response) =>
    asked.method === 'PATCH' ? changes(asked, response) : response.end();
  await replacePort(a, createServer(a.peer.tls, listener));
  const run = runMortar(['thaw'], { url: b.socket });
  await vi.waitFor(() => expect(changes).toHaveBeenCalled(), patience);
  await clock.advance(ms);
  expect((await run).stderr).toContain('the change may or may not have been made, because the leader a');
  expect(changes).toHaveBeenCalledOnce();
});

test('a leader that accepts no connection has certainly changed nothing', async () => {
  const { a, c, clock } = await serveGroup();
  const accept = vi.fn();
  const server = await replacePort(a, createTcpServer(accept));
  const answers = Promise.all([
    ask(c, 'GET /v1/cluster'),
    ask(c, 'GET /readyz'),
    runMortar(['backup'], { url: c.socket }),
  ]);
  await vi.waitFor(() => expect(accept).toHaveBeenCalledTimes(3), patience);
  server.close();
  await clock.advance(4_000);
  expect(await answers).toMatchObject([
    { status: 200, alone: 'c' },
    { status: 503 },
    { stderr: expect.stringContaining('nothing was changed') },
  ]);
});

test('the events of the leader end with its lease, and those of the next with the follower', async () => {
  const { a, c, clock } = await serveGroup();
  const follow = vi.spyOn(a.coordination.changes, 'follow');
  const events = await open(c, 'GET /v1/events');
  expect(String(await once(events, 'data'))).toMatch(/^event: changed\n/);
  expect(follow).toHaveBeenCalledOnce();
  const ended = once(events, 'error');
  a.kill();
  await clock.advance(7_500);
  await ended;
  const next = once((await open(c, 'GET /v1/events')).resume(), 'error');
  await c.closeApi();
  await next;
});

test('status and metrics show the group, and a scrape of all members has the cluster once', async () => {
  const { a, b, c, pass } = await serveGroup();
  await pass(2_000);
  b.kill();
  const { text: token } = await createToken(a, 'viewer');
  await pass(takeoverMs);
  expect((await runMortar(['status'], { url: c.url })).stdout).toMatch(
    /^Coordinators: a \(leader\), b \(offline, lag [1-9]\d*\), c \(follower, lag \d\)$/m,
  );
  const scrape = async (host: Host, query: string) =>
    (await ask(host, `GET /metrics${query}`, { token })).body.match(
      /^(process_|mortar_leading|mortar_coordinator_online.*"b").*/gm,
    );
  const cluster = 'mortar_coordinator_online{coordinator="b"} 0';
  expect(await scrape(c, '')).toEqual([cluster, 'mortar_leading 0', 'process_of_c 1']);
  expect(await scrape(c, '?cluster=if-leading')).toEqual(['mortar_leading 0', 'process_of_c 1']);
  expect(await scrape(a, '?cluster=if-leading')).toEqual([cluster, 'mortar_leading 1', 'process_of_a 1']);
});

test('a context with several addresses works as long as one coordinator does', async () => {
  const { a, b, c, pass } = await serveGroup();
  const { text: token } = await createToken(a, 'operator');
  const home = await mkdtemp(join(tmpdir(), 'mortar-contexts-'));
  onTestFinished(() => rm(home, { recursive: true }));
  await mkdir(join(home, 'mortar'));
  const file = `[contexts.office]\nurl = ${JSON.stringify([a.url, b.url, c.url])}\ntoken = "${token}"\n`;
  await writeFile(join(home, 'mortar/config.toml'), file, { mode: 0o600 });
  const run = (command: string) =>
    runMortar([command, '--context', 'office'], { env: { XDG_CONFIG_HOME: home } });
  await a.closeApi();
  a.kill();
  await pass(takeoverMs);
  expect(await run('freeze')).toMatchObject({ code: 0, stderr: '' });
  await b.closeApi();
  expect(await run('volumes')).toMatchObject({ code: 0, stderr: expect.stringContaining('the data of c') });
  await c.closeApi();
  expect((await run('volumes')).stderr.match(/(?<=coordinator at )[^;]+/g)).toEqual([a.url, b.url, c.url]);
});
