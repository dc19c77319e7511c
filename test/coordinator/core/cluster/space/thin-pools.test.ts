// The space of bricks, volumes and slots in thin pools. Each filesystem has 100 GiB, and a pool 50 GiB unless a case says otherwise.
import { expect, test } from 'vitest';
import { totalSpace } from '../../../../../coordinator/core/cluster/space/counted-space.ts';
import { spaceUnder } from '../../../../../coordinator/core/cluster/space/server-space.ts';
import { judgeLevel } from '../../../../../coordinator/core/growth/level.ts';
import { takeSamples } from '../../../../../coordinator/core/growth/take-samples.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import { defaultPolicy } from '../../../../../shared/model/policy/policy.ts';
import { buildState, type ClusterSpec, GiB, morning } from '../../../../support/clusters/cluster-builder.ts';
import { type PoolSpec, unreadablePool, withThinPools } from '../../../../support/clusters/thin-pools.ts';
import { cluster, uneven } from '../../../../support/plans/decided-growth.ts';

const view = (of: ClusterSpec, pool: PoolSpec) => viewCluster(withThinPools(buildState(of), pool), morning);
const room = (size: number, free: number) => ({ sizeBytes: size * GiB, freeBytes: free * GiB });

test.each<[string, PoolSpec, number, number]>([
  ['a smaller pool', { freeGiB: 30 }, 50, 30],
  ['a larger pool that others have filled', { sizeGiB: 500, freeGiB: 30 }, 100, 30],
  ['a pool with room for all of it', { sizeGiB: 500, freeGiB: 400 }, 100, 90],
  ['a pool whose metadata is full', { freeGiB: 30, mode: 'read-only' }, 50, 0],
  ['a pool under other disks', { freeGiB: 1, disks: ['b2'] }, 100, 90],
])('a volume with 10 GiB of files and %s', (_, pool, size, free) => {
  const viewed = view(cluster(90), pool);
  const usedBytes = (size - free) * GiB;
  expect(viewed.volumes[0]?.mounted).toMatchObject({ ...room(size, free), usedBytes });
  expect(viewed.volumes[0]?.fullest?.heldBytes).toBe(10 * GiB);
  expect(viewed.slots[0]?.filesystem).toMatchObject(room(size, free));
  expect(takeSamples(viewed).samples[0]?.sample).toMatchObject({ sizeBytes: size * GiB, usedBytes });
});

test('two subvolumes in one pool share it', () => {
  expect(view(uneven(90, 90), { freeGiB: 30 }).volumes[0]?.space).toMatchObject(room(50, 30));
});

test('subvolumes keep their own space in a pool that has room for both', () => {
  const { subvolumes } = view(uneven(10, 90), { sizeGiB: 200, freeGiB: 100 }).volumes[0]!;
  expect(subvolumes).toMatchObject([room(100, 10), room(100, 90)]);
});

test.each([
  [50, 30, room(50, 30)],
  [150, 120, room(150, 120)],
  [500, 400, room(200, 190)],
])('sums count a pool of %i GiB once', (sizeGiB, freeGiB, total) => {
  const of = cluster(90, { b2: { freePercent: 100 } });
  of.volumes.vol2 = { kind: 'replicate', members: 2, bricks: ['gluster1:b2/vol2', 'gluster2:b2/vol2'] };
  const { volumes, slots } = view(of, { sizeGiB, freeGiB });
  expect(totalSpace(volumes)).toMatchObject(total);
  expect(spaceUnder(slots)).toMatchObject({ sizeBytes: 2 * total.sizeBytes, freeBytes: 2 * total.freeBytes });
});

test('the space in an unreadable pool is unknown', () => {
  const viewed = view(cluster(90), unreadablePool);
  expect(viewed.volumes[0]?.mounted).toBeNull();
  expect(spaceUnder(viewed.slots)).toBeNull();
  expect(takeSamples(viewed).samples).toEqual([]);
  expect(judgeLevel(viewed.volumes[0]!, defaultPolicy)).toEqual({
    kind: 'unknown',
    sentence: expect.stringContaining('the thin pool under gluster1:/bricks/b1/vol1-1 cannot be read'),
  });
});
