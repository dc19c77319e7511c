// What Mortar brings for Prometheus and Grafana, with Debian's own Prometheus: it asks a coordinator as the example says, knows every
// rule, and has an answer for every panel.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { buildApi } from '../../coordinator/api/build-api.ts';
import { exposeRole } from '../../coordinator/api/views/group-metrics.ts';
import { createMeters } from '../../coordinator/link/meters.ts';
import { unpackDebianPackage } from '../../packaging/debian-package.ts';
import type { ServerName } from '../../shared/model/names.ts';
import { everyServer, subjects } from '../../shared/protocol/subjects.ts';
import { ReleaseStack } from '../../shared/runtime/release-stack.ts';
import { shownState } from '../browser/shown-cluster.ts';
import { serveGuarded } from '../coordinator/api/holders.ts';
import { createMemoryBus } from '../support/bus/memory-bus.ts';
import { freePort } from '../support/bus/nats-server-process.ts';

const shipped = join(import.meta.dirname, '../../packaging/prometheus');
const cache = join(import.meta.dirname, '../../.cache/debian');
const read = (name: string) => readFile(join(shipped, name), 'utf8');

const stack = new ReleaseStack();
let directory: string;
let url: string;
let metrics: string;
let seenAt: number;
let programs: { prometheus: string; promtool: string };

/** Returns the directory with the programs of a Debian package. */
async function unpack(packageName: string): Promise<string> {
  const target = join(cache, packageName);
  if (!existsSync(target)) await unpackDebianPackage({ packageName, withLibraries: false }, target);
  return join(target, 'usr/bin');
}

beforeAll(async () => {
  const unpacked = await unpack('prometheus');
  // Debian 13 has promtool in a package of its own.
  const tools = existsSync(join(unpacked, 'promtool')) ? unpacked : await unpack('promtool');
  programs = { prometheus: join(unpacked, 'prometheus'), promtool: join(tools, 'promtool') };
  directory = await mkdtemp(join(tmpdir(), 'mortar-prometheus-'));
  stack.defer('the directory', () => rm(directory, { recursive: true }));
  await cp(shipped, directory, { recursive: true });

  const state = shownState();
  const members = [{ name: 'a', isOnline: true, lag: 0, version: null, problem: null }];
  const group = { self: 'a', leader: 'a', hasMajority: true, members };
  const { served, tokens } = await serveGuarded({ ...state, own: { ...state.own, group } });
  const meters = busyMeters();
  const exposeProcess = async () => exposeRole(group) + (await meters.expose());
  const api = buildApi({ ...served.apiOptions, exposeProcess });
  stack.defer('the API', () => api.close());
  const coordinatorUrl = await api.listen({ host: '127.0.0.1', port: 0 });
  const headers = { authorization: `Bearer ${tokens.viewer}` };
  metrics = (await api.inject({ url: '/metrics', headers })).body;
  await writeFile(join(directory, 'mortar.token'), tokens.viewer);
  const example = await read('prometheus.yml');
  const config = example
    .replace('127.0.0.1:7480', new URL(coordinatorUrl).host)
    .replace('scrape_interval: 15s', 'scrape_interval: 1s');
  await writeFile(join(directory, 'prometheus.yml'), config);

  const address = `127.0.0.1:${await freePort()}`;
  url = `http://${address}`;
  const options = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', '--log.level=error'];
  const program = programs.prometheus;
  const prometheus = spawn(program, [...options, `--web.listen-address=${address}`], {
    cwd: directory,
    stdio: 'inherit',
  });
  stack.defer('Prometheus', async () => {
    prometheus.kill();
    if (prometheus.exitCode === null) await once(prometheus, 'close');
  });
  // A rate needs two samples. The newer one tells the moment to ask about: where a busy machine misses the next, nothing is known then.
  await vi.waitFor(
    async () => {
      const { data } = await ask('/api/v1/query?query=mortar_epoch[5m]');
      const times: number[] = data.result[0].values.map(([at]: [number, string]) => at);
      expect(times.length).toBeGreaterThan(1);
      seenAt = Math.max(...times);
    },
    { timeout: 120_000, interval: 100 },
  );
});

afterAll(() => stack.release());

test('the rules are right, and each alert is shown to fire', async () => {
  await promtool(['check', 'config', 'prometheus.yml']);
  await promtool(['test', 'rules', 'mortar.rules.test.yml']);
  const cases = await read('mortar.rules.test.yml');
  const alerts = [...(await read('mortar.rules.yml')).matchAll(/- alert: (\w+)/g)].map(([, name]) => name);
  expect(alerts.length).toBeGreaterThan(0);
  for (const alert of alerts) {
    expect(cases).toMatch(new RegExp(`alertname: ${alert}\\n +eval_time: \\w+\\n +exp_alerts:\\n`));
  }
});

test('the metrics have names and units as Prometheus wants them', async () => {
  await promtool(['check', 'metrics'], metrics);
});

test('the rules name only metrics that there are', async () => {
  const { data: known } = await ask('/api/v1/label/__name__/values');
  const named = (await read('mortar.rules.yml')).match(/\bmortar_\w+/g) ?? [];
  expect(named.filter((name) => !known.includes(name))).toEqual([]);
});

test('each panel of the dashboard has something to show', async () => {
  const { panels } = JSON.parse(await read('grafana-dashboard.json'));
  const expressions: string[] = panels.flatMap(({ targets = [] }: { targets?: { expr: string }[] }) =>
    targets.map(({ expr }) => expr.replaceAll('$volume', '.*').replaceAll('$__rate_interval', '5m')),
  );
  expect(expressions.length).toBeGreaterThan(0);
  const counts = await Promise.all(expressions.map(countSeries));
  expect(expressions.filter((_, index) => counts[index] === 0)).toEqual([]);
});

/** Meters of a coordinator that has heard a server and given it an order. */
function busyMeters() {
  const bus = createMemoryBus();
  const meters = createMeters(bus.connect(), { total: () => 0 });
  const server = 'gluster1' as ServerName;
  meters.bus.subscribe(everyServer.beat, () => {});
  bus.connect().publish(subjects.beat(server), new Uint8Array());
  meters.bus.publish(subjects.order(server), new Uint8Array());
  meters.activated(20);
  return meters;
}

async function ask(path: string) {
  const response = await fetch(url + path);
  const answer = await response.json();
  expect(answer).toMatchObject({ status: 'success' });
  return answer;
}

/** How many series the expression has. */
async function countSeries(expression: string): Promise<number> {
  const { data } = await ask(`/api/v1/query?time=${seenAt}&query=${encodeURIComponent(expression)}`);
  return data.result.length;
}

/** Resolves when promtool finds nothing wrong; else the error has what it said. */
function promtool(args: string[], input = ''): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = execFile(programs.promtool, args, { cwd: directory }, (error, stdout, stderr) =>
      error === null ? resolve() : reject(new Error(stdout + stderr)),
    );
    child.stdin?.end(input);
  });
}
