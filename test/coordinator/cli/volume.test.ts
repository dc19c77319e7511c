// The commands and routes that change volumes, up to their first order. test/simulation/volume-life.test.ts carries the plans out.
import { expect, onTestFinished, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { startPlan } from '../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../coordinator/core/goals/goal-rules.ts';
import { diskSupplyFindings } from '../../../coordinator/core/health/findings/disk-supply-findings.ts';
import type { Preview } from '../../../coordinator/core/plans/goal-rule.ts';
import { proposePlan } from '../../../coordinator/core/plans/propose-plan.ts';
import { reconcile } from '../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { AccessRole } from '../../../shared/model/access-roles.ts';
import type { DeclaredMount } from '../../../shared/model/declared/declared-mounts.ts';
import type { AbsolutePath, VolumeName } from '../../../shared/model/names.ts';
import type { PlanRequest } from '../../../shared/model/plan/goal.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { volumeIdOf } from '../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  type StateSpec,
} from '../../support/clusters/cluster-builder.ts';
import { declare } from '../../support/clusters/declare.ts';
import { providedDisk } from '../../support/clusters/disk-supply.ts';
import { photos } from '../../support/clusters/shared-volume.ts';
import { onVolumes, snapshotFrom } from '../../support/clusters/volume-snapshots.ts';
import { withDeleted } from '../../support/plans/deleted-volume.ts';
import { withWorkers } from '../../support/reports/geo-replicated.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { connectedTo, taskOn } from '../../support/reports/section-changes.ts';
import { serveGuarded } from '../api/holders.ts';
import { serveOnPort } from '../api/served-state.ts';
import { runMortar } from './run-mortar.ts';

const volume = 'films' as VolumeName;
const withoutSnapshots = onVolumes(() => ({ snapshots: [] }));

function stateOf(change = (report: Report) => report, spec: StateSpec = {}): State {
  const films = {
    kind: 'replicate' as const,
    members: 3,
    bricks: [1, 2, 3].map((n) => `gluster${n}:b1/films`),
  };
  const state = buildState(
    { servers: alikeServers(3, { b1: {}, b2: {} }), volumes: { films } },
    { change: (report) => change(connectedTo([], [], [])(withoutSnapshots(report))), ...spec },
  );
  return withDeleted(state, 'old');
}

const mounts = [{ volume, on: ['web1'], at: '/mnt/films', options: [] as string[] }] as DeclaredMount[];
const declared = { ...declare({ gluster1: '10.0.0.1', 'client:web1': '10.0.5.9' }), mounts };
const states = {
  unused: stateOf(),
  connected: stateOf(connectedTo(['10.0.5.7'])),
  'mounted on a server': stateOf(
    onServer('gluster2', () => ({ mounts: { kind: 'seen', seenAt: morning, value: [sampleMount()] } })),
  ),
  'declared as mounted': { ...stateOf(), declaration: { cluster: declared, changedAt: morning } },
  tuned: stateOf(
    onVolumes(() => ({
      options: { 'features.cache-invalidation': 'on', 'performance.nl-cache': 'on', 'features.shard': 'on' },
    })),
  ),
  shared: { ...stateOf(), shares: [photos] },
  snapshotted: stateOf(onVolumes(() => ({ snapshots: [snapshotFrom(1)] }))),
  replicated: stateOf(withWorkers(() => ({}))),
  rebalancing: stateOf(taskOn('gluster1', { status: 'started' })),
  'without client lists': stateOf(undefined, { change: withoutSnapshots }),
  degraded: stateOf(undefined, { silentMs: { gluster2: 600_000 } }),
  'deleted twice': withDeleted(stateOf(), 'old', volumeIdOf('older')),
} satisfies Record<string, State>;
type StateName = keyof typeof states;

