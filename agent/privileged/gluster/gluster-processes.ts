// Finds the processes of bricks and daemons from the pid files that glusterd writes. After a crash the PID may belong to another
// process, so its command line is checked. With brick multiplexing one process serves many bricks but names only the first, so any glusterfsd
// is accepted.
import { join, resolve } from 'node:path';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { readTextOrNull } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { hasOpen } from '../host/open-files.ts';

/** The kernel limits a command line to 6 MiB, and the process may be any program. */
const maxBytes = 8 * 1024 * 1024;

export interface BrickProcess {
  pid: number;
  port: number | null;
}

export interface BrickPlace {
  volume: string;
  host: string;
  path: string;
}

export type ProcessEdges = Pick<HostEdges, 'filesystem' | 'runDirectory' | 'procDirectory'>;

/** In the run directory. */
export function brickPidFile({ volume, host, path }: BrickPlace): string {
  return join('vols', volume, `${host}${path.replaceAll('/', '-')}.pid`);
}

export function healDaemonPidFile(volume: string): string {
  return `shd/${volume}/${volume}-shd.pid`;
}

/** Returns the running process of `brick`, or null if there is none. Throws MortarError if that is unknown. */
export async function findBrickProcess(
  brick: BrickPlace,
  isMultiplexed: boolean,
  edges: ProcessEdges,
): Promise<BrickProcess | null> {
  const found = await readProcess(brickPidFile(brick), edges);
  if (found === null) return null;
  const { pid, words } = found;
  if (!(words[0] ?? '').endsWith('glusterfsd')) return null;
  const isNamed = wordAfter(words, '--brick-name') === brick.path;
  // A process still serves all its bricks after multiplexing was turned off. It keeps the directory of each one open.
  if (!isMultiplexed && !isNamed && !hasOpen(edges.procDirectory, pid, brick.path)) return null;
  const port = Number(wordAfter(words, '--brick-port') ?? Number.NaN);
  return { pid, port: Number.isInteger(port) && port > 0 && port < 65_536 ? port : null };
}

/** Whether the quota daemon runs; null if glusterd has not created its directory. Throws MortarError if its files cannot be read. */
export async function isQuotaDaemonUp(edges: ProcessEdges): Promise<boolean | null> {
  const found = await readProcess('quotad/quotad.pid', edges);
  return found === null
    ? downOrUnknown('quotad', edges)
    : wordAfter(found.words, '--volfile-id') === 'gluster/quotad';
}

/**
 * The same for the self-heal daemon of `volume`. One process serves many volumes but names only the first. get-state is no help: it
 * shows all volumes as served once the daemon was restarted for one of them.
 */
export async function isHealDaemonUp(volume: string, edges: ProcessEdges): Promise<boolean | null> {
  return (await findHealDaemon(volume, edges)) !== null || downOrUnknown(`shd/${volume}`, edges);
}

/** The PID of the self-heal daemon that glusterd knows for `volume`; null if it does not run. */
export async function findHealDaemon(volume: string, edges: ProcessEdges): Promise<number | null> {
  const found = await readProcess(healDaemonPidFile(volume), edges);
  return found !== null && wordAfter(found.words, '--process-name') === 'glustershd' ? found.pid : null;
}

/** glusterd deletes the pid file of a daemon that it stops or cannot restart, but keeps the directory. */
async function downOrUnknown(directory: string, edges: ProcessEdges): Promise<false | null> {
  const files = await edges.filesystem.readdir(join(edges.runDirectory, directory)).catch(() => null);
  return files === null ? null : false;
}

/** The last process of a rebalance or removal of `volume` on the server with that UUID; null if there was none. Throws as above. */
export async function findRebalanceProcess(
  volume: string,
  uuid: string,
  edges: ProcessEdges & Pick<HostEdges, 'storeDirectory'>,
): Promise<{ pid: number; isUp: boolean; logFile: string | undefined } | null> {
  const found = await readProcess(
    join(edges.storeDirectory, 'vols', volume, 'rebalance', `${uuid}.pid`),
    edges,
  );
  return (
    found && {
      pid: found.pid,
      isUp: wordAfter(found.words, '--volfile-id') === `rebalance/${volume}`,
      logFile: wordAfter(found.words, '-l'),
    }
  );
}

/**
 * The PID in `pidFile`, which is absolute or in the run directory, with its command line. That is empty if the process has ended. Null if
 * the file has no PID.
 */
async function readProcess(
  pidFile: string,
  edges: ProcessEdges,
): Promise<{ pid: number; words: string[] } | null> {
  const text = await readOrEmpty(edges.filesystem, resolve(edges.runDirectory, pidFile));
  if (!/^[1-9][0-9]{0,9}\s*$/.test(text)) return null;
  const pid = Number(text);
  return { pid, words: await readCommandLine(pid, edges) };
}

export async function readCommandLine(
  pid: number,
  { filesystem, procDirectory }: ProcessEdges,
): Promise<string[]> {
  return (await readOrEmpty(filesystem, join(procDirectory, `${pid}`, 'cmdline'))).split('\0');
}

export function wordAfter(words: readonly string[], option: string): string | undefined {
  const at = words.indexOf(option);
  return at < 0 ? undefined : words[at + 1];
}

/** Returns '' if the file does not exist or its process ended between two reads. Other errors are thrown. */
export async function readOrEmpty(filesystem: Filesystem, path: string): Promise<string> {
  try {
    return (await readTextOrNull(filesystem, path, maxBytes)) ?? '';
  } catch (error) {
    if (hasEnded(error)) return '';
    throw error;
  }
}

function hasEnded(error: unknown): boolean {
  return error instanceof MortarError && systemCodeOf(error.cause) === 'ESRCH';
}
