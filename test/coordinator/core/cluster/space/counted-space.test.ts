// The total space of volumes on the same three disks, each with 100 GiB of which 20 are free.
import { expect, test } from 'vitest';
import { viewCapacity } from '../../../../../coordinator/api/views/capacity-view.ts';
import { totalSpace } from '../../../../../coordinator/core/cluster/space/counted-space.ts';
import { subvolumeKey } from '../../../../../coordinator/core/cluster/subvolume-key.ts';
import { viewCluster } from '../../../../../coordinator/core/view/view-cluster.ts';
import type { Current } from '../../../../../coordinator/loop/current.ts';
import { hourMs } from '../../../../../shared/lib/time.ts';
import {
  alikeServers,
  buildState,
  GiB,
  morning,
  type VolumeSpec,
} from '../../../../support/clusters/cluster-builder.ts';

const limited = (gibibytes: number) => ({
  options: { 'features.quota': 'on', 'features.quota-deem-statfs': 'on' },
  quota: { limitBytes: gibibytes * GiB, usedBytes: GiB },
});
const grown = ['b1', 'b2'].flatMap((disk) => [1, 2, 3].map((server) => `gluster${server}:${disk}/v1`));
const dispersed = { kind: 'disperse', redundancy: 1 } as const;

function stateWith(specs: Partial<VolumeSpec>[]) {
  const servers = alikeServers(3, { b1: { freePercent: 20 }, b2: { freePercent: 100 } });
  const volumes = specs.map((spec, at) => {
    const bricks = Object.keys(servers).map((server) => `${server}:b1/v${at}`);
    return [`v${at}`, { kind: 'replicate', members: 3, bricks, ...spec }] as const;
  });
  return buildState({ servers, volumes: Object.fromEntries(volumes) });
}

test.each<[string, Partial<VolumeSpec>[], number[]]>([
  ['equal volumes', [{}, {}], [100, 20]],
  ['small quotas', [limited(5), limited(5)], [10, 8]],
  ['quotas that exceed the disks', [limited(70), limited(70)], [100, 20]],
  ['one that has grown onto empty disks', [{}, { bricks: grown }], [200, 120]],
  ['a quota on other disks', [{}, {}, { ...limited(5), bricks: grown.slice(3) }], [105, 24]],
  ['quotas that exceed the free space', [limited(15), limited(15)], [30, 20]],
  ['one quota', [limited(5), {}], [100, 20]],
  ['a dispersed volume first', [dispersed, {}], [200, 40]],
  ['a dispersed volume last', [{}, dispersed], [200, 40]],
])('%s', (_, specs, expected) => {
  const state = stateWith(specs);
  const cluster = viewCluster(state, morning);
  const { sizeBytes, usedBytes, freeBytes } = totalSpace(cluster.volumes)!;
  expect([sizeBytes / GiB, freeBytes / GiB]).toEqual(expected);
  expect(usedBytes + freeBytes).toBe(sizeBytes);
});

test('a new volume of another type keeps the history of the disks, on the scale of the total', () => {
  const state = stateWith([{}, dispersed]);
  const cluster = viewCluster(state, morning);
  const { volume, subvolumes } = cluster.volumes[0]!;
  const hours = [{ at: morning - hourMs, usedBytes: 80 * GiB, sizeBytes: 100 * GiB }];
  const histories = new Map([[subvolumeKey(volume.id, subvolumes[0]!), { hours, recent: [] }]]);
  const current = { state: { ...state, histories }, cluster, now: morning } as unknown as Current;
  const total = { sizeBytes: 200 * GiB, usedBytes: 160 * GiB };
  expect(viewCapacity(current)).toMatchObject({ ...total, points: [total, total] });
});
