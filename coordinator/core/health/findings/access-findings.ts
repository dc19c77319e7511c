// Findings about access lists that admit other hosts than the intended ones.

import type { MountsState } from '../../../../shared/model/configuration/configuration-state.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { isUnspecified } from '../../../../shared/model/share/share-clients.ts';
import { ownHostsOption } from '../../../../shared/model/volume/unsettable-options.ts';
import { allowOption } from '../../clients/allow-list.ts';
import { type AccessSituation, accessUpdates, isOpenOnPurpose } from '../../clients/kept-access.ts';
import { refusingOption } from '../../clients/refused-mounts.ts';
import { isOpen, type KnownNames } from '../../clients/volume-access.ts';
import { type Cluster, type ClusterVolume, volumeByName } from '../../cluster/cluster.ts';
import { sharesIn } from '../../cluster/space/share-use.ts';
import type { State } from '../../cluster/state.ts';
import { listNames } from '../../cluster/wording.ts';
import { makeFinding } from '../make-finding.ts';

export function accessFindings(state: State, cluster: Cluster): Finding[] {
  return cluster.volumes.flatMap((volume) => [
    ...findOpen(state, volume),
    ...findBehind({ state, cluster, volume }),
  ]);
}

function findOpen({ shares }: State, { volume }: ClusterVolume): Finding[] {
  if (volume.status !== 'started' || !isOpen(volume)) return [];
  const { name, options } = volume;
  const exposed = sharesIn(shares, name).filter(({ allow }) => allow.length > 0);
  if (exposed.length === 0)
    return isOpenOnPurpose(options) ? [] : [makeFinding('volume-open', name, `any host can mount ${name}`)];
  const sentence = `any host can mount ${name}, and so reach the files of ${listNames(exposed)}`;
  return [makeFinding('volume-open', name, sentence, { as: 'shares' })];
}

function findBehind(situation: AccessSituation): Finding[] {
  const { name } = situation.volume.volume;
  const sentence = `the list of hosts that may mount ${name} does not match its servers and declared mounts yet`;
  return accessUpdates(situation).length === 0 ? [] : [makeFinding('allow-list-behind', name, sentence)];
}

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
    // `allow-list-behind` covers a list that Mortar keeps.
    if (option === null || (option === allowOption && options?.[ownHostsOption] !== undefined)) return [];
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
