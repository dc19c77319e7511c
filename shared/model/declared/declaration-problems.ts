// Checks a declared cluster for problems that a schema cannot detect, PURE: duplicate names, addresses and disks, and addresses that other
// hosts cannot reach. Used for the file and again in the API.
import { didYouMean } from '../../lib/did-you-mean.ts';
import { normalizeAddress, whyUnreachable } from '../../lib/ip-address.ts';
import { type PlacedProblem, problemAt } from '../../lib/json-pointer.ts';
import { whyNoNetwork } from '../share/share-clients.ts';
import { type DeclaredCluster, machinesOf, namesOf } from './declared-cluster.ts';
import { slotProblems } from './declared-disks.ts';
import { mountProblems } from './declared-mounts.ts';
import { nfsProblems } from './declared-nfs.ts';
import { s3Problems } from './declared-s3.ts';
import { shareProblems } from './declared-shares.ts';
import { volumeProblems } from './declared-volumes.ts';

/** Returns all problems of `cluster`. Empty if it can be applied. */
export function declarationProblems(cluster: DeclaredCluster): PlacedProblem[] {
  const problems: PlacedProblem[] = [];
  /** The first owner of each name and address. */
  const names = new Map<string, string>();
  const addresses = new Map<string, string>();

  const takeName = (name: string, owner: string, pointer: string): void => {
    const taken = names.get(name);
    const sentence = taken === undefined ? whyNoName(name) : `the name ${name} is ${taken} already`;
    if (sentence !== null) problems.push({ pointer, sentence });
    else names.set(name, owner);
  };
  const takeAddress = (address: string, name: string, pointer: string): void => {
    const key = normalizeAddress(address);
    const owner = key === null ? undefined : addresses.get(key);
    const sentence =
      owner === undefined ? whyUnreachable(address) : `the address ${address} is that of ${owner} already`;
    if (sentence !== null) problems.push({ pointer, sentence });
    else if (key !== null) addresses.set(key, name);
  };

  for (const list of ['servers', 'clients'] as const) {
    for (const [index, { name, address }] of cluster[list].entries()) {
      takeName(name, `that of ${list}[${index}]`, `/${list}/${index}/name`);
      takeAddress(address, name, `/${list}/${index}/address`);
    }
  }
  // After all canonical names, so a conflict is always reported for the alias.
  for (const list of ['servers', 'clients'] as const) {
    for (const [index, { name, aliases, address, storage_name, storage_address = address }] of cluster[
      list
    ].entries()) {
      if (storage_address !== address)
        takeAddress(storage_address, name, `/${list}/${index}/storage_address`);
      if (storage_name !== undefined)
        takeName(storage_name, `the storage name of ${name}`, `/${list}/${index}/storage_name`);
      for (const [at, alias] of aliases.entries()) {
        takeName(alias, `an alias of ${name}`, `/${list}/${index}/aliases/${at}`);
      }
    }
  }
  const slots = cluster.servers.flatMap((server, index) => slotProblems(server, `/servers/${index}`));
  return [
    ...problems,
    ...slots,
    ...volumeProblems(cluster.volumes, new Set(machinesOf(cluster).flatMap(namesOf))),
    ...firewallProblems(cluster),
    ...mountProblems(cluster.mounts ?? [], machinesOf(cluster)),
    ...nfsProblems(cluster),
    ...s3Problems(cluster),
    ...shareProblems(cluster.shares ?? []),
  ];
}

function firewallProblems({ firewall, servers, clients }: DeclaredCluster): PlacedProblem[] {
  const machines = new Set([...servers, ...clients].map(({ name }) => name));
  const allowed = (firewall?.allow ?? []).flatMap((text, index) =>
    problemAt(`/firewall/allow/${index}`, whyNoNetwork(text)),
  );
  const strangers = (firewall?.nats_on ?? []).flatMap((name, index) => {
    if (machines.has(name)) return [];
    const sentence = `no host called ${name} is declared${didYouMean(name, [...machines])}`;
    return [{ pointer: `/firewall/nats_on/${index}`, sentence }];
  });
  return [...allowed, ...strangers];
}

/** `localhost` must keep its meaning, and resolvers treat a name that looks like an address as an address. */
function whyNoName(name: string): string | null {
  if (/^(localhost|ip6-.*)(\..*)?$/.test(name))
    return `every host uses ${name} for itself, so it cannot be declared`;
  return /^[0-9.]+$/.test(name) ? `${name} is an address, not a name` : null;
}
