// The next attempt for a disk whose creation has failed.
import { expect, test } from 'vitest';
import type { DiskSupply } from '../../../../coordinator/core/cluster/disks/disk-supply.ts';
import { disksFor } from '../../../../coordinator/core/growth/disks-to-be.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { ProvidedDisk } from '../../../../shared/model/plan/provided-disk.ts';
import { buildState, GiB, morning } from '../../../support/clusters/cluster-builder.ts';
import { diskSupply, providedDisk } from '../../../support/clusters/disk-supply.ts';
import { cluster as clusterSpec } from '../../../support/plans/decided-growth.ts';

const [name, disk] = providedDisk('gluster1', 1, { state: 'requested', sizeBytes: 500 * GiB });
const listing = (sizeBytes: number) => ({
  listed: { disks: [{ ...disk, sizeBytes, isReady: false }], price: null },
});

test.each<[string, Partial<ProvidedDisk>, Partial<DiskSupply>, number]>([
  ['has the size that is set now', {}, {}, 100],
  ['does not enlarge a disk that exists', {}, listing(50 * GiB), 50],
  ['is like the others if a larger disk exists', {}, listing(500 * GiB), 100],
  ['goes to the provider that is set now', { volumeGroup: 'misspelt' }, {}, 100],
])('the next attempt keeps the name and %s', (_, change, supply, sizeGiB) => {
  const providedDisks = new Map([[name, { ...disk, ...change }]]);
  const state = buildState(clusterSpec(12, {}), { rest: { providedDisks } });
  const cluster = viewCluster(state, morning);
  const [first] = disksFor(state, cluster, cluster.servers, { ...diskSupply, ...supply });
  expect(first).toMatchObject({ name, sizeBytes: sizeGiB * GiB, volumeGroup: null });
});
