// A thin pool as the API returns it, PURE. Unknown sizes are null.

import { type Static, Type } from 'typebox';
import { ServerName } from '../../../shared/model/names.ts';
import { ThinPool } from '../../../shared/model/report/thin-pool.ts';
import type { ClusterServer } from '../../core/cluster/cluster.ts';
import { thinPoolsOn } from '../../core/cluster/space/thin-pools.ts';
import { Amount } from './page.ts';
import { ifFresh, Standing, standing } from './standing.ts';

export const ThinPoolView = Type.Object({
  server: ServerName,
  name: ThinPool.properties.name,
  mode: ThinPool.properties.mode,
  standing: Standing,
  sizeBytes: Amount,
  freeBytes: Amount,
  metadataSizeBytes: Amount,
  metadataFreeBytes: Amount,
  /** What its volume group has left to extend it. */
  groupFreeBytes: Amount,
});
export type ThinPoolView = Static<typeof ThinPoolView>;

export function viewThinPools(server: ClusterServer): ThinPoolView[] {
  return thinPoolsOn(server).map(({ name, mode, fill, group }) => ({
    server: server.name,
    name,
    mode,
    standing: ifFresh(
      server.isFresh,
      standing(mode, mode === 'writable' ? 'good' : mode === 'unknown' ? 'quiet' : 'critical'),
    ),
    sizeBytes: fill?.data.sizeBytes ?? null,
    freeBytes: fill?.data.freeBytes ?? null,
    metadataSizeBytes: fill?.metadata.sizeBytes ?? null,
    metadataFreeBytes: fill?.metadata.freeBytes ?? null,
    groupFreeBytes: group?.freeBytes ?? null,
  }));
}
