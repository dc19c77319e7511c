// Where a replica 2 volume gets its third bricks, and when it must not.
import { expect, test } from 'vitest';
import type { State } from '../../../../../coordinator/core/cluster/state.ts';
import type { ServerName } from '../../../../../shared/model/names.ts';
import type { RepairChoices } from '../../../../../shared/model/plan/repair.ts';
import { newBricksOf } from '../../../../../shared/model/plan/step.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  type StateSpec,
  type VolumeSpec,
} from '../../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../../support/clusters/declare.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import { bricksOn, data, quiet, replica } from '../../../../support/plans/replacement-cases.ts';
import { activate, createPool, runToEnd, stateOf } from '../../../../support/plans/simulated-pool.ts';

const pair = replica(alikeServers(3, data), 2);
const pairWith = (change: Partial<VolumeSpec>, servers = pair.servers): ClusterSpec => ({
  servers,
  volumes: { vol1: { ...pair.volumes.vol1, ...change } },
});
const twoSets = { bricks: ['gluster1:b1/a', 'gluster2:b1/a', 'gluster1:b2/b', 'gluster2:b2/b'] };
const chain = pairWith({ bricks: ['gluster1:b1/a', 'gluster2:b1/a', 'gluster2:b2/b', 'gluster3:b1/b'] });
const beside = (sizeGiB: number) => ({
  ...alikeServers(2, { b1: { sizeGiB: 100, freePercent: 70 } }),
  gluster3: { b1: { sizeGiB } },
});
const four = replica(alikeServers(4, data), 2);

const preview = (cluster: ClusterSpec, choices: RepairChoices = {}, spec: StateSpec = {}) =>
  previewRepair(buildState(cluster, { ...quiet, ...spec }), 'two-copies', 'vol1', choices);

function declaredAs(type: string): StateSpec {
  const cluster = { ...declare({}), volumes: [{ name: 'vol1', type, options: {} }] };
  return { rest: { declaration: { cluster, generation: 1 } as unknown as State['declaration'] } };
}

function start(cluster: ClusterSpec, choices: RepairChoices = {}) {
  const pool = createPool(cluster);
  const record = approveRepair(stateOf(pool, quiet), preview(cluster, choices));
  pool.memory = { ...pool.memory, plans: new Map([[record.plan.id, record]]) };
  return pool;
}

test.each<[string, ClusterSpec, RepairChoices, string[]]>([
  ['two disks of the third server', pairWith(twoSets), {}, ['gluster3', 'gluster3']],
  ['the server that each subvolume lacks', chain, { add: 'copy' }, ['gluster3', 'gluster1']],
  ['a small disk, as an arbiter', pairWith({}, beside(5)), {}, ['gluster3']],
  ['a blank disk', pairWith({}, { ...pair.servers, gluster3: { b1: { isBlank: true } } }), {}, ['gluster3']],
  [
    'the third zone',
    { ...four, zones: { gluster1: 'a', gluster2: 'b', gluster3: 'a', gluster4: 'c' } },
    {},
    ['gluster4'],
  ],
  ['the named server', four, { onto: { server: 'gluster4' as ServerName } }, ['gluster4']],
])('adds and heals bricks on %s', (_, cluster, choices, hosts) => {
  const pool = start(cluster, choices);
  const { status, plan } = runToEnd(pool, quiet);
  expect(status).toBe('done');
  expect(plan.steps.flatMap(newBricksOf).map(({ host }) => host)).toEqual(hosts);
  expect(pool.orders.flatMap(({ step }) => (step.kind === 'heal' ? step.server : []))).toEqual(hosts);
  expect(pool.cluster.volumes.vol1?.kind).toBe(choices.add === 'copy' ? 'replicate' : 'arbiter');
});

test('shows that a smaller copy makes the volume smaller', () => {
  const after = (add: 'arbiter' | 'copy') => preview(pairWith({}, beside(60)), { add }).plan?.after;
  expect(after('copy')).toMatchObject({ bricks: 3, sizeBytes: 60 * GiB });
  expect(after('arbiter')).toMatchObject({ bricks: 3, sizeBytes: 100 * GiB });
});

test.each([
  ['replica 3', false],
  ['replica 2 arbiter 1', true],
])('follows a declaration as %s', (type, isArbiter) => {
  const { plan, decision } = preview(pair, {}, declaredAs(type));
  expect([decision.kind, plan?.steps[1]]).toMatchObject(['proposed', { isArbiter }]);
});

const healing = bricksOn('gluster1', { pendingHeals: 9, lingeringHeals: 9 });

test.each<[string, ClusterSpec, RepairChoices?, StateSpec?]>([
  ['subvolume 1 of vol1', replica(alikeServers(2, data), 2)],
  ['subvolume 2 of vol1', pairWith(twoSets, { ...pair.servers, gluster3: { b1: {} } }), { add: 'copy' }],
  ['subvolume 1 of vol1', pairWith({}, beside(5)), { add: 'copy' }],
  ['gluster9', pair, { onto: { server: 'gluster9' as ServerName } }],
  ['pending heals', pair, {}, healing],
  ['is down', pair, {}, bricksOn('gluster1', { isUp: false })],
  ['are corrupt', pair, {}, bricksOn('gluster1', { hasCorruptFiles: true })],
  ['a rebalance of vol1 is running', pairWith({ ...twoSets, rebalance: { status: 'started' } })],
  ['self-heal', pairWith({ options: { 'cluster.self-heal-daemon': 'off' } })],
  ['does not list all servers', pairWith({ options: { 'auth.allow': 'gluster1,gluster2' } })],
])('is refused with "%s"', (words, cluster, choices, spec) => {
  const { decision } = preview(cluster, choices, spec);
  expect([decision.kind, decision.reasons.join()]).toEqual(['blocked', expect.stringContaining(words)]);
});

test.each<[string, StateSpec, ClusterSpec]>([
  ['heals are pending', healing, pair],
  [
    'a brick has moved to the chosen server',
    {},
    pairWith({ bricks: ['gluster1:b1/vol1-1', 'gluster3:b1/moved'] }),
  ],
])('adds nothing if, after its first step, %s', (_, spec, { volumes }) => {
  const pool = start(pair);
  activate(pool, quiet);
  pool.cluster.volumes = structuredClone(volumes);
  pool.now += 1000;
  activate(pool, { ...quiet, ...spec });
  expect(pool.orders.map(({ step }) => step.kind)).toEqual(['make-brick-directory']);
});

test('checks the directories again if the forced command for several subvolumes had to wait', () => {
  const pool = start(chain);
  activate(pool, quiet);
  for (const ms of [1000, 1000, 61_000]) {
    pool.now += ms;
    activate(pool, { ...quiet, ...healing });
  }
  expect(runToEnd(pool, quiet).status).toBe('done');
  expect(pool.orders.filter(({ step }) => step.kind === 'make-brick-directory')).toHaveLength(4);
});
