// Selects the views that conclusions need. A large cluster has thousands of probe results, and nearly all of them are good. Keeps the views
// with a reading about a server that is offline, is unreachable or has a closed port.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import type { SeenView } from '../../cluster/seen-view.ts';
import { currentViews, type Evidence, gatherEvidence, gatherFrom, silentAmong } from './evidence.ts';
import { isLoopback } from './find-misled.ts';

/**
 * Evidence that leads to the same conclusions as all of it; cached. It may show a false split, so confirm one with `gatherEvidence`. Null
 * if no server is offline, no probe has failed, and all servers know the same address of each.
 */
export function relevantEvidence({ servers, now }: Pick<Cluster, 'servers' | 'now'>): Evidence | null {
  return gather(servers, now);
}

const gather = memoize((servers: readonly ClusterServer[], now: number): Evidence | null => {
  const views = currentViews(servers, now);
  if (!doAddressesAgree(views)) return gatherEvidence({ servers, now });
  const troubled = new Set(views.flatMap(failedIn)).union(silentAmong(servers, now));
  const relevant = views.filter(({ readings }) => !troubled.isDisjointFrom(readings));
  return troubled.size === 0 ? null : gatherFrom(servers, now, relevant);
});

/** The servers that are unreachable or have a closed port. */
function failedIn({ readings }: SeenView): ServerName[] {
  return [...readings.values()]
    .filter(
      ({ reach, result, closed }) => reach === 'unreachable' || result === 'refused' || closed.length > 0,
    )
    .map(({ server }) => server);
}

function doAddressesAgree(views: readonly SeenView[]): boolean {
  const known = new Map<ServerName, string>();
  for (const { readings } of views) {
    for (const { server, address } of readings.values()) {
      if (address === null || isLoopback(address)) continue;
      const other = known.get(server);
      if (other === undefined) known.set(server, address);
      else if (other !== address) return false;
    }
  }
  return true;
}
