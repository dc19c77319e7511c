// What monitoring reads: the line and exit code of `mortar health --nagios`, and the status of `/v1/health`.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { buildApi } from '../../../coordinator/api/build-api.ts';
import { recogniseByToken } from '../../../coordinator/api/callers.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { freePort } from '../../support/bus/nats-server-process.ts';
import { buildState } from '../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../support/clusters/disk-spec.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar, spawnMortar } from './run-mortar.ts';

const replicated = (disk: DiskSpec): State =>
  buildState({
    servers: { gluster1: { b1: disk }, gluster2: { b1: {} }, gluster3: { b1: {} } },
    volumes: { vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1`) } },
  });
const clusters = {
  ok: await serveOnPort(replicated({})),
  warning: await serveOnPort(buildState({ servers: {}, volumes: {} })),
  critical: await serveOnPort(replicated({ freePercent: 0 })),
};
afterAll(() => Promise.all(Object.values(clusters).map(({ served }) => served.api.close())));
const check = ['health', '--nagios'];

test.each([
  ['ok', 0, [200, 200, 200]],
  ['warning', 1, [200, 200, 503]],
  ['critical', 2, [200, 503, 503]],
] as const)('the health %s has the exit code %i and the statuses %j', async (health, exitCode, statuses) => {
  const { url, served } = clusters[health];
  const { code, stdout, stderr } = await runMortar(check, { url, width: 40 });
  expect([code, stderr], stdout).toEqual([exitCode, '']);
  expect(stdout).toMatch(
    new RegExp(`^MORTAR ${health.toUpperCase()} - [^|\n]+ \\|( \\w+=(U|\\d+B?)(;\\d*){0,4})+\n[^|]*$`),
  );
  expect((await runMortar(['health'], { url })).code).toBe(health === 'ok' ? 0 : 2);

  // Twice, because responses are cached.
  for (const [index, query] of ['?other=1', '?failOn=critical', '?failOn=warning'].entries())
    for (const _ of [1, 2]) {
      const response = await served.api.inject(`/v1/health${query}`);
      expect([response.statusCode, response.json().status]).toEqual([statuses[index], health]);
    }
});

test('an unknown severity in failOn is refused', async () => {
  expect((await clusters.ok.served.api.inject('/v1/health?failOn=bad')).statusCode).toBe(400);
});

test('the performance data has servers, bricks and the space of each volume', async () => {
  const { url, served } = clusters.ok;
  const { usedBytes, sizeBytes } = (await served.api.inject('/v1/volumes/vol1')).json().space;
  const { stdout } = await runMortar(check, { url });
  expect(stdout).toContain('servers_online=3;;;0;3 bricks_up=3;;;0;3');
  expect(stdout).toContain(`vol1_used=${usedBytes}B;;;0;${sizeBytes}\n`);
});

test.each([
  ['--a|b', "unknown option '--a/b'"],
  ['films', 'too many arguments'],
  ['--json', 'cannot be used with'],
  ['--watch', 'cannot be used with'],
  ['-t 0', '--timeout must be from 1s'],
  ['--url ftp://x', 'invalid coordinator URL'],
])('the usage error %s is UNKNOWN, on one line of standard output', async (words, said) => {
  const ended = await runMortar([...check, ...words.split(' ')], clusters.ok);
  expect(ended).toEqual({ code: 3, stdout: expect.stringMatching(/^MORTAR UNKNOWN - .*\n$/), stderr: '' });
  expect(ended.stdout).toContain(said);
});

test('help is not taken for a healthy cluster', async () => {
  expect(await runMortar([...check, '--help'])).toMatchObject({
    code: 3,
    stdout: expect.stringMatching(/^Usage/),
  });
});

test('a refused token is UNKNOWN', async () => {
  const { apiOptions, store, clock } = clusters.ok.served;
  const api = buildApi({ ...apiOptions, recognise: recogniseByToken(store.tokens, clock.now, null) });
  onTestFinished(() => api.close());
  const url = await api.listen({ host: '127.0.0.1', port: 0 });
  const { code, stdout } = await runMortar(check, { url, token: 'old' });
  expect([code, stdout]).toEqual([3, expect.stringMatching(/^MORTAR UNKNOWN - unknown token/)]);
});

test('a dead coordinator is CRITICAL, or UNKNOWN on request', async () => {
  const url = `http://127.0.0.1:${await freePort()}`;
  const { code, stdout } = await runMortar(check, { url });
  expect([code, stdout]).toEqual([2, expect.stringMatching(/^MORTAR CRITICAL - cannot connect/)]);
  expect((await runMortar([...check, '--unreachable', 'unknown'], { url })).code).toBe(3);
});

test('a hanging coordinator ends the process at its timeout', async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void silent.close());
  await once(silent, 'listening');
  const url = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const { code, stdout } = await spawnMortar([...check, '-t', '1'], { url });
  expect([code, stdout]).toEqual([2, expect.stringMatching(/^MORTAR CRITICAL - no response .* within 1s/)]);
});
