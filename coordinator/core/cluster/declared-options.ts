// The options of a declared volume: those of its table, sharding if its type requires it, and the list of allowed clients as one value. The
// servers themselves are always allowed, by address and by name (allow-list.ts), because glusterd, the self-heal daemons and quota mount
// volumes too.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  type DeclaredCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredVolume, typeOf } from '../../../shared/model/declared/declared-volumes.ts';
import { declaredAddressesOf } from '../../../shared/model/declared/storage-network.ts';
import { whyNeverSet } from '../../../shared/model/volume/unsettable-options.ts';
import { storedValue } from '../../../shared/model/volume/volume-options.ts';

export interface WantedOption {
  readonly option: string;
  readonly value: string;
}

/**
 * All declared options that can be set, in Gluster's format, sorted by name. Others may remain from an earlier version that accepted them.
 */
export function declaredOptions(cluster: DeclaredCluster, volume: DeclaredVolume): readonly WantedOption[] {
  return optionsOf(volume, cluster);
}

const optionsOf = memoize((volume: DeclaredVolume, cluster: DeclaredCluster): readonly WantedOption[] => {
  const options = new Map(Object.entries(volume.options));
  if (typeOf(volume).isSharded && !options.has('features.shard')) options.set('features.shard', 'on');
  if (volume.allow !== undefined) options.set('auth.allow', authAllow(cluster, volume.allow));
  return sortedByText(options, ([option]) => option)
    .filter(([option, value]) => whyNeverSet(volume.name, option, value) === null)
    .map(([option, value]) => ({ option, value: storedValue(option, value) }));
});

function authAllow(cluster: DeclaredCluster, allow: readonly string[]): string {
  const addresses = new Map<string, string[]>(
    machinesOf(cluster).flatMap((machine) =>
      namesOf(machine).map((name) => [name, declaredAddressesOf(machine)]),
    ),
  );
  const servers = cluster.servers.flatMap((server) => [...declaredAddressesOf(server), ...namesOf(server)]);
  const others = allow.flatMap((each) => addresses.get(each) ?? each);
  return [...new Set([...servers, ...others])].sort(compareText).join(',');
}

/** The options that the declaration gives the volume of that name; none if it is not declared. */
export function asDeclared(
  cluster: DeclaredCluster | null,
  name: string,
): { options: Record<string, string> } {
  return { options: (cluster && optionsByVolume(cluster).get(name)) ?? {} };
}

const optionsByVolume = memoize((cluster: DeclaredCluster) => {
  const recordOf = (volume: DeclaredVolume) =>
    Object.fromEntries(declaredOptions(cluster, volume).map(({ option, value }) => [option, value]));
  return new Map<string, Record<string, string>>(
    cluster.volumes.map((volume) => [volume.name, recordOf(volume)]),
  );
});
