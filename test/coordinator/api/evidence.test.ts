// "OK" needs evidence, and what is normal or planned raises nothing.

import { expect, test } from 'vitest';
import { viewHealth } from '../../../coordinator/api/views/health-view.ts';
import { soundCondition } from '../../../coordinator/core/cluster/own-condition.ts';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { criticalByVolume } from '../../../coordinator/core/health/critical-volumes.ts';
import { listFindings } from '../../../coordinator/core/health/list-findings.ts';
import { makeFinding } from '../../../coordinator/core/health/make-finding.ts';
import { beginMaintenance } from '../../../coordinator/core/maintenance/follow-maintenance.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import { alikeServers, autoPolicy, buildState, morning } from '../../support/clusters/cluster-builder.ts';
import { onRoots } from '../../support/clusters/root-disks.ts';
import { withClient } from '../../support/reports/client-machine.ts';
import { meshViews } from '../../support/reports/mesh-views.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { seenAt } from '../../support/reports/seen-at.ts';
import { runMortar } from '../cli/run-mortar.ts';
import { serveOnPort, serveState } from './served-state.ts';

const names = ['gluster1', 'gluster2', 'gluster3'];
const copiesOn = (disk: string) => ({
  kind: 'replicate' as const,
  members: 3,
  bricks: names.map((name) => `${name}:${disk}/v`),
});
const cluster = { servers: alikeServers(3, { b1: { freePercent: 50 } }), volumes: { vol1: copiesOn('b1') } };
const absent = 'gluster2' as ServerName;
const healthOf = async (state: State) => (await (await serveState(state)).api.inject('/v1/health')).json();
const problemsOf = (state: State) =>
  reconcile(state, morning)
    .findings.filter(({ severity, expected }) => severity !== 'info' && expected === undefined)
    .map(({ code }) => code);

/** The coordinator knows gluster2 only from its cache, and the others reach it. */
function recalled(rest: Partial<State>): State {
  const state = buildState(cluster, {
    silentMs: { [absent]: 20_000 },
    rest: { views: meshViews(names), ...rest },
  });
  const views = new Map([...state.views].filter(([name]) => name !== absent));
  const known = { ...state.servers.get(absent)!, beat: null, beatAt: null };
  return { ...state, views, servers: new Map(state.servers).set(absent, known) };
}

test.each<[string, (at: number) => Partial<State>]>([
  ['a start', (steadySince) => ({ steadySince })],
  ['a takeover', (since) => ({ own: { ...soundCondition, bus: { isThere: true, since } } })],
])('after %s, health waits for a server, and blames it only after 30 seconds', async (_, since) => {
  expect(await healthOf(recalled(since(morning - 10_000)))).toMatchObject({
    status: 'warning',
    summary: 'The coordinator is still waiting for gluster2 to report.',
    awaitedServers: ['gluster2'],
    findings: [],
  });
  expect(await healthOf(recalled(since(morning - 30_000)))).toMatchObject({ status: 'critical' });
  expect(await healthOf(buildState(cluster, { rest: since(morning - 1_000) }))).toMatchObject({
    status: 'ok',
  });
});

test('after a start without the cache, health waits for the peers of the first server', async () => {
  const state = buildState(cluster, { rest: { steadySince: morning } });
  const servers = new Map([...state.servers].slice(0, 1));
  expect(await healthOf({ ...state, servers, views: new Map() })).toMatchObject({
    status: 'warning',
    awaitedServers: ['gluster2', 'gluster3'],
  });
  const first = { ...state, servers, views: new Map() };
  const beforeActivation = {
    state: first,
    cluster: viewCluster(first, morning),
    findings: [],
    decisions: [],
    now: morning,
  };
  expect(viewHealth(beforeActivation)).toMatchObject({
    status: 'warning',
    awaitedServers: ['gluster2', 'gluster3'],
  });
});

test('the coordinator of a server in maintenance may be offline', () => {
  const members = names.map((name) => ({ name, isOnline: name !== absent, problem: null }));
  const own = {
    ...soundCondition,
    group: { self: 'gluster1', leader: 'gluster1', hasMajority: true, members },
  } as unknown as State['own'];
  const maintenance = beginMaintenance(
    [absent],
    { limitMs: hourMs, reason: null, by: 'ann', total: 1 },
    morning,
  );
  expect(problemsOf(recalled({ own }))).toContain('standby-missing');
  expect(problemsOf(recalled({ own, intent: { ...defaultClusterIntent, maintenance } }))).toEqual([]);
});

test('a volume with a critical finding is not shown as OK', async () => {
  const hasLostFile = buildState(cluster, {
    change({ sections: { bricks, ...sections }, ...report }) {
      const corrupt =
        bricks.kind === 'seen'
          ? { ...bricks, value: bricks.value.map((each) => ({ ...each, hasCorruptFiles: true })) }
          : bricks;
      return { ...report, sections: { ...sections, bricks: corrupt } };
    },
  });
  const { served, url } = await serveOnPort(hasLostFile);
  const [list, detail] = [
    await runMortar(['volumes'], { url }),
    await runMortar(['volumes', 'vol1'], { url }),
  ];
  await served.api.close();
  expect(`${list.stdout}${detail.stdout}`).not.toMatch(/\bOK\b/);
  expect(list.stdout).toContain('no expansion');
  expect(detail.stdout).toContain('critical: GlusterFS has found corrupt files');
});

test('a critical finding about a disk belongs to the volumes that have a brick on it', () => {
  const view = viewCluster(buildState(cluster), morning);
  const volumesOf = (disk: string) => [
    ...criticalByVolume(
      listFindings([makeFinding('disk-read-only', disk, '')], new Map(), [], 0),
      view,
    ).keys(),
  ];
  expect(['gluster1:/bricks/b1', 'gluster1:/bricks/b'].map(volumesOf)).toEqual([['vol1'], []]);
});

test('so does one about a mount', () => {
  const mount = sampleMount({ volume: 'vol1' } as never);
  const state = withClient(buildState(cluster), 'web', { sections: { mounts: seenAt(morning)([mount]) } });
  const findings = listFindings(
    [makeFinding('mount-not-answering', `web:${mount.mountPoint}`, '')],
    new Map(),
    [],
    0,
  );
  expect([...criticalByVolume(findings, viewCluster(state, morning)).keys()]).toEqual(['vol1']);
});

test('the shared storage of GlusterFS raises nothing and is not expanded, even on a well-filled root', () => {
  const servers = alikeServers(3, { root: { freePercent: 18 }, b1: {} });
  const state = buildState(
    { servers, volumes: { gluster_shared_storage: { ...copiesOn('root'), reserve: null } } },
    { change: onRoots({}), rest: { intent: { ...defaultClusterIntent, defaults: autoPolicy } } },
  );
  expect(problemsOf(state)).toEqual([]);
  expect(reconcile(state, morning)).toMatchObject({ plans: [], decisions: [{ kind: 'off' }] });
});

test.each([
  ['other', []],
  ['vol1', ['brick-port-blocked']],
])('a client that mounts %s and cannot reach a brick of vol1 raises %j', (volume, codes) => {
  const closed = { closed: [{ port: 50_000, result: 'timeout' as const }] };
  const views = meshViews([...names, 'web'], (from, to) =>
    to === 'web' ? null : to !== 'gluster1' ? {} : from === 'web' ? closed : { open: [50_000] },
  );
  const sections = { mounts: seenAt(morning)([sampleMount({ volume } as never)]) };
  expect(problemsOf(withClient(buildState(cluster, { rest: { views } }), 'web', { sections }))).toEqual(
    codes,
  );
});
