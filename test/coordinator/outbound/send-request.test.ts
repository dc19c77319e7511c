// Requests through a proxy on the loopback, which is the only way to the host cloud.example.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type RequestListener, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { createExternalProvider } from '../../../coordinator/disks/external-program.ts';
import { requestJson } from '../../../coordinator/disks/openstack/request-json.ts';
import { createWebhook } from '../../../coordinator/notify/webhook.ts';
import { type OutboundRequest, sendRequest } from '../../../coordinator/outbound/send-request.ts';
import { ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { runCommand } from '../../../shared/runtime/run-command.ts';
import { everything, sampleNotification } from '../notify/sample-notification.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-proxy-'));
const { certificatePem: cert, keyPem: key } = await ownCertificate(directory, ['cloud.example']);
afterAll(() => rmSync(directory, { recursive: true }));

const echo: RequestListener = async (request, response) =>
  void response.end(`${request.url} ${await text(request)}`);
const origin = createSecureServer({ cert, key }, echo);
await once(origin.listen(0, '127.0.0.1'), 'listening');
afterAll(() => void origin.close());

/** Starts a proxy for the password "s3/cret", and names it in the environment with `password`. */
async function useProxy(password = 's3%2Fcret'): Promise<{ proxy: Server; host: string }> {
  const isKnown = ({ headers }: IncomingMessage) =>
    headers['proxy-authorization'] === `Basic ${btoa('ann:s3/cret')}`;
  const proxy = createServer((request, response) =>
    isKnown(request) ? echo(request, response) : response.writeHead(407).end(),
  );
  proxy.on('connect', (request, socket) => {
    socket.write(`HTTP/1.1 ${isKnown(request) ? '200 OK' : '407 Proxy Authentication Required'}\r\n\r\n`);
    pipeline(socket, connect((origin.address() as AddressInfo).port, '127.0.0.1'), socket, () => {});
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  for (const name of ['http_proxy', 'https_proxy']) vi.stubEnv(name, `http://ann:${password}@${host}`);
  vi.stubEnv('no_proxy', '127.0.0.0/8');
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    // This does not end if a connection is left open.
    await once(proxy.close(), 'close');
  });
  return { proxy, host };
}

function post(url: string, more: Partial<OutboundRequest> = {}): Promise<IncomingMessage> {
  const { signal } = new AbortController();
  const request = { url: new URL(url), method: 'POST', headers: {}, body: 'grün' };
  return sendRequest({ ...request, tls: { ca: cert }, signal, ...more });
}

test.each([
  ['http://cloud.example:5000/v3?a', 'http://cloud.example:5000/v3?a grün'],
  ['https://cloud.example/v3?a', '/v3?a grün'],
])('%s is reached through the proxy', async (url, answer) => {
  await useProxy();
  expect(await text(await post(url))).toBe(answer);
});

test('webhooks and OpenStack use the proxy', async () => {
  const { proxy } = await useProxy();
  const seen: unknown[] = [];
  proxy.on('request', ({ url }) => seen.push(url));
  const url = 'http://cloud.example/';
  await createWebhook('chat', { url, format: 'data', ...everything }, null).deliver(sampleNotification);
  const { signal } = new AbortController();
  await requestJson({ url: new URL(url), method: 'GET', tls: {}, timeoutMs: 60_000, signal });
  expect(seen).toEqual([url, url]);
});

test('a host in no_proxy is reached directly, and does not get the password', async () => {
  const { host } = await useProxy();
  expect((await post(`http://${host}/`)).resume().statusCode).toBe(407);
});

test('the certificate is checked at the other end of a tunnel', async () => {
  await useProxy();
  await expect(post('https://other.example')).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  const untrusted = post('https://cloud.example', { tls: {} });
  await expect(untrusted).rejects.toMatchObject({ code: 'DEPTH_ZERO_SELF_SIGNED_CERT' });
});

test.each(['http', 'https'])('a proxy that refuses %s is named without secrets', async (scheme) => {
  const { host } = await useProxy('hunter2');
  const problem = await post(`${scheme}://cloud.example/hunter2`).catch(describeError);
  expect(problem).toMatch(new RegExp(`^through the proxy http://${host}: .*407 Proxy Authentication`));
  expect(problem).not.toMatch(/ann:|hunter2/);
});

test('the signal ends the wait for a silent proxy', async () => {
  const { proxy } = await useProxy();
  const stopping = new AbortController();
  const request = post('https://cloud.example', { signal: stopping.signal }).catch(describeError);
  const [, socket] = await once(proxy.removeAllListeners('connect'), 'connect');
  stopping.abort(new Error('stopped'));
  expect(await request).toMatch(/stopped$/);
  await once(socket.resume(), 'end');
  socket.destroy();
});

test('the program of a disk provider gets the variables, and its errors lose the password', async () => {
  const { host } = await useProxy();
  const command = join(directory, 'provider');
  writeFileSync(command, '#!/bin/sh\necho "$HTTPS_PROXY $no_proxy" >&2; exit 1', { mode: 0o755 });
  const provider = createExternalProvider({ command, timeoutMs: 60_000, runCommand });
  await expect(provider.list()).rejects.toThrow(`exit code 1: http://${host} 127.0.0.0/8`);
});