test.each<[line: string, state: StateName, code: number, words: RegExp]>([
  [
    'films',
    'connected',
    0,
    /gluster1:\/films \/mnt\/films .*\nAccess:\n {2}all hosts may mount films\nClients:\n {2}10\.0\.5\.7\nOptions:/,
  ],
  ['films', 'mounted on a server', 0, /Clients:\n {2}gluster2 {2}\/mnt\/films\n/],
  ['create home --size 10GiB --dry-run', 'unused', 0, /create the volume home \(replica 3\)/],
  ['create home --type distribute', 'unused', 1, /home has no copies.*not confirmed/s],
  ['create home --option features.worm=on', 'unused', 1, /no longer change or delete.*not confirmed/s],
  ['set films cluster.quorum-type=none', 'unused', 1, /causes split-brain.*not confirmed/s],
  ['set films features.read-only=Enable', 'unused', 1, /every write of every client fails.*not confirmed/s],
  ['set films features.read-only=off --dry-run', 'unused', 0, /^(?!.*every write)/s],
  ['stop films', 'unused', 1, /no client can mount, read or write it.*not confirmed/s],
  ['create home --size 10TiB', 'unused', 2, /no room for home/],
  [
    'create home --option auth.allow=web --dry-run',
    'unused',
    0,
    /to 127.0.0.1,gluster1,gluster2,gluster3,web/,
  ],
  ['create films', 'unused', 2, /^blocked: there is a volume films already/],
  ['create a/b', 'unused', 1, /name/],
  ['create home --type mirror', 'unused', 1, /replica/],
  ['create home --subvolumes two', 'unused', 1, /expected a number/],
  ['set films performance.cache-size 1GB --dry-run', 'unused', 0, /cache-size of films to 1GB/],
  ['set films performance.cache-size', 'unused', 1, /expected OPTION=VALUE/],
  ['set films performance.cache-sise=1GB', 'unused', 1, /did you mean performance.cache-size/],
  ['set films cluster.brick-multiplex=on', 'unused', 1, /for all volumes together/],
  ['set films features.shard=on', 'unused', 2, /not changed once there may be files/],
  ['set films storage.linux-aio=on', 'unused', 2, /only before the first start/],
  ['set films cluster.force-migration=on --dry-run', 'unused', 0, /damage moving files/],
  ['set films cluster.force-migration=on', 'rebalancing', 2, /a rebalance of films is running/],
  ['set films auth.allow=10.0.6.*', 'connected', 1, /10\.0\.5\.7 is connected.*not confirmed/s],
  ['set films auth.allow=10.0.6.*', 'declared as mounted', 2, /would shut out web1/],
  [
    'reset films features.cache-invalidation performance.nl-cache --dry-run',
    'tuned',
    0,
    /reset performance.nl-cache.*reset features.cache-inv/s,
  ],
  ['reset films features.cache-invalidation', 'tuned', 2, /does not find files/],
  ['reset films features.shard', 'tuned', 2, /once there may be files/],
  ['reset films performance.cache-size', 'tuned', 2, /performance.cache-size of films is not set/],
  ['reset films performance.nl-cach', 'tuned', 2, /did you mean performance.nl-cache/],
  ['reset films auth.allow', 'tuned', 2, /volume allow films --all/],
  ['reset films user.mortar-hosts', 'tuned', 2, /Mortar keeps/],
  ['reset films user.colour', 'tuned', 2, /Gluster cannot reset user.colour/],
  ['stop films', 'connected', 1, /in use by 10\.0\.5\.7.*not confirmed/s],
  ['stop films', 'replicated', 2, /geo-replication must stop first/],
  ['delete films --dry-run', 'unused', 0, /100 GiB → 0 B, 3 → 0 bricks/],
  ['delete films', 'unused', 1, /not confirmed/],
  ['delete films --confirm film', 'unused', 1, /not confirmed/],
  ['delete films', 'connected', 2, /in use by 10\.0\.5\.7/],
  ['delete films', 'mounted on a server', 2, /in use by gluster2/],
  ['delete films', 'declared as mounted', 2, /remove web1:\/mnt\/films/],
  ['delete films', 'shared', 2, /in use by shares: delete photos/],
  ['delete films', 'snapshotted', 2, /has snapshots/],
  ['delete films', 'replicated', 2, /is geo-replicated/],
  ['delete films', 'without client lists', 2, /no brick of films reports all its clients/],
  ['delete films', 'degraded', 2, /gluster2/],
  ['deleted', 'unused', 0, /^old .* gluster1:\/bricks\/b1\/old/m],
  ['purge old', 'unused', 1, /lost for good.*not confirmed/s],
  ['purge old --dry-run', 'degraded', 0, /gluster2 is offline, and keeps/],
  ['purge old --confirm old', 'deleted twice', 2, /choose one with --id/],
  ['purge films --confirm films', 'unused', 1, /is not deleted/],
])('mortar volume %s, %s, exits with %i', async (line, state, expected, words) => {
  const { served, url } = await serveOnPort(states[state]);
  onTestFinished(() => served.api.close());
  const { code, stdout, stderr } = await runMortar(['volume', ...line.split(' ')], { url, answer: 'no' });
  expect(stdout + stderr).toMatch(words);
  expect(code).toBe(expected);
});

