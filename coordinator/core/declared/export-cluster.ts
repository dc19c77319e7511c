// Exports the existing cluster as a declaration: the previous declaration and all other reporting servers, with the address by which all
// servers reach them, and their slots. If servers disagree about a value, it is left out and reported, not guessed.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, whyUnreachable } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import {
  type DeclaredCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { listed } from '../cluster/wording.ts';
import { namesInGluster } from '../pool/known-names.ts';
import { commonAddresses, resolvedNames } from '../pool/resolved-names.ts';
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
  const servers = [...(declared?.servers ?? [])];
  const clients = [...(declared?.clients ?? [])];
  const leftOutSlots: string[] = [];
  for (const server of cluster.servers) {
    const { name, role, zone } = server;
    if (known.has(name)) continue;
    const address = addressOf(name, cluster);
    if ('why' in address) {
      leftOutMachines.push(`${name} is left out: ${address.why}`);
      continue;
    }
    const aliases = aliasesOf(server, address.found, cluster).filter((alias) => !known.has(alias));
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

/** The address of `name` that all servers agree on, or a clause that says why there is none. */
function addressOf(name: string, cluster: Cluster): { found: string } | { why: string } {
  const { distinct, answersTo } = resolvedNames(cluster);
  const given = (distinct.get(name) ?? []).flatMap((answer) => withUsableAddresses(answer) ?? []);
  if (given.length === 0) return { why: 'no server resolves its name to an address that others could reach' };
  const common = commonAddresses(given).sort(compareText);
  const [found, ...more] = common;
  if (found === undefined) {
    const parts = answersTo(name).flatMap(({ server, answer }) => {
      const usable = withUsableAddresses(answer);
      return usable === null ? [] : `${listed(usable.addresses) || 'nothing'} on ${server}`;
    });
    return { why: `its name is ${listed(parts)}` };
  }
  return more.length > 0 ? { why: `its name has several addresses: ${listed(common)}` } : { found };
}

/** Null if a server resolves the name only to the loopback address, which does not show how others reach it. */
const withUsableAddresses = memoize((answer: NameResolution): NameResolution | null => {
  const addresses = answer.addresses.filter((address) => whyUnreachable(address) === null);
  return addresses.length === 0 && answer.addresses.some(isLoopbackAddress) ? null : { ...answer, addresses };
});

/** The other names of this server in Gluster, if they have the same address. */
function aliasesOf({ name, gluster }: ClusterServer, address: string, cluster: Cluster): ServerName[] {
  return (gluster === null ? [] : namesInGluster(cluster, gluster.uuid))
    .filter((each) => each !== name && isName(each))
    .filter((each) => {
      const found = addressOf(each, cluster);
      return 'found' in found && found.found === address;
    })
    .sort(compareText) as ServerName[];
}

/** Peers may be known by an address or a name in capitals, which cannot be declared. */
function isName(text: string): boolean {
  return /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/.test(text) && !/^[0-9.]+$/.test(text);
}
