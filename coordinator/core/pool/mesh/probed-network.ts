// Decides whether a probe says anything about the network of the bricks. It may have tried another host of their server.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { type Cluster, type ClusterBrick, type ClusterServer, serverNamed } from '../../cluster/cluster.ts';
import { probedHost, type SeenReading } from '../../cluster/seen-view.ts';
import { glusterHosts } from '../gluster-hosts.ts';
import { addressesOfHost, resolvedNames } from '../resolved-names.ts';

type Servers = Pick<Cluster, 'servers'>;

/** Whether `reading` shows a failed connection to the brick, on the brick's own host. */
export function missesBrick(cluster: Servers, reading: SeenReading, { brick, seen }: ClusterBrick): boolean {
  // A brick that has just restarted refuses connections.
  const isClosed = reading.closed.some(({ port, result }) => port === seen?.port && result !== 'refused');
  return (reading.reach === 'unreachable' || isClosed) && hasProbed(cluster, reading, brick.host);
}

/** For each server, the peers for which nothing shows whether it reaches their bricks. */
export const unwatchedPeers = memoize(
  (cluster: Servers): ReadonlyMap<ServerName, readonly ServerName[]> =>
    new Map(cluster.servers.map((server) => [server.name, unwatchedBy(cluster, server)])),
);

/** Older agents probe only the name of a server. That is enough if glusterd, which reports lost peers, uses the network of the bricks. */
function unwatchedBy(cluster: Servers, observer: ClusterServer): ServerName[] {
  const isUnwatched = (reading: SeenReading): boolean => {
    const hosts: readonly string[] = glusterHosts(cluster.servers).get(reading.server) ?? [];
    const [main = reading.server] = hosts;
    if (reading.host !== undefined || hasProbed(cluster, reading, main)) return false;
    // An agent that probes all hosts reports the one that fails.
    if (reading.reach !== 'answers' && hosts.includes(reading.server)) return false;
    const uuid = serverNamed(cluster, reading.server)?.gluster?.uuid;
    const ofPeer = observer.gluster?.peers.find((peer) => peer.uuid === uuid)?.hostNames[0];
    return ofPeer !== undefined && !isSameHost(cluster, ofPeer, main);
  };
  return [...(observer.view?.readings.values() ?? [])].filter(isUnwatched).map(({ server }) => server);
}

function hasProbed(cluster: Servers, reading: SeenReading, host: string): boolean {
  return (
    probedHost(reading) === host || (reading.address !== null && isSameHost(cluster, reading.address, host))
  );
}

function isSameHost(cluster: Servers, one: string, other: string): boolean {
  const addressesOf = (host: string): string[] => addressesOfHost(resolvedNames(cluster), host);
  return one === other || addressesOf(one).some((address) => addressesOf(other).includes(address));
}
