// Prometheus metrics of shares, PURE.
import type { Snapshot } from '../../loop/snapshot.ts';
import { exposeGauges, seconds } from './expose-gauges.ts';
import { viewShares } from './share-view.ts';

export function exposeShares(snapshot: Snapshot): string {
  return exposeGauges(viewShares(snapshot), ({ volume, name }) => ({ volume, share: name }), {
    mortar_share_ready: [
      'Whether the size and the clients of the share are set',
      ({ state }) => state === 'ready',
    ],
    mortar_share_size_bytes: ['Size of the share', ({ sizeBytes }) => sizeBytes],
    mortar_share_used_bytes: ['Used part of the share', ({ usedBytes }) => usedBytes],
    mortar_share_full_timestamp_seconds: [
      'Most likely time when it will be full',
      ({ fullAt }) => seconds(fullAt?.likely ?? null),
    ],
  });
}
