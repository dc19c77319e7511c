// The total space of volumes on the same three disks, each with 100 GiB of which 20 are free.
import { expect, test } from 'vitest';
import { countedParts, totalSpace } from '../../../../coordinator/core/cluster/counted-space.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { alikeServers, buildState, GiB, morning, type VolumeSpec } from '../../../support/cluster-builder.ts';

const limited = (gibibytes: number) => ({
  options: { 'features.quota': 'on', 'features.quota-deem-statfs': 'on' },
  quota: { limitBytes: gibibytes * GiB, usedBytes: GiB },
});
const grown = ['b1', 'b2'].flatMap((disk) => [1, 2, 3].map((server) => `gluster${server}:${disk}/v1`));
const dispersed = { kind: 'disperse', redundancy: 1 } as const;

test.each<[string, Partial<VolumeSpec>[], number[]]>([
  ['equal volumes', [{}, {}], [100, 20]],
  ['small quotas', [limited(5), limited(5)], [10, 8]],
  ['quotas that exceed the disks', [limited(70), limited(70)], [100, 20]],
  ['one that has grown onto empty disks', [{}, { bricks: grown }], [200, 120]],
  ['one quota', [limited(5), {}], [100, 20]],
  ['a dispersed volume first', [dispersed, {}], [200, 40]],
  ['a dispersed volume last', [{}, dispersed], [200, 40]],
])('%s', (_, specs, expected) => {
  const servers = alikeServers(3, { b1: { freePercent: 20 }, b2: { freePercent: 100 } });
  const volumes = specs.map((spec, at) => {
    const bricks = Object.keys(servers).map((server) => `${server}:b1/v${at}`);
    return [`v${at}`, { kind: 'replicate', members: 3, bricks, ...spec }] as const;
  });
  const state = buildState({ servers, volumes: Object.fromEntries(volumes) });
  const cluster = viewCluster(state, morning);
  const { sizeBytes, freeBytes } = totalSpace(cluster.volumes, countedParts(state, cluster))!;
  expect([sizeBytes / GiB, freeBytes / GiB]).toEqual(expected);
});
