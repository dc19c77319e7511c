// Services that are busy, slow, endless, redirect or are not trusted. Each test has a server of its own on the loopback.
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type Call, connectCloud } from '../../../../coordinator/disks/openstack/cloud-client.ts';
import type { Cloud } from '../../../../coordinator/disks/openstack/clouds-file.ts';
import type { EndpointChoice } from '../../../../coordinator/disks/openstack/find-endpoint.ts';
import { ownCertificate } from '../../../../coordinator/trust/certificate.ts';
import { cloudAt } from '../../../support/cloud/openstack-contract.ts';
import { createHurriedClock } from '../../../support/runtime/hurried-clock.ts';

const get: Call = { method: 'GET', path: '/volumes?limit=1' };
const post: Call = { method: 'POST', path: '/volumes', body: {} };
type Answer = { status?: number; headers?: Record<string, string>; body?: unknown };

interface Options {
  readonly cloud?: Partial<Cloud>;
  readonly choice?: Partial<EndpointChoice>;
  readonly endpoints?: readonly { region: string; interface: string; path: string }[];
  readonly tls?: ServerOptions;
  readonly limitMs?: number;
}

/** Keystone accepts every login. Cinder gives the answers in their order and then an empty object, or does what `listener` does. */
async function startCloud(answers: readonly Answer[] | RequestListener, options: Options = {}) {
  const { cloud, tls, limitMs = 60_000 } = options;
  const { endpoints = [{ region: 'north', interface: 'public', path: '/cinder/v3/' }] } = options;
  const requests: string[] = [];
  let next = 0;
  const listener: RequestListener = (request, response) => {
    requests.push(`${request.method} ${request.url}`);
    if (request.url === '/v3/auth/tokens') {
      const own = endpoints.map(({ path, ...endpoint }) => ({ ...endpoint, url: `${url}${path}` }));
      const token = { project: { id: 'p1' }, catalog: [{ type: 'volumev3', endpoints: own }] };
      return void response.writeHead(201, { 'x-subject-token': 'token-1' }).end(JSON.stringify({ token }));
    }
    if (typeof answers === 'function') return answers(request, response);
    const { status = 200, headers = {}, body = {} } = answers[next] ?? {};
    next += 1;
    response.writeHead(status, headers).end(typeof body === 'string' ? body : JSON.stringify(body));
  };
  const server = tls === undefined ? createServer(listener) : createSecureServer(tls, listener);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `${tls === undefined ? 'http' : 'https'}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const clock = createHurriedClock();
  const connection = connectCloud({
    ...{ clock, limitMs },
    readCloud: async () => ({ ...cloudAt(`${url}/v3`, options.choice), ...cloud }),
  });
  onTestFinished(() => {
    connection.stop();
    server.close();
    server.closeAllConnections();
  });
  const call = (wanted: Call) => connection.begin().call('Cinder', wanted);
  return { call, connection, clock, requests: () => requests.slice(1) };
}

const busy = (seconds: string, status = 503) => ({ status, headers: { 'retry-after': seconds } });

test('a busy service is asked again after the time that it names', async () => {
  const { call, clock, requests } = await startCloud([busy('7'), busy('3', 429), { body: { a: 1 } }]);
  expect(await call(get)).toEqual({ a: 1 });
  expect(requests()).toHaveLength(3);
  expect(clock.elapsed()).toBe(10_000);
});

test('a date is a time too', async () => {
  const { call, clock } = await startCloud((_, response) => {
    const isFirst = clock.elapsed() === 0;
    const date = new Date(clock.now() + 9_000).toUTCString();
    response.writeHead(isFirst ? 503 : 200, { 'retry-after': date }).end('{}');
  });
  await call(get);
  expect(clock.elapsed()).toBeGreaterThanOrEqual(8_000);
});

test('a request that may have had an effect is not repeated', async () => {
  const { call, requests } = await startCloud([busy('1'), busy('1', 429)]);
  await expect(call(post)).rejects.toMatchObject({ code: 'command-timed-out' });
  expect(requests()).toHaveLength(1);
  await call(post);
  expect(requests()).toHaveLength(3);
});

test.each([500, 502, 504])(
  'after status %i, a read is repeated at once, and a change later',
  async (status) => {
    const { call, requests } = await startCloud([{ status }, {}, { status }]);
    await call(get);
    await expect(call(post)).rejects.toMatchObject({ code: 'command-timed-out' });
    expect(requests()).toHaveLength(3);
  },
);

test('a long wait is left to the next attempt, and the service has its rest', async () => {
  const { call, requests } = await startCloud([busy('600')]);
  const expected = {
    code: 'command-timed-out',
    message: expect.stringMatching(/accepts requests again in 10m/),
  };
  await expect(call(get)).rejects.toMatchObject(expected);
  await expect(call(get)).rejects.toMatchObject(expected);
  expect(requests()).toHaveLength(1);
});

test('a service that stays busy is not asked for ever', async () => {
  const { call, requests } = await startCloud(Array(10).fill({ status: 503, body: '<html>' }));
  await expect(call(get)).rejects.toMatchObject({ code: 'command-timed-out' });
  expect(requests()).toHaveLength(4);
});

test('a token that is refused twice is an error', async () => {
  const { call, requests } = await startCloud([{ status: 401 }, { status: 401 }]);
  await expect(call(get)).rejects.toThrow(/^Cinder \(GET \/volumes\) answered with status 401$/);
  expect(requests()).toEqual([
    'GET /cinder/v3/volumes?limit=1',
    'POST /v3/auth/tokens',
    'GET /cinder/v3/volumes?limit=1',
  ]);
});

test('after a failed login, clouds.yaml is read again', async () => {
  let reads = 0;
  const connection = connectCloud({
    ...{ clock: createHurriedClock(), limitMs: 60_000 },
    async readCloud() {
      reads += 1;
      throw new Error(`no password in version ${reads}`);
    },
  });
  await expect(connection.begin().call('Cinder', get)).rejects.toThrow('version 1');
  await expect(connection.begin().call('Cinder', get)).rejects.toThrow('version 2');
});

test.each([
  ['the token', 'you sent token-1'],
  ['the password', 'you sent secret  word'],
  ['a password at the end of what is shown', `${'x'.repeat(495)}secret  word`],
])('an error page that repeats %s is not shown', async (_, message) => {
  const answers = [{ status: 400, body: { badRequest: { message } } }];
  const { call } = await startCloud(answers, { cloud: { secret: 'secret  word' } });
  await expect(call(get)).rejects.toThrow(/^Cinder \(GET \/volumes\) answered with status 400$/);
});

test('a redirect is not followed', async () => {
  const { call, requests } = await startCloud([{ status: 302, headers: { location: '/elsewhere' } }]);
  await expect(call(get)).rejects.toThrow(/answered with status 302$/);
  expect(requests()).toHaveLength(1);
});

test('a service that does not answer, or not to the end, is given up', async () => {
  const { call } = await startCloud((_, response) => void response.write('{'), { limitMs: 500 });
  await expect(call(get)).rejects.toMatchObject({
    ...{ code: 'command-timed-out', message: expect.stringMatching(/was not answered within 500ms$/) },
  });
});

test('an endless answer is given up', async () => {
  const { call } = await startCloud((_, response) => {
    const more = () => void response.write(' '.repeat(1024 ** 2), (error) => !error && more());
    more();
  });
  await expect(call(get)).rejects.toMatchObject({ code: 'output-too-large' });
});

test('the coordinator ends requests in progress when it stops', async () => {
  const { call, connection } = await startCloud(() => connection.stop());
  await expect(call(get)).rejects.toThrow('failed');
});

test('only the configured CA is trusted, and a client certificate is shown', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'mortar-ca-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const { certificatePem: cert, keyPem: key } = await ownCertificate(directory, ['127.0.0.1']);
  const tls = { key, cert };
  const trusting = await startCloud([{ body: { a: 1 } }], { tls, cloud: { tls: { ca: cert } } });
  expect(await trusting.call(get)).toEqual({ a: 1 });
  const strict = { ...tls, ca: cert, requestCert: true };
  const known = await startCloud([], { tls: strict, cloud: { tls: { ...tls, ca: cert } } });
  expect(await known.call(get)).toEqual({});
  const unknown = await startCloud([], { tls: strict, cloud: { tls: { ca: cert } } });
  await expect(unknown.call(get)).rejects.toThrow('check cert and key in clouds.yaml');
  const other = await startCloud([], { tls });
  await expect(other.call(get)).rejects.toMatchObject({
    ...{
      code: 'command-failed',
      message: expect.stringMatching(/is not trusted; set cacert in clouds.yaml/),
    },
  });
});

const versions = ['v2', 'v3'].map((name) => ({
  id: `${name}.0`,
  links: [{ rel: 'self', href: `http://internal.invalid/${name}/` }],
}));
const listed = { status: 300, body: { versions } };
test.each([
  ['', [listed], ['/'], '/v3'],
  ['/volume/', [{ status: 302 }, listed], ['/volume', '/volume/'], '/volume/v3'],
  ['/volume/v2/p1', [{ body: { versions: { values: versions } } }], ['/volume'], '/volume/v3/p1'],
  ['/v3/%(project_id)s', [], [], '/v3/p1'],
  ['/api', [{ status: 404 }, { status: 404 }], ['/api', '/api/'], '/api'],
])('the version at the endpoint "%s" is found once', async (path, answers, asked, api) => {
  const endpoints = [{ region: 'north', interface: 'public', path }];
  const { call, requests } = await startCloud(answers, { endpoints });
  await call(post);
  await call(post);
  expect(requests()).toEqual([
    ...asked.map((each) => `GET ${each}`),
    ...Array(2).fill(`POST ${api}/volumes`),
  ]);
});

const endpoints = ['north', 'south'].flatMap((region) =>
  ['public', 'internal'].map((name) => ({ region, interface: name, path: `/${region}/${name}/v3` })),
);
test('the region and the interface choose the address of a service', async () => {
  const { call, requests } = await startCloud([], {
    endpoints,
    choice: { region: 'south', interfaces: ['admin', 'internal', 'public'] },
  });
  await call(get);
  expect(requests()).toEqual(['GET /south/internal/v3/volumes?limit=1']);
});

test.each([
  [{}, 'Cinder with the interface public is in several regions: set region_name to one of north, south'],
  [
    { region: 'west' },
    'has no Cinder with the interface public in the region west; its regions are north, south',
  ],
  [{ interfaces: ['admin'] }, 'the catalogue of Keystone has no Cinder with the interface admin'],
])('with %j, the error names the choice', async (choice, message) => {
  const { call } = await startCloud([], { endpoints, choice });
  await expect(call(get)).rejects.toMatchObject({
    code: 'bad-config',
    message: expect.stringContaining(message),
  });
});
