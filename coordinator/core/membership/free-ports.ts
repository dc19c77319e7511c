// Whether new bricks can start on a server. Without a port, add-brick fails on that server alone, and the pool has two configurations.
import { counted } from '../../../shared/lib/counted.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { Report } from '../../../shared/model/report.ts';
import { seen } from '../../../shared/model/section.ts';
import type { ClusterServer } from '../cluster/cluster.ts';

/** Infinite if the server reports no limit. */
export const freePortsIn = memoize(
  ({ sections }: Report): number =>
    seen(sections.ports)?.find((port) => port.freeBrickPorts !== undefined)?.freeBrickPorts ?? Infinity,
);

/** Why `count` more bricks cannot start on the server, in one sentence; null if they can. */
export function whyShortOfPorts(server: ClusterServer | null | undefined, count: number): string | null {
  if (server == null) return null;
  const free = freePortsIn(server.state.report);
  if (free >= count) return null;
  const ports = free === 0 ? 'no free port' : `only ${counted(free, 'free port')}`;
  return `${server.name} has ${ports} for ${counted(count, 'new brick')}: raise max-port in its /etc/glusterfs/glusterd.vol, then restart glusterd`;
}
