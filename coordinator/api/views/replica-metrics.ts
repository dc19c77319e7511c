// Prometheus metrics of geo-replication sessions, PURE.
import type { Cluster } from '../../core/cluster/cluster.ts';
import { replicasOf, type VolumeReplica } from '../../core/cluster/volume-replicas.ts';
import { exposeGauges, info, seconds } from './expose-gauges.ts';

export function* exposeReplicas({ volumes, now }: Cluster): Generator<string> {
  const sessions = volumes.flatMap((each) =>
    replicasOf(each).map((replica) => ({ ...replica, volume: each.volume.name })),
  );
  yield exposeGauges(sessions, ({ volume, target }) => ({ volume, target }), {
    mortar_geo_replication_active: [
      'Whether all subvolumes are being copied',
      ({ state }) => (state === 'unknown' ? null : state === 'active'),
    ],
    mortar_geo_replication_delay_seconds: [
      'Age of the oldest change that is not copied; missing during the first copy',
      (session) => seconds(delayMs(session, now)),
    ],
    mortar_geo_replication_differing_files: [
      'Sampled files that differ from their copies',
      ({ check }) => (check?.problem === null ? check.differing.length : null),
    ],
  });
  yield exposeGauges(sessions, ({ volume, target, state }) => ({ volume, target, state }), {
    mortar_geo_replication_info: info('State of the worst subvolume'),
  });
}

/** Only an active session proves that nothing is left to copy. */
function delayMs({ state, isFirstCopy, behindSince }: VolumeReplica, now: number): number | null {
  if (isFirstCopy) return null;
  if (behindSince !== null) return Math.max(0, now - behindSince);
  return state === 'active' ? 0 : null;
}
