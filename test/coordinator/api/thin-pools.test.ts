// Thin pools in the answers of the API and in the metrics.
import { expect, test } from 'vitest';
import { buildState, GiB } from '../../support/clusters/cluster-builder.ts';
import { unreadablePool, withThinPools } from '../../support/clusters/thin-pools.ts';
import { cluster } from '../../support/plans/decided-growth.ts';
import { serveState } from './served-state.ts';

test('a pool limits its server, slots and volume, and an unreadable one has no numbers', async () => {
  const unreadable = { ...unreadablePool, name: 'vg/other', disks: [] };
  const { api } = await serveState(withThinPools(buildState(cluster(90)), { freeGiB: 30 }, unreadable));
  const room = { sizeBytes: 50 * GiB, freeBytes: 30 * GiB };
  const slot = { ...room, thinPool: { name: 'vg/pool' } };
  expect((await api.inject('/v1/servers/gluster1')).json()).toMatchObject({
    space: room,
    slotList: [slot, slot],
    thinPools: [room, { mode: 'unknown', freeBytes: null }],
  });
  const { body } = await api.inject('/metrics');
  expect(body).toContain(`mortar_volume_free_bytes{volume="vol1"} ${30 * GiB}\n`);
  expect(body).toContain(`mortar_thin_pool_free_bytes{server="gluster1",pool="vg/pool"} ${30 * GiB}\n`);
  expect(body).not.toContain('mortar_thin_pool_free_bytes{server="gluster1",pool="vg/other"}');
});