test.each([
  ['delete-volume', '/v1/volumes/films/plans', 'films'],
  ['purge-volume', '/v1/deleted-volumes/old/plans', 'old'],
])('%s needs an admin on each route, and the name', async (goal, path, confirm) => {
  const { served, tokens } = await serveGuarded(states.unused);
  const post = (role: AccessRole, url: string, payload: object) =>
    served.api.inject({ method: 'POST', url, payload, headers: { authorization: `Bearer ${tokens[role]}` } });
  const body = { goal, propose: true };
  expect((await post('operator', path, { ...body, confirm })).statusCode).toBe(403);
  expect((await post('admin', path, body)).statusCode).toBe(400);
  expect((await post('admin', path, { ...body, confirm: 'yes' })).statusCode).toBe(400);
  const { id, hash } = (await post('admin', path, { ...body, confirm })).json().proposed;
  for (const [role, verb, status] of [
    ['operator', 'approve', 403],
    ['admin', 'approve', 200],
    ['operator', 'pause', 200],
    ['operator', 'resume', 403],
    ['admin', 'resume', 200],
  ] as const)
    expect((await post(role, `/v1/plans/${id}/${verb}`, verb === 'approve' ? { hash } : {})).statusCode).toBe(
      status,
    );
});

test('mortar volumes stop stop finds the volume with the name of the verb', async () => {
  const volumes = { stop: { kind: 'distribute' as const, members: 1, bricks: ['gluster1:b1/data'] } };
  const { served, url } = await serveOnPort(buildState({ servers: alikeServers(1, { b1: {} }), volumes }));
  onTestFinished(() => served.api.close());
  expect((await runMortar(['volumes', 'stop', 'stop', '--dry-run'], { url })).stdout).toMatch(/stop stop/);
});

test('the disk of a deleted volume is not reported as unused', () => {
  const disk = providedDisk('gluster1', 1, { mountPoint: '/bricks/b1' as AbsolutePath, changedAt: 0 });
  const empty = buildState(
    { servers: alikeServers(2, { b1: {} }), volumes: {} },
    { rest: { providedDisks: new Map([disk]) } },
  );
  const codesOf = (state: State) =>
    diskSupplyFindings(state, viewCluster(state, morning)).map(({ code }) => code);
  expect([codesOf(empty), codesOf(withDeleted(empty, 'old'))]).toEqual([['disk-unused'], []]);
});

const deletion = { kind: 'delete-volume', volume } as const;
const restriction = { kind: 'change-options', volume, options: { 'auth.allow': '10.0.6.*' } } as const;

test.each<[string, StateName, StateName, string, PlanRequest]>([
  ['a deletion', 'unused', 'unused', 'ordered', deletion],
  ['a deletion', 'unused', 'connected', 'failed', deletion],
  ['a deletion', 'unused', 'shared', 'failed', deletion],
  ['a deletion', 'unused', 'without client lists', 'waiting', deletion],
  ['an access list', 'connected', 'connected', 'ordered', restriction],
  ['an access list', 'unused', 'connected', 'failed', restriction],
])('%s for a volume that was %s and is %s is %s', (_, before, now, status, request) => {
  const plan = (previewRequest(states[before], request, morning) as Preview).plan!;
  const begun = startPlan(proposePlan(plan), 'ann', morning);
  // The record of own hosts comes before the list, and cuts off no client.
  const at = plan.steps.findIndex((step) => !('option' in step && step.option === 'user.mortar-hosts'));
  const steps = begun.steps.map((step, index) => (index < at ? { ...step, status: 'done' as const } : step));
  const plans = new Map([[plan.id, { ...begun, steps }]]);
  const record = reconcile({ ...states[now], plans }, morning).plans.find((each) => each.plan.id === plan.id);
  expect(record?.steps[at]?.status).toBe(status);
});
