// Findings about access lists that do not admit the intended clients. Such lists are refused now, but may be stored or set by hand.
import type { MountsState } from '../../../shared/model/configuration/configuration-state.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import { isUnspecified } from '../../../shared/model/share/share-clients.ts';
import { refusingOption } from '../clients/refused-mounts.ts';
import type { KnownNames } from '../clients/volume-access.ts';
import { type Cluster, volumeByName } from '../cluster/cluster.ts';
import { makeFinding } from './make-finding.ts';

/** The `missing` mounts of the host `name` that their volumes refuse. */
export function findShutOutMounts(
  { name, missing }: { readonly name: string; readonly missing: MountsState['mounts'] },
  declared: DeclaredCluster,
  cluster: Cluster,
  known: KnownNames,
): Finding[] {
  return missing.flatMap(({ volume, at }) => {
    const client = declared.clients.find((each) => each.name === name);
    const options = volumeByName(cluster, volume)?.volume.options;
    const option = client && options ? refusingOption(options, client, cluster, known) : null;
    if (option === null) return [];
    const sentence = `${name} cannot mount ${volume} on ${at}, because ${option} of the volume shuts it out: allow ${name} in cluster.toml, or remove the mount`;
    return makeFinding('not-as-declared', `${name}:${at}`, sentence);
  });
}

export function findUnspecifiedClients(shares: readonly Share[]): Finding[] {
  return shares.flatMap(({ name, volume, nfs, allow }) => {
    const address = nfs ? allow.find(isUnspecified) : undefined;
    if (address === undefined) return [];
    const sentence = `${address} in the clients of ${name} admits no host. To list its clients, or 0.0.0.0/0 for all: mortar share allow ${name} --only CLIENT…`;
    return makeFinding('not-as-declared', `${volume}/shares/${name}`, sentence);
  });
}
