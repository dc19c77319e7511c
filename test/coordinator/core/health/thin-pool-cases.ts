// What each finding about a thin pool follows from.
import { buildState } from '../../../support/clusters/cluster-builder.ts';
import { type PoolSpec, unreadablePool, withThinPools } from '../../../support/clusters/thin-pools.ts';
import { cluster } from '../../../support/plans/decided-growth.ts';
import { type findingCases, found } from './finding-cases.ts';

const subject = 'gluster1:vg/pool';
const fill = (data: number, metadata: number): string =>
  `${data}.0% of 50 GiB free for data, and ${metadata}.0% of 100 MiB for metadata`;

const pools = [
  ['thin-pool-low', { freeGiB: 9 }, `has ${fill(18, 90)}`],
  ['thin-pool-full', { freeGiB: 4 }, `has ${fill(8, 90)}`],
  ['thin-metadata-low', { freeGiB: 25, metadataFreeMiB: 24 }, `has ${fill(50, 24)}`],
  ['thin-metadata-full', { freeGiB: 25, metadataFreeMiB: 9 }, `has ${fill(50, 9)}`],
  ['thin-pool-stopped', { freeGiB: 0, mode: 'out-of-space' }, `is out of space, with ${fill(0, 90)}`],
  [
    'thin-pool-stopped',
    { freeGiB: 25, metadataFreeMiB: 0, mode: 'read-only' },
    `is read-only, with ${fill(50, 0)}`,
  ],
  ['thin-pool-damaged', { freeGiB: 0, mode: 'damaged', fill: null }, 'is damaged'],
  ['thin-pool-unknown', unreadablePool, 'cannot be read: no response'],
] as const satisfies readonly [string, PoolSpec, string][];

export const thinPoolCases: typeof findingCases = pools.map(([code, pool, words]) => [
  `a thin pool that ${words}`,
  () => found(withThinPools(buildState(cluster(60)), pool)).filter((finding) => finding[1] === subject),
  [[code, subject, `the thin pool vg/pool on gluster1 ${words}; it holds bricks of vol1`]],
]);
