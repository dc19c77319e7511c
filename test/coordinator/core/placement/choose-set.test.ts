// What the rules buy beyond "take the least filled slots": each test has a small cluster on which placement is worse without its rule.
// The rule for replacements is in goals/replace-brick-room.test.ts.
import { expect, test } from 'vitest';
import type { Wanted } from '../../../../coordinator/core/placement/choose-sets.ts';
import { placeSubvolumes } from '../../../../coordinator/core/placement/place-bricks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import type { DiskSpec } from '../../../support/clusters/disk-spec.ts';

/**
 * Expands a volume with bricks of 100 GiB on the first of the servers s1, s2, …, which have these free `slots` (a number is an empty one of
 * that many GiB). Returns the bricks of each new set as `server:GiB`, with the arbiter last.
 */
function expand(kind: 'replicate' | 'arbiter', slots: (number | DiskSpec)[][], wanted: Wanted): string[] {
  const members = kind === 'arbiter' ? 3 : 2;
  const servers = slots.map((own, index) => {
    const disks = own.map((disk, at) => [`d${at}`, typeof disk === 'number' ? { sizeGiB: disk } : disk]);
    const old = index < members ? { old: { sizeGiB: 100, freePercent: 15 } } : {};
    return [`s${index + 1}`, { ...old, ...Object.fromEntries(disks) }];
  });
  const bricks = ['s1:old/v', 's2:old/v', 's3:old/v'].slice(0, members);
  const state = buildState({
    servers: Object.fromEntries(servers),
    volumes: { vol1: { kind, members, bricks } },
  });
  const cluster = viewCluster(state, morning);
  const [volume] = cluster.volumes;
  if (volume === undefined) throw new Error('no volume');
  const { sets } = placeSubvolumes({ cluster, volume, reserved: [], minFreePercent: 20, ...wanted });
  return sets.map((set) =>
    set.bricks.map(({ server, slot }) => `${server}:${(slot.filesystem?.sizeBytes ?? 0) / GiB}`).join(' '),
  );
}

test('arbiters first on slots that are too small for data: two sets fit instead of one', () => {
  const sets = expand('arbiter', [[100, 2], [100], [60], [100, 2]], { count: 2 });
  expect(sets).toEqual(['s2:100 s4:100 s1:2', 's1:100 s3:60 s4:2']);
});

test('data first if there is no such slot: the arbiter leaves the large slot on the fullest server free', () => {
  const sets = expand('arbiter', [[{ sizeGiB: 200, freePercent: 30 }], [100], [100], [100]], { count: 1 });
  expect(sets).toEqual(['s2:100 s3:100 s4:100']);
});

test('small slots if the best ones exceed the size limit: one set fits instead of none', () => {
  expect(expand('replicate', [[100], [200], [60]], { count: 1, mostBytes: 60 * GiB })).toEqual([
    's2:200 s3:60',
  ]);
});

test('a second search that keeps scarce servers for later sets: two sets fit instead of one', () => {
  const sets = expand('arbiter', [[2], [200], [100, 60], [60, 100]], { count: 2 });
  expect(sets).toEqual(['s3:100 s4:100 s1:2', 's2:200 s3:60 s4:60']);
});

test('servers that share a subvolume are preferred to a slightly emptier one: no copyset is added', () => {
  expect(expand('replicate', [[100], [100], [101]], { count: 1 })).toEqual(['s1:100 s2:100']);
});
