// Lists the listening TCP ports of this server and the clients of Gluster and NFS, from /proc alone. Sockets with an unknown owner are
// included.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { compareText } from '../../../shared/lib/compare-text.ts';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { type ListeningPort, mostConnected } from '../../../shared/model/report/network.ts';
import { createSocketOwners } from './find-socket-owners.ts';
import {
  type Connection,
  parseConnections,
  parseListeningSockets,
  parseQueuedPorts,
} from './parse-sockets.ts';

/** The limit of a report. */
const maxPorts = 2_000;

/** The kernel answers probes for a process that hangs, and queues them. A working one empties the queue at once. */
const leastQueued = 5;
const acceptLimitMs = 1_000;

const ofGluster: ReadonlySet<string | undefined> = new Set(['glusterd', 'glusterfsd']);
const withClients: ReadonlySet<string | undefined> = new Set([...ofGluster, 'ganesha.nfsd']);

/** Returns every listening TCP socket of this server, sorted by port; at most 2,000. Throws MortarError('bad-output'). */
export async function lookAtPorts(
  procDirectory = '/proc',
  findOwners = createSocketOwners(procDirectory),
): Promise<ListeningPort[]> {
  const [tcp, tcp6] = [await readTable(procDirectory, 'tcp'), await readTable(procDirectory, 'tcp6')];
  const sockets = [...parseListeningSockets(tcp, 'tcp'), ...parseListeningSockets(tcp6, 'tcp6')];
  const connections = [...parseConnections(tcp, 'tcp'), ...parseConnections(tcp6, 'tcp6')];
  const peersOn = indexPeers(connections);
  const owners = findOwners(new Set(sockets.map((socket) => socket.inode)));
  const glusterPorts = sockets
    .filter(({ inode }) => ofGluster.has(owners.get(inode)?.name))
    .map(({ port }) => port);
  const queued = parseQueuedPorts(tcp + tcp6, leastQueued).intersection(new Set(glusterPorts));
  const stalled = await stillQueued(queued, procDirectory);
  const glusterd = [...owners.values()].find((owner) => owner?.name === 'glusterd');
  const start = glusterd && (await readStart(glusterd.pid, procDirectory));
  return sockets
    .slice(0, maxPorts)
    .map(({ inode, ...socket }) => {
      const owner = owners.get(inode);
      const connected = withClients.has(owner?.name) ? { connected: peersOn(socket.port) } : {};
      return {
        ...socket,
        pid: owner?.pid ?? null,
        process: owner?.name ?? null,
        ...connected,
        ...(owner?.pid === glusterd?.pid && start),
        ...(stalled.has(socket.port) && { isStalled: true }),
      };
    })
    .sort(
      (a, b) => a.port - b.port || compareText(a.address, b.address) || compareText(a.protocol, b.protocol),
    );
}

/** Empty if the process has just ended. proc_pid_stat(5) has the start in hundredths of a second since the boot. */
async function readStart(pid: number, procDirectory: string): Promise<Pick<ListeningPort, 'startedAt'>> {
  const read = (name: string): Promise<string> => readFile(join(procDirectory, name), 'utf8').catch(() => '');
  const ticks = /.*\) (?:\S+ ){19}(\d+)/.exec(await read(`${pid}/stat`))?.[1];
  const bootedAt = /^btime (\d+)/m.exec(await read('stat'))?.[1];
  return ticks && bootedAt ? { startedAt: Number(bootedAt) * 1_000 + Number(ticks) * 10 } : {};
}

/** Many clients connect at the same moment when a brick starts, so one look proves nothing. */
async function stillQueued(ports: ReadonlySet<number>, procDirectory: string): Promise<ReadonlySet<number>> {
  if (ports.size === 0) return ports;
  await delay(acceptLimitMs);
  return ports.intersection(parseQueuedPorts(await readSocketTables(procDirectory), leastQueued));
}

/** The text of /proc/net/tcp and tcp6. */
export async function readSocketTables(procDirectory: string): Promise<string> {
  return (await readTable(procDirectory, 'tcp')) + (await readTable(procDirectory, 'tcp6'));
}

/** Returns a function that lists the other hosts that are connected to a port. A server may have ten thousand connections. */
function indexPeers(connections: readonly Connection[]): (port: number) => string[] {
  const peersOf = (some: readonly Connection[]) => new Set(some.map(({ peer }) => peer));
  const loopback = new Set([...peersOf(connections)].filter(isLoopbackAddress));
  const byPort = Map.groupBy(connections, ({ port }) => port);
  return (port) => [...peersOf(byPort.get(port) ?? []).difference(loopback)].sort().slice(0, mostConnected);
}

async function readTable(procDirectory: string, protocol: 'tcp' | 'tcp6'): Promise<string> {
  const path = join(procDirectory, 'net', protocol);
  try {
    return await readFile(path, 'utf8');
  } catch (error) {
    // A kernel without IPv6 has no tcp6.
    if (protocol === 'tcp6' && systemCodeOf(error) === 'ENOENT') return '';
    throw new MortarError('bad-output', `cannot read ${path}`, { cause: error });
  }
}
