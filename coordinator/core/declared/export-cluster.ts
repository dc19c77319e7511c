// Exports the existing cluster as a declaration: the previous declaration and all other reporting servers, with the address by which all
// servers reach them, and their slots. If servers disagree about a value, it is left out and reported, not guessed.
import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, whyUnreachable } from '../../../shared/lib/ip-address.ts';
import { type DeclaredCluster, machinesOf, namesOf } from '../../../shared/model/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import { hasFailed, seen } from '../../../shared/model/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { listed } from '../cluster/wording.ts';
import { exportMounts } from './export-mounts.ts';
import { slotsToDeclare } from './export-slots.ts';
import { exportVolumes } from './export-volumes.ts';

interface Exported {
  readonly cluster: DeclaredCluster;
  /** What was left out, one sentence each. */
  readonly omissions: readonly string[];
}

/** `cluster` as a declaration; `declared` is the previous one. */
export function exportCluster(declared: DeclaredCluster | null, cluster: Cluster): Exported {
  const leftOutMachines: string[] = [];
  const known = new Set<string>(declared === null ? [] : machinesOf(declared).flatMap(namesOf));
  const answers = answersByName(cluster);
  const peerNames = namesByPeer(cluster);
  const servers = [...(declared?.servers ?? [])];
  const clients = [...(declared?.clients ?? [])];
  const leftOutSlots: string[] = [];
  for (const server of cluster.servers) {
    const { name, role, zone } = server;
    if (known.has(name)) continue;
    const address = addressOf(name, answers);
    if ('why' in address) {
      leftOutMachines.push(`${name} is left out: ${address.why}`);
      continue;
    }
    const aliases = aliasesOf(server, address.found, answers, peerNames).filter((alias) => !known.has(alias));
    for (const each of [name, ...aliases]) known.add(each);
    const machine = { name, address: address.found, aliases };
    if (role === 'client') {
      clients.push(machine);
      continue;
    }
    const withSlots = slotsToDeclare(zone === null ? machine : { ...machine, zone }, cluster);
    servers.push(withSlots.server);
    leftOutSlots.push(...withSlots.omissions);
  }
  const { volumes, omissions: leftOutVolumes } = exportVolumes(declared?.volumes ?? [], cluster);
  const exported: DeclaredCluster = {
    servers: sortedByText(servers, ({ name }) => name),
    clients: sortedByText(clients, ({ name }) => name),
    ...(declared?.firewall === undefined ? {} : { firewall: declared.firewall }),
    ...(declared?.nfs === undefined ? {} : { nfs: declared.nfs }),
    ...(declared?.s3 === undefined ? {} : { s3: declared.s3 }),
    volumes,
    configuration: declared?.configuration ?? { drift: 'repair' },
  };
  const { mounts, omissions: leftOutMounts } = exportMounts(declared?.mounts ?? [], cluster, exported);
  const omissions = [
    ...leftOutMachines,
    ...leftOutSlots,
    ...leftOutMounts,
    ...leftOutVolumes,
    ...unknownParts(cluster),
  ];
  return { cluster: mounts.length === 0 ? exported : { ...exported, mounts }, omissions };
}

/** What may exist, but could not be read. */
function unknownParts(cluster: Cluster): string[] {
  return cluster.servers.flatMap((server) => {
    const { name, state } = server;
    const why = whyVolumesUnknown(cluster, server);
    const unread = (['slots', 'mounts'] as const).filter((part) => {
      const section = state.report.sections[part];
      return section !== undefined && hasFailed(section);
    });
    return [
      ...unread.map((part) => `${part} of ${name} may be left out: they could not be read`),
      ...(why === null ? [] : [`volumes may be left out: ${why}`]),
    ];
  });
}

/** How each online server resolves each name: server, then addresses. */
type Answers = ReadonlyMap<string, { readonly server: string; readonly addresses: readonly string[] }[]>;

function answersByName(cluster: Cluster): Answers {
  const answers = new Map<string, { server: string; addresses: readonly string[] }[]>();
  const unreachable = new Map<string, boolean>();
  const isUsable = (address: string): boolean => {
    const known = unreachable.get(address) ?? whyUnreachable(address) !== null;
    unreachable.set(address, known);
    return !known;
  };
  for (const server of cluster.servers) {
    if (!server.isFresh) continue;
    for (const { name, addresses } of seen(server.state.report.sections.names) ?? []) {
      const usable = addresses.filter(isUsable);
      // A server that resolves its own name only to the loopback address does not show how others reach it.
      if (usable.length === 0 && addresses.some(isLoopbackAddress)) continue;
      const answer = { server: server.name, addresses: usable };
      const given = answers.get(name);
      if (given === undefined) answers.set(name, [answer]);
      else given.push(answer);
    }
  }
  return answers;
}

/** The address of `name` that all servers agree on, or a clause that says why there is none. */
function addressOf(name: string, answers: Answers): { found: string } | { why: string } {
  const given = answers.get(name) ?? [];
  if (given.length === 0) return { why: 'no server resolves its name to an address that others could reach' };
  const isCommon = (address: string) => given.every(({ addresses }) => addresses.includes(address));
  const common = given[0]?.addresses.filter(isCommon) ?? [];
  const [found, ...more] = common.sort(compareText);
  if (found === undefined) {
    const parts = given.map(({ server, addresses }) => `${listed(addresses) || 'nothing'} on ${server}`);
    return { why: `its name is ${listed(parts)}` };
  }
  return more.length > 0 ? { why: `its name has several addresses: ${listed(common)}` } : { found };
}

/** The names of each peer in Gluster, by its UUID. They are collected once for all servers, because each server lists all others. */
function namesByPeer({ servers }: Cluster): ReadonlyMap<string, ReadonlySet<string>> {
  const names = new Map<string, Set<string>>();
  const note = (uuid: string, name: string) => {
    const known = names.get(uuid);
    if (known === undefined) names.set(uuid, new Set([name]));
    else known.add(name);
  };
  for (const { gluster } of servers)
    for (const { uuid, hostNames } of gluster?.peers ?? []) for (const name of hostNames) note(uuid, name);
  // The servers of a pool share one volumes object.
  for (const volumes of new Set(servers.map(({ gluster }) => gluster?.volumes ?? [])))
    for (const { bricks } of volumes) for (const { peer, host } of bricks) note(peer, host);
  return names;
}

/** The other names of this server in Gluster, if they have the same address. */
function aliasesOf(
  { name, gluster }: ClusterServer,
  address: string,
  answers: Answers,
  peerNames: ReadonlyMap<string, ReadonlySet<string>>,
): ServerName[] {
  return [...(peerNames.get(gluster?.uuid ?? '') ?? [])]
    .filter((each) => each !== name && isName(each))
    .filter((each) => {
      const found = addressOf(each, answers);
      return 'found' in found && found.found === address;
    })
    .sort(compareText) as ServerName[];
}

/** Peers may be known by an address or a name in capitals, which cannot be declared. */
function isName(text: string): boolean {
  return /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(text) && !/^[0-9.]+$/.test(text);
}
