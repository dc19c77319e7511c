// Finds declared mounts that the access list of their volume does not admit. This is checked when a declaration is submitted, so a stored one
// still opens. A client passes if any of its addresses, or a name that Mortar cannot resolve, may admit it.
import { type PlacedProblem, pointerOf } from '../../../shared/lib/json-pointer.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { DeclaredCluster, Machine } from '../../../shared/model/declared/declared-cluster.ts';
import { storageAddressOf } from '../../../shared/model/declared/storage-network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';
import { asDeclared } from '../cluster/declared-options.ts';
import { allowOption } from './allow-list.ts';
import {
  type Access,
  accessOf,
  type KnownNames,
  knownNames,
  mayMount,
  rejectOption,
} from './volume-access.ts';

/** The mounts that `declared` itself shuts out, each with the position of the list. */
export function refusedMounts(declared: DeclaredCluster, cluster: Cluster): PlacedProblem[] {
  const known = knownNames(declared, cluster);
  const clients = new Map(declared.clients.map((client) => [client.name, client]));
  return (declared.mounts ?? []).flatMap(({ volume, on, at }) => {
    const index = declared.volumes.findIndex(({ name }) => name === volume);
    const { options } = asDeclared(declared, volume);
    return on.flatMap((name) => {
      const client = clients.get(name);
      const option = client === undefined ? null : refusingOption(options, client, cluster, known);
      if (client === undefined || option === null) return [];
      const fix = option === allowOption ? `add ${storageAddressOf(client)} to` : 'remove it from';
      return {
        pointer: `/volumes/${index}${pointerOf(['options', option])}`,
        sentence: `${name} (${storageAddressOf(client)}) is shut out of ${volume}, but is declared to mount it on ${at}: ${fix} this list, or remove the mount`,
      };
    });
  });
}

/** The one of `options` that keeps `client` from mounting the whole volume; null if none does. */
export function refusingOption(
  options: Readonly<Record<string, string>>,
  client: Machine,
  cluster: Cluster,
  known: KnownNames,
): string | null {
  const address = storageAddressOf(client);
  const others = seen(serverNamed(cluster, client.name)?.state.report.sections.addresses) ?? [];
  const admits = (access: Access, addresses: readonly string[]): boolean =>
    addresses.some((each) => mayMount(access, '/', each, known, () => true));
  const [allowing, rejecting] = listsOf(options);
  if (!admits(allowing, [address, ...others])) return allowOption;
  return admits(rejecting, [address]) ? null : rejectOption;
}

/** A list can have a thousand clients, and is asked for each of them. */
const listsOf = memoize((options: Readonly<Record<string, string>>) => {
  const alone = (option: string): Access => accessOf({ [option]: options[option] ?? '' });
  return [alone(allowOption), alone(rejectOption)] as const;
});
