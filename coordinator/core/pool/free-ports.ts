// Whether new bricks can start on a server. Without a port, add-brick fails on that server alone, and the pool has two configurations.

import { counted } from '../../../shared/lib/counted.ts';
import { restartGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../cluster/cluster.ts';

/** Infinite if the server reports no limit. */
export function freePortsIn({ sections }: Report): number {
  return seen(sections.ports)?.find((port) => port.freeBrickPorts !== undefined)?.freeBrickPorts ?? Infinity;
}

/** The same by name. Other checks refuse an unknown server. */
export function freePortsOn(cluster: Cluster, name: string): number {
  const server = serverNamed(cluster, name);
  return server === undefined ? Infinity : freePortsIn(server.state.report);
}

/** One sentence with the remedy. */
export function describePortShortage(server: string, free: number): string {
  const ports = free === 0 ? 'no free port' : `only ${counted(free, 'free port')}`;
  return `${server} has ${ports} for new bricks: raise max-port in its /etc/glusterfs/glusterd.vol by twice the number of its bricks or more, open the new ports in your firewalls, and restart glusterd (${restartGlusterd}), which stops its bricks for a moment`;
}
