// What a person sees of an outage: its cause first and once, with what follows from it, whatever the size of the cluster.
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { viewConclusions } from '../../../coordinator/api/views/mesh-view.ts';
import { textOf } from '../../../coordinator/columns/field.ts';
import { zoneFields } from '../../../coordinator/columns/servers.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { alikeServers, buildState, onServer, seenValue } from '../../support/clusters/cluster-builder.ts';
import { meshViews, unreachable } from '../../support/reports/mesh-views.ts';
import { failed } from '../../support/reports/section-changes.ts';
import { type ServedState, serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const dead = 'gluster9';
const servers = alikeServers(14, { b1: { freePercent: 50 } });
const views = meshViews(Object.keys(servers), (_, to) => (to === dead ? unreachable() : {}));
views.delete(dead as ServerName);
const missed = onServer('gluster1', ({ gluster }) => {
  const value = seenValue(gluster);
  const peers = value.peers.map((peer) =>
    peer.hostNames[0] === dead ? { ...peer, isConnected: false } : peer,
  );
  return { gluster: { kind: 'seen', seenAt: 1, value: { ...value, peers } } };
});
const films = {
  kind: 'replicate' as const,
  members: 3,
  bricks: ['gluster1:b1/f', 'gluster2:b1/f', `${dead}:b1/f`],
};
/** More volumes than fit the screen; the last one by name has lost its files. */
const others = Object.fromEntries(
  Array.from({ length: 13 }, (_, at) => [
    `v${at + 10}`,
    { kind: 'distribute' as const, bricks: [`gluster${at === 12 ? 9 : 1}:b1/v${at + 10}`] },
  ]),
);
const state = buildState(
  { servers, volumes: { films, ...others } },
  { silentMs: { [dead]: 20_000 }, change: missed, rest: { views } },
);

let served: ServedState;
let url: string;
beforeAll(async () => {
  ({ served, url } = await serveOnPort(state));
});
afterAll(() => served.api.close());

const mortar = async (...args: string[]) => (await runMortar(args, { url })).stdout;

test('health names the cause, and lists below it what follows', async () => {
  const health = await mortar('health');
  expect(health).toMatch(/^CRITICAL {2}gluster9 is down or disconnected: [^(]*\n/);
  expect(health.match(/gluster9 is down or disconnected/g)).toHaveLength(1);
  expect(health.match(/^(critical|info) .*$/gm)).toEqual(['critical server-dead gluster9']);
  expect(health).toContain(
    '  Consequences:\n    - critical: the brick gluster9:/bricks/b1/f of films is down: gluster9 is offline\n',
  );
});

test('the list of findings has each with its cause', async () => {
  expect(await mortar('findings', 'brick-down')).toContain('  Caused by: server-dead gluster9\n');
  expect(await mortar('findings')).toMatch(/^critical +brick-down .* \(caused by server-dead gluster9\)$/m);
});

test('status has the server that is dead before those that miss it', async () => {
  const rows = (await mortar('status')).match(/^gluster\d+ .*$/gm);
  expect(rows?.map((row) => row.split(' ')[0])).toEqual([dead, 'gluster1']);
});

test('status has the volume that is offline before those that lack a copy', async () => {
  const rows = (await mortar('status')).match(/^(films|v\d\d) .*$/gm);
  expect(rows?.map((row) => row.split(' ')[0]).slice(0, 2)).toEqual(['v22', 'films']);
});

test('a narrow list keeps the state of a degraded volume', async () => {
  const { stdout } = await runMortar(['volumes'], { url, width: 80 });
  expect(stdout).toMatch(/^films .* degraded/m);
});

test('the bricks of an offline server are unknown in its zone, not down', async () => {
  const [zone] = (await served.api.inject('/v1/zones')).json().items;
  const column = zoneFields.at(-1)!;
  expect(textOf(column, zone)).toBe('14/16, 2 unknown');
  expect(textOf(column, { ...zone, bricks: { total: 6, up: 0, down: 0 } })).toBe('unknown');
});

test('the mesh says that the outage of a server in maintenance is expected', () => {
  const { cluster, findings } = served.apiOptions.coordination.current();
  const expected = { server: dead as ServerName, until: 0 };
  const sentenceWith = (more: object) =>
    viewConclusions({ cluster, findings: findings.map((each) => ({ ...each, ...more })) }, undefined)
      .conclusions[0]?.sentence;
  expect(sentenceWith({ expected })).toBe(
    `${sentenceWith({})}; this is expected during the maintenance of gluster9`,
  );
});

test('a volume that lacks a copy is degraded', async () => {
  expect(await mortar('volumes')).toMatch(/^films +replicate .* 2\/3 (?!.*degraded.*degraded).* degraded/m);
  expect(await mortar('volumes', 'films')).toContain('\nstate: degraded (subvolume 1 has 2 of 3 copies)\n');
});

test('status names the freeze of a healthy cluster', async () => {
  const intent = { ...defaultClusterIntent, isFrozen: true, freezeReason: 'new disks' };
  const { served: healthy, url: address } = await serveOnPort(
    buildState({ servers: alikeServers(3, { b1: {} }), volumes: {} }, { rest: { intent } }),
  );
  onTestFinished(() => healthy.api.close());
  const { stdout } = await runMortar(['status'], { url: address });
  expect(stdout).toMatch(/^OK {2}Healthy: .*\n {2}- info: .*new disks/);
});

test('the API can list the causes alone, so that consequences do not fill a page', async () => {
  const { items } = (await served.api.inject('/v1/findings?causes=true&severity=critical')).json();
  expect(items).toMatchObject([{ code: 'server-dead', subject: dead }]);
});

test.each([
  [
    'that cannot be read are unknown',
    { films },
    { gluster: failed },
    /^The volumes are unknown: no glusterd reports/m,
  ],
  ['that do not exist are none', {}, {}, /^No (volumes|bricks)\./m],
])('volumes %s', async (_, volumes, sections, text) => {
  const other = await serveOnPort(
    buildState(
      { servers, volumes },
      { change: (report) => ({ ...report, sections: { ...report.sections, ...sections } }) },
    ),
  );
  onTestFinished(() => other.served.api.close());
  for (const command of ['status', 'volumes', 'top', 'bricks'])
    expect((await runMortar([command], { url: other.url })).stdout, command).toMatch(text);
});
