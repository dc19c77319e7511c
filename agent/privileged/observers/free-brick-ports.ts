// Finds the range of ports that glusterd gives to bricks, and counts the free ones. Operators often narrow it for a firewall.
import { join } from 'node:path';
import { describeError } from '../../../shared/lib/errors.ts';
import type { ListeningPort } from '../../../shared/model/report/network.ts';
import { readTextFile, readTextOrNull, writeFileDurably } from '../../../shared/runtime/files.ts';
import { type PortEdges, type PortRange, readGlusterdPorts } from '../gluster/glusterd-ports.ts';
import { hasMultiplexing } from '../gluster/read-store.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { readSocketTables } from '../host/look-at-ports.ts';
import { parseLocalPorts } from '../host/parse-sockets.ts';

type CounterEdges = PortEdges &
  Pick<HostEdges, 'log' | 'procDirectory' | 'stateDirectory' | 'storeDirectory'>;

/** A larger range is not counted: no server runs that many brick processes. */
const ampleBrickPorts = 2_000;
const maxBytes = 1024;

/** Returns a function that adds `brickRange` and `freeBrickPorts` to the sockets of glusterd. */
export function createPortCounter(edges: CounterEdges): (ports: ListeningPort[]) => Promise<ListeningPort[]> {
  let known: { pid: number; range: PortRange | null } | undefined;
  let lastProblem: string | null = null;

  async function readRange(pid: number): Promise<PortRange | null> {
    if (known?.pid !== pid) known = { pid, range: await rangeOf(pid, edges) };
    return known.range;
  }

  async function countFree([first, last]: PortRange): Promise<number | null> {
    if (last - first >= ampleBrickPorts || (await hasMultiplexing(edges))) return null;
    // glusterd takes no port with any socket. Those of a stopped brick remain for a minute.
    const taken = parseLocalPorts(await readSocketTables(edges.procDirectory));
    return last - first + 1 - [...taken].filter((port) => port >= first && port <= last).length;
  }

  /** A file that cannot be read must not hide the ports, or fill the log. */
  function warnOnce(error: unknown): null {
    const problem = describeError(error);
    if (problem !== lastProblem)
      edges.log.warn({ error: problem }, 'cannot count the free brick ports, so plans do not check them');
    lastProblem = problem;
    return null;
  }

  return async (ports) => {
    const pid = ports.find(({ process }) => process === 'glusterd')?.pid;
    const range = pid == null ? null : await readRange(pid).catch(warnOnce);
    if (range === null) return ports;
    const freeBrickPorts = await countFree(range).catch(warnOnce);
    const found = {
      brickRange: { first: range[0], last: range[1] },
      ...(freeBrickPorts !== null && { freeBrickPorts }),
    };
    return ports.map((port) => (port.pid === pid ? { ...port, ...found } : port));
  };
}

/**
 * The brick ports of the glusterd with this PID; null if it has none. It reads its file only at its start, so the range is stored, as
 * `BOOT-ID/PID FIRST LAST`.
 */
async function rangeOf(pid: number, edges: CounterEdges): Promise<PortRange | null> {
  const { filesystem, log, procDirectory, stateDirectory } = edges;
  const bootId = await readTextFile(filesystem, join(procDirectory, 'sys/kernel/random/boot_id'), {
    maxBytes,
  });
  const run = `${bootId.trim()}/${pid}`;
  const path = join(stateDirectory, 'brick-ports');
  const stored = /^(\S+) (\d+) (\d+)$/.exec((await readTextOrNull(filesystem, path, maxBytes)) ?? '');
  if (stored?.[1] === run) return [Number(stored[2]), Number(stored[3])];
  const [, range] = await readGlusterdPorts(edges);
  if (range === undefined) return null;
  await writeFileDurably(filesystem, path, [run, ...range].join(' '), { mode: 0o600 }).catch((error) =>
    log.warn({ error: describeError(error) }, `cannot write ${path}`),
  );
  return range;
}
