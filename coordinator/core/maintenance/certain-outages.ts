// The subvolumes that go offline with a server even if all other bricks are up, such as those without copies. Waiting does not help, so
// the operator must accept their outage by the name of the volume.
import { type Cluster, type ClusterServer, serverNamed } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { type SharedSet, setsOn, whyUnavailable } from '../gates/lost-access.ts';

export function certainOutages(cluster: Cluster, server: ClusterServer): SharedSet[] {
  return setsOn(cluster, server).filter((shared) => {
    const up = shared.set.bricks.filter((member) => member.server?.name !== server.name);
    return whyUnavailable({ ...shared, up }).length > 0;
  });
}

/** Why the maintenance of `servers` could never end, with the ways out; null if it can. */
export function whyOutageUnaccepted(
  cluster: Cluster,
  servers: readonly string[],
  allowed: readonly string[],
): string | null {
  const lost = servers.flatMap((name) => {
    const server = serverNamed(cluster, name);
    return (server === undefined ? [] : certainOutages(cluster, server))
      .map(({ volume }) => ({ server: name, volume: volume.volume.name as string }))
      .filter(({ volume }) => !allowed.includes(volume));
  });
  if (lost.length === 0) return null;
  const volumes = [...new Set(lost.map(({ volume }) => volume))];
  const hosts = [...new Set(lost.map(({ server }) => server))];
  return `cannot start the maintenance: ${listed(volumes)} would go offline with ${listed(hosts)}, because other servers have too few copies. To accept that, add: --allow-outage ${[...allowed, ...volumes].join(',')}`;
}
