// What the loopback answers while the API has another address, and that it permits nothing more than that address.
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { hostname, networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openApi } from '../../../coordinator/api/open-api.ts';
import { type Answered, exchange, type Request } from '../../../coordinator/cli/exchange.ts';
import type { CoordinatorConfig } from '../../../coordinator/config.ts';
import { namedCertificate, namesOfHost, ownCertificate } from '../../../coordinator/trust/certificate.ts';
import { ReleaseStack } from '../../../shared/runtime/release-stack.ts';
import { freePort } from '../../support/bus/nats-server-process.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import { serveState } from './served-state.ts';

const directory = await mkdtemp(join(tmpdir(), 'mortar-loopback-'));
afterAll(() => rm(directory, { recursive: true }));
const certificate = await ownCertificate(directory, []);
const served = await serveState(buildState({ servers: {}, volumes: {} }));
const port = await freePort();
const outer = Object.values(networkInterfaces())
  .flat()
  .find((each) => each?.family === 'IPv4' && !each.internal)?.address;

async function open(settings: Partial<CoordinatorConfig['http']> & { host: string }): Promise<void> {
  const stack = new ReleaseStack();
  onTestFinished(async () => expect(await stack.release()).toEqual([]));
  const edges = { ...served, ...served.apiOptions, stack, dashboard: [], onCertificate() {} };
  await openApi(
    { port, names: [], socket: join(directory, 'api.sock'), ...settings },
    {
      ...edges,
      ownCertificate: async () => certificate,
      namedCertificate: () => namedCertificate(certificate, namesOfHost({ names: [], ...settings })),
    },
  );
}

function ask(origin: string, request: Partial<Request> = {}): Promise<Answered> {
  const usual = { method: 'GET', path: '/v1/health', fingerprint: certificate.fingerprint };
  return exchange(new URL(`${origin}:${port}`), { ...usual, timeoutMs: 30_000, ...request });
}

test.skipIf(outer === undefined).each([
  ['one address', `${outer}`],
  ['all addresses', '0.0.0.0'],
])('with %s, only the loopback has plain HTTP, and it needs the same token', async (_, host) => {
  await open({ host });
  const payload = { name: 'alice', role: 'viewer', lifeSeconds: 600 };
  const { text: token } = (await served.api.inject({ method: 'POST', url: '/v1/tokens', payload })).json();
  for (const origin of ['http://127.0.0.1', 'https://127.0.0.1', `https://${outer}`]) {
    expect((await ask(origin)).status, origin).toBe(401);
    expect((await ask(origin, { token })).status, origin).toBe(200);
    expect((await ask(origin, { token, method: 'POST', path: '/v1/backups' })).status, origin).toBe(403);
  }
  await expect(ask(`http://${outer}`, { token })).rejects.toThrow();
});

test.each(['127.0.0.2', '0.0.0.0'])('with [http.tls] on %s, the loopback requires TLS', async (host) => {
  await open({ host, tls: { certificate: certificate.certificatePath, key: certificate.keyPath } as never });
  expect((await ask('https://127.0.0.1')).status).toBe(401);
  await expect(ask('http://127.0.0.1')).rejects.toThrow();
});

test('another program on the loopback does not prevent the start', async () => {
  const other = createServer().listen(port, '127.0.0.1');
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  await open({ host: '127.0.0.2', anonymous: 'viewer' });
  expect((await ask('http://127.0.0.2')).status).toBe(200);
  expect(JSON.stringify(served.log)).toContain(`cannot listen on 127.0.0.1:${port}`);
});

test('a certificate without the host name vouches for another one, and `mortar` still finds its fingerprint', async () => {
  const shownTo = async (servername: string): Promise<string> => {
    const trust = { ca: certificate.certificatePem, servername, ALPNProtocols: ['h2', 'http/1.1'] };
    const socket = connect({ host: '127.0.0.1', port, ...trust });
    onTestFinished(() => void socket.destroy());
    await once(socket, 'secureConnect');
    return socket.end().getPeerCertificate().fingerprint256;
  };
  await open({ host: '0.0.0.0', names: ['mortar.example'] as never });
  const [first, second] = [await shownTo(hostname()), await shownTo('mortar.example')];
  await expect(shownTo('other.example')).rejects.toThrow(/altnames/);
  expect((await ask('https://localhost')).status).toBe(401);
  // A restart keeps it, so browsers do not ask again.
  const kept = await namedCertificate(certificate, ['mortar.example']);
  expect([first, second]).toEqual(Array(2).fill(new X509Certificate(kept!.certificatePem).fingerprint256));
});
