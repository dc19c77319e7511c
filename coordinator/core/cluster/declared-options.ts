// The options of a declared volume: those of its table, sharding if its type requires it, and the hosts that may mount it as one value.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import { type DeclaredVolume, typeOf } from '../../../shared/model/declared/declared-volumes.ts';
import { storedValue } from '../../../shared/model/volume/volume-options.ts';
import { entriesOfClients, entriesOfServers, mountHostsOf } from './declared-access.ts';
import type { State } from './state.ts';

export interface WantedOption {
  readonly option: string;
  readonly value: string;
}

/** The declared options in Gluster's format, sorted by name. */
export function declaredOptions(cluster: DeclaredCluster, volume: DeclaredVolume): readonly WantedOption[] {
  return optionsOf(volume, cluster);
}

const optionsOf = memoize((volume: DeclaredVolume, cluster: DeclaredCluster): readonly WantedOption[] => {
  const options = new Map(Object.entries(volume.options));
  if (typeOf(volume).isSharded && !options.has('features.shard')) options.set('features.shard', 'on');
  if (volume.allow !== undefined) options.set('auth.allow', authAllow(cluster, volume.name, volume.allow));
  return sortedByText(options, ([option]) => option).map(([option, value]) => ({
    option,
    value: storedValue(option, value),
  }));
});

function authAllow(cluster: DeclaredCluster, volume: string, allow: readonly string[]): string {
  const others = entriesOfClients(cluster, [...mountHostsOf(cluster, volume), ...allow]);
  return [...new Set([...entriesOfServers(cluster.servers), ...others])].sort(compareText).join(',');
}

/** The clients that the declaration names for `volume`, in the form of auth.allow; undefined if it leaves them alone. */
export function declaredClients(
  cluster: DeclaredCluster,
  { allow, options }: DeclaredVolume,
): string | undefined {
  return allow === undefined ? options['auth.allow'] : entriesOfClients(cluster, allow).join(',');
}

/** The declared volume of that name. */
export function declaredVolume(
  { declaration }: Pick<State, 'declaration'>,
  name: string,
): DeclaredVolume | undefined {
  return declaration === null ? undefined : byName(declaration.cluster.volumes).get(name);
}

const byName = memoize(
  (volumes: readonly DeclaredVolume[]) =>
    new Map<string, DeclaredVolume>(volumes.map((each) => [each.name, each])),
);

/** The options that the declaration gives the volume of that name; none if it is not declared. */
export function asDeclared(
  cluster: DeclaredCluster | null,
  name: string,
): { options: Record<string, string> } {
  return { options: (cluster && optionsByVolume(cluster).get(name)) ?? {} };
}

export function isOptionDeclared({ declaration }: State, volume: string, option: string): boolean {
  return option in asDeclared(declaration?.cluster ?? null, volume).options;
}

const optionsByVolume = memoize((cluster: DeclaredCluster) => {
  const recordOf = (volume: DeclaredVolume) =>
    Object.fromEntries(declaredOptions(cluster, volume).map(({ option, value }) => [option, value]));
  return new Map<string, Record<string, string>>(
    cluster.volumes.map((volume) => [volume.name, recordOf(volume)]),
  );
});
