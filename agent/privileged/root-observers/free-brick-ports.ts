// Counts the ports that glusterd can still give to bricks. Operators often narrow their range for a firewall.
import { ampleBrickPorts, type ListeningPort } from '../../../shared/model/network.ts';
import { type PortEdges, type PortRange, readGlusterdPorts } from '../glusterd-ports.ts';
import type { HostEdges } from '../host-edges.ts';
import { hasMultiplexing } from '../read-store.ts';

/** Returns a function that adds `freeBrickPorts` to the sockets of glusterd. */
export function createPortCounter(
  edges: PortEdges & Pick<HostEdges, 'storeDirectory'>,
): (ports: ListeningPort[]) => Promise<ListeningPort[]> {
  /** glusterd reads its file only at its start, so an edit counts from then on. */
  let known: { pid: number; range: PortRange | undefined } | undefined;

  async function countFree(pid: number, ports: readonly ListeningPort[]): Promise<number | null> {
    if (known?.pid !== pid) {
      const [, range] = await readGlusterdPorts(edges);
      known = { pid, range };
    }
    if (known.range === undefined) return null;
    const [first, last] = known.range;
    const taken = new Set(ports.map(({ port }) => port).filter((port) => port >= first && port <= last));
    const free = last - first + 1 - taken.size;
    return free >= ampleBrickPorts || (await hasMultiplexing(edges)) ? null : free;
  }

  return async (ports) => {
    const pid = ports.find(({ process }) => process === 'glusterd')?.pid;
    // A file that cannot be read must not hide the ports.
    const freeBrickPorts = pid == null ? null : await countFree(pid, ports).catch(() => null);
    if (freeBrickPorts === null) return ports;
    return ports.map((port) => (port.pid === pid ? { ...port, freeBrickPorts } : port));
  };
}
