// Tests Mortar's reasons for refusing a change with clusters in which they are true, and others in which they are not.
import { expect, test } from 'vitest';
import { createRandom } from '../../simulation/random.ts';
import {
  type Cluster,
  foundCluster,
  type Volume,
  volumeNamed,
  withSet,
} from '../machinery/histories/cluster-model.ts';
import { findUntrue } from '../machinery/histories/judge-refusal.ts';
import { plainSite } from './plain-site.ts';

const random = createRandom(1);
const empty: Volume = { name: 'films', shape: 'replica 3', stem: 'x', sets: [], options: {}, leaving: null };

function clusterWith(change: Partial<Volume>, sets = 1): Cluster {
  let cluster: Cluster = {
    ...foundCluster(plainSite, 1, random),
    spelling: 'name',
    volumes: [{ ...empty, ...change }],
  };
  for (let set = 0; set < sets; set += 1) cluster = withSet(cluster, volumeNamed(cluster, 'films'), random);
  return cluster;
}

test.each<{ reason: string; isTrueIn: Cluster; isFalseIn: Cluster }>([
  {
    reason: 'the removal of gluster1:/a was started but neither committed nor stopped',
    isTrueIn: clusterWith({ leaving: 0 }, 2),
    isFalseIn: clusterWith({}, 2),
  },
  { reason: 'films has only this subvolume', isTrueIn: clusterWith({}), isFalseIn: clusterWith({}, 2) },
  {
    reason: 'films is sharded, and stopping a removal can corrupt its files',
    isTrueIn: clusterWith({ options: { 'features.shard': 'on' } }),
    isFalseIn: clusterWith({}),
  },
  {
    reason: 'gluster1:/a is up, and films has too few copies to replace a brick that is up',
    isTrueIn: clusterWith({ shape: 'replica 2' }),
    isFalseIn: clusterWith({}),
  },
  {
    reason: 'the other bricks of its subvolume that are up (none) do not have all files of gluster1:/a',
    isTrueIn: { ...clusterWith({ shape: 'replica 2' }), wound: { server: 3, disk: null } },
    isFalseIn: { ...clusterWith({}), wound: { server: 3, disk: null } },
  },
  {
    reason: 'its quota of 300 MiB has only 177 MiB left: more bricks do not help, a higher quota does',
    isTrueIn: clusterWith({ quotaDirectory: '/' }),
    isFalseIn: clusterWith({ quotaDirectory: '/kept' }),
  },
  {
    reason: 'auth.allow of films does not list all servers, so it would differ between them',
    isTrueIn: clusterWith({ options: { 'auth.allow': '10.77.1.1,10.77.1.2,10.77.1.3' } }),
    isFalseIn: clusterWith({}),
  },
  {
    reason: 'gluster3 is not in the pool',
    isTrueIn: { ...clusterWith({}), wound: { server: 3, disk: null } },
    isFalseIn: clusterWith({}),
  },
])('"$reason" is believed only where it is so', ({ reason, isTrueIn, isFalseIn }) => {
  expect(findUntrue([reason], volumeNamed(isTrueIn, 'films'), isTrueIn, false)).toEqual([]);
  expect(findUntrue([reason], volumeNamed(isFalseIn, 'films'), isFalseIn, false)).toEqual([reason]);
});

test('pending heals are believed only while Gluster lists them', () => {
  const reason = 'gluster1:/a and gluster2:/a have pending heals';
  const cluster = clusterWith({});
  expect(findUntrue([reason], volumeNamed(cluster, 'films'), cluster, true)).toEqual([]);
  expect(findUntrue([reason], volumeNamed(cluster, 'films'), cluster, false)).toEqual([reason]);
});

test('a refusal without a reason is no true one', () => {
  const cluster = clusterWith({});
  expect(findUntrue([], volumeNamed(cluster, 'films'), cluster, false)).toEqual(['(no reason)']);
});
