// Takes a retired server out of a declaration, together with everything that names it.
import { declarationProblems } from '../../../shared/model/declared/declaration-problems.ts';
import { type DeclaredCluster, namesOf } from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';

/** `cluster` itself if NFS or S3 cannot do without that gateway: only an operator can choose its successor. */
export function withoutServer(cluster: DeclaredCluster, name: ServerName): DeclaredCluster {
  const server = cluster.servers.find((each) => each.name === name);
  if (server === undefined) return cluster;
  const names = new Set<string>(namesOf(server));
  const others = <T extends string>(list: readonly T[]): T[] => list.filter((each) => !names.has(each));
  const { volumes, mounts, firewall, nfs } = cluster;
  const rest: DeclaredCluster = {
    ...cluster,
    servers: cluster.servers.filter((each) => each !== server),
    volumes: volumes.map((volume) => (volume.allow ? { ...volume, allow: others(volume.allow) } : volume)),
    ...(mounts && {
      mounts: mounts.map((mount) => ({ ...mount, on: others(mount.on) })).filter(({ on }) => on.length > 0),
    }),
    ...(firewall && { firewall: { ...firewall, nats_on: others(firewall.nats_on) } }),
    ...(nfs && { nfs: { ...nfs, gateways: others(nfs.gateways) } }),
  };
  return rest.nfs?.gateways.length === 0 || declarationProblems(rest).length > 0 ? cluster : rest;
}
