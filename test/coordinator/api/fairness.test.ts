// One caller, known or not, can keep neither the coordinator from deciding nor others from the API: over real sockets.
import { once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { exchange } from '../../../coordinator/cli/exchange.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { type Guarded, serveGuarded } from './holders.ts';

const state = buildState({ servers: { gluster1: { b1: {} } }, volumes: {} });
let guarded: Guarded;
let port: number;
let sockets: Socket[];

beforeEach(async () => {
  guarded = await serveGuarded(state);
  await guarded.served.api.listen({ host: '127.0.0.1', port: 0 });
  ({ port } = guarded.served.api.server.address() as AddressInfo);
  sockets = [];
});
afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  await guarded.served.api.close();
});

/** A connection that says `text` and reads nothing. */
async function say(text: string): Promise<Socket> {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  sockets.push(socket);
  await once(socket, 'connect');
  socket.pause().write(text);
  return socket;
}

const get = (path: string, token = '') =>
  `GET ${path} HTTP/1.1\r\nhost: localhost\r\n${token && `authorization: Bearer ${token}\r\n`}\r\n`;

const statusOf = async (path: string, token: string) =>
  (await exchange(new URL(`http://127.0.0.1:${port}`), { method: 'GET', path, token, timeoutMs: 20_000 }))
    .status;

test('on one connection the next request waits until the last answer was read', async () => {
  const { api } = guarded.served;
  const asked: string[] = [];
  api.server.on('request', (request) => asked.push(request.url ?? ''));
  const socket = await say(get('/openapi.json').repeat(15));
  while (asked.length < 15) await new Promise((resolve) => setTimeout(resolve, 10));
  // What it holds back for this caller is one answer, and not all of them.
  await new Promise((resolve) => setTimeout(resolve, 200));
  const { length } = (await api.inject('/openapi.json')).rawPayload;
  expect(socket.bytesRead).toBeLessThan(15 * length);
  let read = 0;
  socket.on('data', (part) => {
    read += part.length;
  });
  socket.resume();
  while (read < 15 * length) await new Promise((resolve) => setTimeout(resolve, 10));
  await say(get('/livez').repeat(100)).then((flood) => once(flood, 'close'));
});

test('a thousand connections that say nothing, or read nothing, do not block the port', async () => {
  for (let count = 0; count < 1_100; count += 1) await say(count % 2 === 0 ? '' : get('/openapi.json'));
  expect(await statusOf('/v1/health', guarded.tokens.viewer)).toBe(200);
});

test('a connection with an unreadable request is closed even if the client does not read the answer', async () => {
  const connection = once(guarded.served.api.server, 'connection');
  await say('this is no HTTP\r\n\r\n');
  const [socket] = (await connection) as [Socket];
  await once(socket, 'close');
});

test('a request that does not come in time is told so', async () => {
  const connection = once(guarded.served.api.server, 'connection');
  const client = await say('GET / HTTP/1.1\r\n');
  const [socket] = (await connection) as [Socket];
  const late = Object.assign(new Error('late'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' });
  guarded.served.api.server.emit('clientError', late, socket);
  const [answer] = await once(client.setEncoding('utf8').resume(), 'data');
  expect(answer).toMatch(/^HTTP\/1\.1 408 Request Timeout\r\n/);
});

test('who follows the events a hundred times makes room for others', async () => {
  const { viewer, admin } = guarded.tokens;
  const greedy = await Promise.all(Array.from({ length: 100 }, () => say(get('/v1/events', viewer))));
  await Promise.all(greedy.map((socket) => once(socket.resume(), 'data')));
  const other = await say(get('/v1/events', admin));
  const [answer] = await once(other.setEncoding('utf8').resume(), 'data');
  expect(answer).toMatch(/^HTTP\/1\.1 200 OK\r\n/);
  expect(await statusOf('/v1/events', viewer)).toBe(429);
  // The connection stays open whatever else happens.
  for (let count = 0; count < 1_000; count += 1) await say('');
  expect(other.closed).toBe(false);
});
