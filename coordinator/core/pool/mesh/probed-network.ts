// Decides whether a probe says anything about the network of the bricks. It may have tried another host of their server.
import type { Cluster, ClusterBrick } from '../../cluster/cluster.ts';
import { probedHost, type SeenReading } from '../../cluster/seen-view.ts';
import { addressesOfHost, resolvedNames } from '../resolved-names.ts';

type Servers = Pick<Cluster, 'servers'>;

/** Whether `reading` shows a failed connection to the brick, on the brick's own host. */
export function missesBrick(cluster: Servers, reading: SeenReading, { brick, seen }: ClusterBrick): boolean {
  // A brick that has just restarted refuses connections.
  const isClosed = reading.closed.some(({ port, result }) => port === seen?.port && result !== 'refused');
  return (reading.reach === 'unreachable' || isClosed) && hasProbed(cluster, reading, brick.host);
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
