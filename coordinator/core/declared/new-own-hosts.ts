// The hosts that a declaration adds to the lists that Mortar keeps (clients/kept-access.ts). A repair adds them after the declaration is
// applied, so no piece of its work shows them.
import type { Parts } from '../../../shared/lib/in-parts.ts';
import { machinesOf, namesOf } from '../../../shared/model/declared/declared-cluster.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import { allowOption } from '../clients/allow-list.ts';
import { declaredIn, missingOwnHosts } from '../clients/kept-access.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listed } from '../cluster/wording.ts';
import type { DeclarationChange } from './declaration-change.ts';

export function* newOwnHosts(before: State, after: State, cluster: Cluster): Parts<DeclarationChange[]> {
  const volumesOf = new Map<string, string[]>();
  for (const volume of cluster.volumes) {
    yield;
    const missing = missingOwnHosts({ state: after, cluster, volume });
    if (missing.size === 0) continue;
    for (const entry of missing.difference(missingOwnHosts({ state: before, cluster, volume })))
      volumesOf.getOrInsert(entry, []).push(volume.volume.name);
  }
  return machinesOf(declaredIn(after)).flatMap((machine) => {
    const entries = [
      ...new Set([...declaredAddressesOf(machine), ...namesOf(machine)]).intersection(volumesOf),
    ];
    const volumes = [...new Set(entries.flatMap((entry) => volumesOf.get(entry) ?? []))];
    const sentence = `${machine.name} is added to ${allowOption} of ${listed(volumes)} as ${listed(entries)}`;
    return entries.length === 0 ? [] : { kind: 'add', subject: machine.name, sentence };
  });
}
