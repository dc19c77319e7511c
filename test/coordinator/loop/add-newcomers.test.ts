// Which servers outside the pool are declared without a request.
import { expect, test } from 'vitest';
import { createNewcomerAdder } from '../../../coordinator/loop/add-newcomers.ts';
import type { Current } from '../../../coordinator/loop/current.ts';
import { dayMs } from '../../../shared/lib/time.ts';
import { defaultClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../support/clusters/cluster-builder.ts';
import { serveState } from '../api/served-state.ts';

const pool = ['gluster1', 'gluster2'];
const cluster: ClusterSpec = { servers: alikeServers(3, { b1: {} }), volumes: {}, pools: [pool] };

interface Case {
  readonly change?: Partial<ClusterSpec>;
  readonly spec?: StateSpec;
  readonly joinedAt?: number;
  readonly wasInPool?: true;
}

async function declaredAfterTurns({ change, spec, joinedAt = morning, wasInPool }: Case, turns = 15) {
  const coordinationOf = async (own?: Partial<ClusterSpec>) =>
    (await serveState(buildState({ ...cluster, ...own }, spec))).apiOptions.coordination;
  const { current, declare } = await coordinationOf(change);
  const earlier: Current[] = wasInPool
    ? [(await coordinationOf({ pools: [[...pool, 'gluster3']] })).current()]
    : [];
  const members = [{ server: 'gluster3', joinedAt }] as never;
  const add = createNewcomerAdder({
    look: current,
    known: () => (earlier.pop() ?? current()).cluster,
    store: { loadMembership: () => ({ tokens: [], members }) },
    declare,
  });
  for (let left = turns + earlier.length; left > 0; left -= 1) add();
  return current().state.declaration?.cluster.servers.map(({ name }) => name);
}

test('a new server with a slot is declared with the pool, after 15 turns', async () => {
  expect(await declaredAfterTurns({}, 14)).toBeUndefined();
  expect((await declaredAfterTurns({}))?.sort()).toEqual([...pool, 'gluster3']);
});

test.each<[string, Case]>([
  [
    'it has no slot',
    { change: { servers: { ...cluster.servers, gluster3: alikeServers(3, {}).gluster3! } } },
  ],
  ['it is offline', { spec: { silentMs: { gluster3: 90_000 } } }],
  ['it joined days ago', { joinedAt: morning - 2 * dayMs }],
  ['it was detached by hand', { wasInPool: true }],
  ['there is no pool', { change: { pools: [] } }],
  [
    'there are two pools',
    { change: { servers: alikeServers(5, { b1: {} }), pools: [pool, ['gluster4', 'gluster5']] } },
  ],
  ['the cluster is frozen', { spec: { rest: { intent: { ...defaultClusterIntent, isFrozen: true } } } }],
])('nothing is declared if %s', async (_, each) => {
  expect(await declaredAfterTurns(each)).toBeUndefined();
});
