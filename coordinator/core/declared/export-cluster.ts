// Exports the existing cluster as a declaration: the previous declaration and all other reporting servers, with the address by which all
// servers reach them, and their slots. If servers disagree about a value, it is left out and reported, not guessed.

import { sortedByText } from '../../../shared/lib/compare-text.ts';
import {
  type DeclaredCluster,
  machinesOf,
  namesOf,
} from '../../../shared/model/declared/declared-cluster.ts';
import { hasFailed } from '../../../shared/model/report/section.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { whyVolumesUnknown } from '../cluster/unknown-volumes.ts';
import { exportMachine } from './export-machine.ts';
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
    const machine = exportMachine(server, cluster, known);
    if ('why' in machine) {
      leftOutMachines.push(`${name} is left out: ${machine.why}`);
      continue;
    }
    for (const each of namesOf(machine)) known.add(each);
    if (role === 'client') {
      clients.push(machine);
      continue;
    }
    const withSlots = slotsToDeclare(zone === null ? machine : { ...machine, zone }, cluster);
    servers.push(withSlots.server);
    leftOutSlots.push(...withSlots.omissions);
  }
  const { volumes, omissions: leftOutVolumes } = exportVolumes(
    { declaration: declared && { cluster: declared, changedAt: 0 } },
    cluster,
  );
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
    const unread = (['slots', 'mounts'] as const).filter((part) => hasFailed(state.report.sections[part]));
    return [
      ...unread.map((part) => `${part} of ${name} may be left out: they could not be read`),
      ...(why === null ? [] : [`volumes may be left out: ${why}`]),
    ];
  });
}
