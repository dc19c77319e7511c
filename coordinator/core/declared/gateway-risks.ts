// The clients of NFS and S3 that a change cuts off. A gateway reports its NFS connections, but not their shares. S3 clients do not stay
// connected, so their allowed networks are named instead.
import { isWithinNetwork, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { nfsPort } from '../../../shared/model/declared/declared-nfs.ts';
import { type Risk, riskOf } from '../../../shared/model/plan/risk.ts';
import { mostConnected } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { mostShareClients, type Share } from '../../../shared/model/share/share.ts';
import { allowOption } from '../clients/allow-list.ts';
import { directoriesBehind, exportedShares } from '../clients/exported-shares.ts';
import { isInNetwork } from '../clients/volume-access.ts';
import { whyUnsafeForObjects } from '../clients/whole-volume.ts';
import { type Cluster, serverNamed, volumeByName } from '../cluster/cluster.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';

/** `cluster` is the view of `before`. */
export function gatewayRisks(before: State, after: State, cluster: Cluster): Risk[] {
  const changed = new Map(after.shares.map((share) => [share.name, share]));
  return before.shares.flatMap((share) => {
    const next = changed.get(share.name);
    const kept = s3Clients(after, cluster, next);
    const ofS3 = removedFrom(s3Clients(before, cluster, share), kept);
    const sentence = `S3 and Swift clients of ${share.name} in ${listed(ofS3, mostShareClients)} are cut off`;
    const exception = kept.length === 0 ? '' : `, except those in ${listed(kept)}`;
    return [
      ...nfsRisks(before, cluster, share, nfsClients(after, next)),
      ...riskOf('clients-cut-off', ofS3.length === 0 ? null : `${sentence}${exception}`),
    ];
  });
}

function nfsClients({ declaration }: State, share: Share | undefined): readonly string[] {
  return share?.nfs === true && declaration?.cluster.nfs !== undefined ? share.allow : [];
}

/** A wider `allow` of the volume also ends the service. */
function s3Clients({ declaration }: State, cluster: Cluster, share: Share | undefined): readonly string[] {
  if (!share?.keys?.length || declaration?.cluster.s3 === undefined) return [];
  const { volume } = share;
  const allow =
    asDeclared(declaration.cluster, volume).options[allowOption] ??
    volumeByName(cluster, volume)?.volume.options[allowOption];
  return whyUnsafeForObjects(volume, allow, declaration.cluster.servers) === null ? share.allow : [];
}

/** The networks of `before` that none of `after` contains. */
function removedFrom(before: readonly string[], after: readonly string[]): string[] {
  if (before === after) return [];
  const kept = after.flatMap((text) => parseNetwork(text) ?? []);
  return before.filter((text) => {
    const network = parseNetwork(text);
    return network !== null && !kept.some((outer) => isWithinNetwork(network, outer));
  });
}

function nfsRisks(state: State, cluster: Cluster, share: Share, kept: readonly string[]): Risk[] {
  const removed = removedFrom(nfsClients(state, share), kept);
  if (removed.length === 0) return [];
  const isLost = (address: string): boolean =>
    removed.some((each) => isInNetwork(each, address)) && !kept.some((each) => isInNetwork(each, address));
  const gateways = (state.declaration?.cluster.nfs?.gateways ?? []).map((name) => ({
    name,
    clients: connectedTo(cluster, name),
  }));
  const connected = new Set(gateways.flatMap(({ clients }) => clients ?? []).filter(isLost));
  const exported = exportedShares(state, cluster);
  const mounted = cluster.servers.flatMap(({ name, isFresh, state: { report } }) => {
    const mounts = (seen(report.sections.nfsMounts) ?? []).filter(
      ({ path }) => path.split('/')[1] === share.name,
    );
    if (!isFresh || directoriesBehind(mounts, exported).length === 0) return [];
    const addresses = (seen(report.sections.addresses) ?? []).filter(isLost);
    for (const address of addresses) connected.delete(address);
    return addresses.length === 0
      ? []
      : `${name} (${listed(addresses)}) is cut off from the NFS export of ${share.name}: unmount it there first`;
  });
  const others = [...connected]
    .sort()
    .map(
      (address) =>
        `${address} is connected with NFS, and is cut off if it uses ${share.name}: check its mounts first`,
    );
  const unknown = gateways.filter(({ clients }) => clients === null || clients.length >= mostConnected);
  const doubt = `not all NFS clients of ${listed(unknown.map(({ name }) => name))} are known: any client that is no longer allowed is cut off from ${share.name}`;
  return [
    ...[...mounted, ...others].flatMap((sentence) => riskOf('clients-cut-off', sentence)),
    ...riskOf('clients-unknown', unknown.length === 0 ? null : doubt),
  ];
}

/** Null if unknown. */
function connectedTo(cluster: Cluster, gateway: string): readonly string[] | null {
  const server = serverNamed(cluster, gateway);
  const ports = server?.isFresh === true ? seen(server.state.report.sections.ports) : null;
  if (ports === null) return null;
  const listener = ports.find(({ port }) => port === nfsPort);
  return listener === undefined ? [] : (listener.connected ?? null);
}
