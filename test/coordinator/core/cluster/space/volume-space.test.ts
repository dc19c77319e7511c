// What a volume has for clients: volumes of each kind, with storage.reserve, bricks that share a filesystem, and a quota. What a
// real mount shows of the same is held against it in test/lab/health/space.test.ts.
import { describe, expect, test } from 'vitest';
import type { ClusterVolume } from '../../../../../coordinator/core/cluster/cluster.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
  onServer,
  seenValue,
  type VolumeSpec,
} from '../../../../support/clusters/cluster-builder.ts';

const servers = alikeServers(3, { b1: { freePercent: 50 }, b2: { freePercent: 90 } });
const threeBricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'];
const distribute: VolumeSpec = { kind: 'distribute', bricks: ['gluster1:b1/vol1-1', 'gluster2:b2/vol1-2'] };
const shared: VolumeSpec = { kind: 'distribute', bricks: ['gluster1:b1/vol1-1', 'gluster1:b1/vol1-2'] };
const replicate: VolumeSpec = { kind: 'replicate', members: 3, bricks: threeBricks };
const arbiter: VolumeSpec = { kind: 'arbiter', members: 3, bricks: threeBricks };
const disperse: VolumeSpec = { kind: 'disperse', members: 3, redundancy: 1, bricks: threeBricks };

function volumeWith(volume: VolumeSpec, change?: Parameters<typeof onServer>[1]): ClusterVolume {
  const cluster: ClusterSpec = { servers, volumes: { vol1: volume } };
  const state = buildState(cluster, change === undefined ? {} : { change: onServer('gluster1', change) });
  const [found] = viewCluster(state, morning).volumes;
  if (found === undefined) throw new Error('no volume');
  return found;
}

const inGiB = (bytes: number | undefined): number => Math.round((10 * (bytes ?? Number.NaN)) / GiB) / 10;

/** Size, free and used of a mount, in GiB. */
function mountOf(volume: ClusterVolume): [number, number, number] | null {
  const { mounted } = volume;
  return mounted && [inGiB(mounted.sizeBytes), inGiB(mounted.freeBytes), inGiB(mounted.usedBytes)];
}

/** A quota of the volume, of which each brick holds `usedGiB`. */
const quota = (limitGiB: number, usedGiB: number, isShown = true) => ({
  options: { 'features.quota': 'on', 'features.quota-deem-statfs': isShown ? 'on' : 'off' },
  quota: { limitBytes: limitGiB * GiB, usedBytes: usedGiB * GiB },
});

test.each<[string, VolumeSpec, [size: number, free: number, used: number]]>([
  ['distribute', distribute, [200, 140, 60]],
  ['distribute with a reserve of 30%', { ...distribute, reserve: '30' }, [200, 80, 120]],
  ['distribute with a reserve of 10 GB', { ...distribute, reserve: '10GB' }, [200, 120, 80]],
  ['two bricks on one filesystem', shared, [100, 50, 50]],
  ['two bricks on one filesystem, reserve 30', { ...shared, reserve: '30' }, [100, 20, 80]],
  ['replica 3 with a reserve above what is free', { ...replicate, reserve: '60' }, [100, 0, 100]],
  ['arbiter, reserve 10', { ...arbiter, reserve: '10' }, [100, 40, 60]],
  ['disperse 2+1, reserve 10', { ...disperse, reserve: '10' }, [200, 80, 120]],
  ['a quota over two subvolumes', { ...distribute, ...quota(100, 20) }, [100, 60, 40]],
  ['a quota of a replica set, which counts once', { ...replicate, ...quota(80, 45) }, [80, 35, 45]],
  ['a quota of a disperse set, which counts fragments', { ...disperse, ...quota(120, 45) }, [120, 30, 90]],
  ['a quota that is overdrawn', { ...replicate, ...quota(40, 45) }, [40, 0, 40]],
  ['a quota that df does not show', { ...replicate, ...quota(80, 45, false) }, [100, 50, 50]],
  ['a quota above what the disks have', { ...replicate, ...quota(1000, 45) }, [100, 50, 50]],
  [
    'a quota with a reserve that leaves less',
    { ...replicate, ...quota(90, 10), reserve: '30' },
    [90, 20, 70],
  ],
])('a mount shows of %s: size, free and used', (_, volume, expected) => {
  expect(mountOf(volumeWith(volume))).toEqual(expected);
});

test('decisions and a mount rest on the same free space', () => {
  const { subvolumes, fullest, space, mounted } = volumeWith({ ...distribute, reserve: '30' });
  expect(subvolumes.map(({ freePercent }) => freePercent)).toEqual([20, 60]);
  expect(fullest?.index).toBe(0);
  expect(space?.freeBytes).toBe(mounted?.freeBytes);
});

describe('what is unknown', () => {
  const withQuota = { ...distribute, ...quota(100, 20) };

  test('a reserve that cannot be read leaves all of the space unknown', () => {
    const volume = volumeWith({ ...replicate, reserve: 'much' });
    expect(volume).toMatchObject({ space: null, mounted: null, fullest: null });
  });

  test.each<[string, VolumeSpec, Parameters<typeof onServer>[1]?]>([
    [
      'the attributes of the only brick of a subvolume cannot be read',
      withQuota,
      withBricks({ quota: null }),
    ],
    ['nothing was counted yet', { ...withQuota, quota: { limitBytes: 100 * GiB, usedBytes: null } }],
  ])('the quota, where %s', (_, spec, change) => {
    const volume = volumeWith(spec, change);
    expect(volume.quota.kind).toBe('unknown');
    expect(volume.mounted).toBe(null);
    expect(volume.space).not.toBe(null);
  });

  test.each<[string, VolumeSpec, [number, number, number] | null]>([
    ['of a replica leaves a mount its other copies', replicate, [100, 50, 50]],
    ['of a disperse set leaves it enough fragments', disperse, [200, 100, 100]],
    ['that is the only one of its subvolume leaves nothing to go by', distribute, null],
  ])('the space of a brick %s', (_, spec, expected) => {
    const volume = volumeWith(spec, withBricks({ isUp: false, hasVolumeId: false }));
    expect(volume.space).toBe(null);
    expect(mountOf(volume)).toEqual(expected);
  });

  test('a brick that is up and of unknown size may be the fullest', () => {
    expect(volumeWith(replicate, withBricks({ mountPoint: null })).mounted).toBe(null);
  });

  test('a quota that df does not show leaves the mount known', () => {
    const unseen = volumeWith({ ...replicate, ...quota(80, 45, false), quota: null });
    expect([unseen.quota.kind, mountOf(unseen)]).toEqual(['unknown', [100, 50, 50]]);
  });

  test('a new brick, of which nothing is counted yet, holds nothing', () => {
    const isNew = withBricks({ quota: { limitBytes: null, usedBytes: null } });
    expect(mountOf(volumeWith(withQuota, isNew))).toEqual([100, 80, 20]);
  });

  test('one copy of a set that tells is enough', () => {
    const volume = volumeWith({ ...replicate, ...quota(80, 45) }, withBricks({ quota: null }));
    expect(mountOf(volume)).toEqual([80, 35, 45]);
  });

  test('agents that know nothing of quota leave what the disks say', () => {
    const { options } = quota(100, 20);
    expect(mountOf(volumeWith({ ...distribute, options }))).toEqual([200, 140, 60]);
  });
});

function withBricks(over: Partial<Brick>): Parameters<typeof onServer>[1] {
  return ({ bricks }) => ({
    bricks: {
      kind: 'seen',
      seenAt: morning,
      value: seenValue(bricks).map((brick) => ({ ...brick, ...over })),
    },
  });
}
