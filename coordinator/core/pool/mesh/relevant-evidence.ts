// Selects the views that conclusions need. A large cluster has thousands of probe results, and nearly all of them are good. Keeps the views
// with a reading about a server that is offline, is unreachable or has a closed port.
import { memoize, memoizeLast } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { collectChanged, keepSet, searchChanged } from '../../cluster/collect-changed.ts';
import { type Addresses, addressesIn, type SeenView } from '../../cluster/seen-view.ts';
import { currentViews, type Evidence, gatherEvidence, gatherFrom, silentAmong } from './evidence.ts';
import { isLoopback } from './find-misled.ts';

/**
 * Evidence that leads to the same conclusions as all of it; cached. It may show a false split, so confirm one with `gatherEvidence`. Null
 * if no server is offline, no probe has failed, and all servers know the same address of each.
 */
export function relevantEvidence({ servers, now }: Pick<Cluster, 'servers' | 'now'>): Evidence | null {
  return gather(servers, now);
}

const gather = memoizeLast((servers: readonly ClusterServer[], now: number): Evidence | null => {
  const views = currentViews(servers, now);
  if (!doAddressesAgree(addressesOf(views))) return gatherEvidence({ servers, now });
  const troubled = setOf(silentAmong(servers, now).union(new Set(failedIn(views))));
  return troubled.size === 0 ? null : gatherFrom(servers, now, withReadingsOf(views, troubled));
});

const setOf = keepSet<ServerName>();

/** The servers that are unreachable or have a closed port. */
const failedIn = searchChanged(
  memoize(({ readings }: SeenView): readonly ServerName[] =>
    [...readings.values()]
      .filter(({ reach, closed }) => reach === 'unreachable' || closed.length > 0)
      .map(({ server }) => server),
  ),
);

const withReadingsOf = collectChanged((view: SeenView, servers: ReadonlySet<ServerName>) =>
  servers.isDisjointFrom(view.readings) ? null : view,
);

const addressesOf = collectChanged(({ addresses, readings }: SeenView) => addresses ?? addressesIn(readings));

const doAddressesAgree = memoize((all: readonly Addresses[]): boolean => {
  const known = new Map<ServerName, string>();
  for (const addresses of all) {
    for (const [server, address] of addresses) {
      if (isLoopback(address)) continue;
      const other = known.get(server);
      if (other === undefined) known.set(server, address);
      else if (other !== address) return false;
    }
  }
  return true;
});
