// Blank disks beside directories: compared by the same numbers, taken by one brick each, and formatted before anything
// else is made on them.
import { expect, test } from 'vitest';
import { filesystemToBe } from '../../../../../coordinator/core/cluster/disks/blank-disk.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { Slot } from '../../../../../shared/model/report/slot.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  GiB,
  morning,
} from '../../../../support/clusters/cluster-builder.ts';
import { type DiskSpec, slotDiskOf } from '../../../../support/clusters/disk-spec.ts';
import { previewGrowthAt } from '../../../../support/plans/preview-growth-at.ts';

const full: DiskSpec = { freePercent: 12 };
const blank: DiskSpec = { isBlank: true };

function clusterWith(servers: ClusterSpec['servers']): ClusterSpec {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1'];
  return { servers, volumes: { vol1: { kind: 'replicate', members: 2, bricks } } };
}

const previewOf = (cluster: ClusterSpec) =>
  previewGrowthAt(buildState(cluster, { policies: { vol1: autoPolicy } }), 'vol1' as VolumeName, morning);

const slotOf = (sizeBytes: number, hasPartition = false): Slot =>
  ({
    mountPoint: '/bricks/b1',
    problem: null,
    disk: { ...slotDiskOf('gluster1', 'b1', blank), sizeBytes, hasPartition },
  }) as unknown as Slot;

// What mkfs.xfs 6.1 and 6.13 made of disks of these sizes, in MiB: the size that statfs told, and the least free space.
test.each([
  [512, 448, 413],
  [1024, 960, 909],
  [10_240, 10_176, 9_949],
  [102_400, 102_336, 100_344],
  [1_048_576, 1_048_064, 1_027_964],
  [8_388_608, 8_386_570, 8_225_956],
])('a disk of %i MiB is expected to become what mkfs makes of it', (device, size, free) => {
  const expected = filesystemToBe(slotOf(device * 1024 ** 2));
  expect((expected?.sizeBytes ?? 0) / 1024 ** 2 / size).toBeCloseTo(1, 2);
  // Never more than there will be, or a plan would promise too much.
  expect((expected?.freeBytes ?? 0) / 1024 ** 2).toBeLessThan(1.001 * free);
  expect((expected?.freeBytes ?? 0) / 1024 ** 2).toBeGreaterThan(0.97 * free);
});

test('a partition leaves a little less', () => {
  const whole = filesystemToBe(slotOf(GiB))?.sizeBytes ?? 0;
  expect(filesystemToBe(slotOf(GiB, true))?.sizeBytes).toBe(whole - 2 * 1024 ** 2);
});

test('where only blank disks are free, each is formatted before any directory is made, then the bricks are added', () => {
  const plan = previewOf(clusterWith(alikeServers(2, { b1: full, b2: blank })))?.plan;
  expect(plan?.steps.map((step) => `${step.kind} ${step.server}`)).toEqual([
    'format-disk gluster1',
    'format-disk gluster2',
    'make-brick-directory gluster1',
    'make-brick-directory gluster2',
    'add-brick gluster1',
    'set-option gluster1',
    'fix-layout gluster1',
    'prove-expansion gluster1',
  ]);
  expect(plan?.steps[0]).toEqual({
    kind: 'format-disk',
    server: 'gluster1',
    mountPoint: '/bricks/b2',
    device: '/dev/disk/by-id/gluster1-b2',
    hasPartition: false,
    sizeBytes: 100 * GiB,
    serial: 'gluster1-b2',
  });
  expect(plan?.candidates.find(({ slot }) => slot === '/bricks/b2')).toMatchObject({
    verdict: 'chosen',
    reason: 'gets a brick of subvolume 2 once its blank disk is formatted',
  });
});

test('a directory on one server and a blank disk on the other make one subvolume', () => {
  const servers = { gluster1: { b1: full, b2: {} }, gluster2: { b1: full, b2: blank } };
  const kinds = previewOf(clusterWith(servers))?.plan?.steps.map((step) => `${step.kind} ${step.server}`);
  expect(kinds?.slice(0, 3)).toEqual([
    'format-disk gluster2',
    'make-brick-directory gluster1',
    'make-brick-directory gluster2',
  ]);
});

test('of a directory and a blank disk the emptier one is taken', () => {
  const chosen = (other: DiskSpec) =>
    previewOf(clusterWith(alikeServers(2, { b1: full, b2: blank, b3: other })))
      ?.plan?.candidates.filter(({ verdict }) => verdict === 'chosen')
      .map(({ slot }) => slot);
  expect(chosen({ freePercent: 60 })).toEqual(['/bricks/b2', '/bricks/b2']);
  expect(chosen({ freePercent: 99.9, sizeGiB: 200 })).toEqual(['/bricks/b3', '/bricks/b3']);
});

test('a disk on which a brick belongs is not taken for blank', () => {
  const servers = alikeServers(2, { b1: full, b2: blank, b3: {} });
  const cluster = clusterWith(servers);
  cluster.volumes.vol2 = { kind: 'distribute', bricks: ['gluster1:b2/vol2-1'] };
  const refused = previewOf(cluster)?.plan?.candidates.find(
    ({ server, slot }) => server === 'gluster1' && slot === '/bricks/b2',
  );
  expect(refused).toMatchObject({
    verdict: 'refused',
    reason: 'the brick /bricks/b2/vol2-1 belongs on its disk, which is blank',
  });
});

test('a disk that is refused is no candidate, for what was found on it', () => {
  const problem = { code: 'disk-refused', sentence: '/dev/sdb is not blank: it has ext4 “data”' } as const;
  const preview = previewOf(clusterWith(alikeServers(2, { b1: full, b2: { isMounted: false, problem } })));
  expect(preview?.plan).toBeNull();
  expect(preview?.decision.candidates.find(({ slot }) => slot === '/bricks/b2')?.reason).toBe(
    problem.sentence,
  );
});

test('a blank disk is shown with the space that it will have', () => {
  const { slots } = viewCluster(buildState(clusterWith(alikeServers(2, { b1: full, b2: blank }))), morning);
  expect(slots.find(({ slot }) => slot.path === '/bricks/b2')?.filesystem?.sizeBytes).toBe(
    100 * GiB - 64 * 1024 ** 2,
  );
});
