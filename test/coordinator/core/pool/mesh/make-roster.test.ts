// Who is on the roster, with what, and when it is another one.
import { expect, test } from 'vitest';
import { makeRoster } from '../../../../../coordinator/core/pool/mesh/make-roster.ts';
import { missedServers } from '../../../../../coordinator/core/pool/mesh/missed-servers.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../../support/clusters/cluster-builder.ts';

const cluster: ClusterSpec = {
  servers: alikeServers(5, { b1: {} }),
  volumes: {
    a: {
      kind: 'replicate',
      members: 2,
      bricks: ['gluster1:b1/a', 'gluster2:b1/a', 'gluster3:b1/a', 'gluster4:b1/a'],
    },
    b: { kind: 'replicate', members: 2, bricks: ['gluster1:b1/b', 'gluster4:b1/b'] },
  },
};
const rosterOf = (spec: StateSpec = {}) => makeRoster(viewCluster(buildState(cluster, spec), morning), 7);

test('it has every server, its brick ports, and who shares files and volumes', () => {
  const { epoch, servers } = rosterOf();
  expect(epoch).toBe(7);
  expect(servers).toEqual([
    { name: 'gluster1', ports: [50_000], sets: [0, 2], volumes: [0, 1] },
    { name: 'gluster2', ports: [50_000], sets: [0], volumes: [0] },
    { name: 'gluster3', ports: [50_000], sets: [1], volumes: [0] },
    { name: 'gluster4', ports: [50_000], sets: [1, 2], volumes: [0, 1] },
    { name: 'gluster5', ports: [], sets: [], volumes: [] },
  ]);
});

test('its generation is of what is in it, and of nothing else', () => {
  expect(rosterOf({ silentMs: { gluster2: 5_000 } }).generation).toBe(rosterOf().generation);
  const week = 7 * 86_400_000;
  const without = rosterOf({ silentMs: { gluster5: week } });
  expect(without.servers).toHaveLength(4);
  expect(without.generation).not.toBe(rosterOf().generation);
});

test('a silent server is missed some times, and not for ever', () => {
  const missedAt: number[] = [];
  for (let second = 0; second < 600; second += 1) {
    const state = buildState(cluster, { silentMs: { gluster3: second * 1_000 } });
    if (missedServers(state, morning, 1_000).length > 0) missedAt.push(second);
  }
  expect(missedAt).toEqual([3, 5, 10, 20, 40]);
});
