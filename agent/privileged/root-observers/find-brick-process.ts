// Finds the process of a brick from the pid file written by glusterd, after checking that the process belongs to this brick. After a crash
// the PID may belong to another process. With brick multiplexing one process serves many bricks but names only the first, so any glusterfsd
// is accepted.
import { join } from 'node:path';
import { MortarError, systemCodeOf } from '../../../shared/lib/errors.ts';
import { readTextOrNull } from '../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../shared/runtime/filesystem.ts';
import type { HostEdges } from '../host-edges.ts';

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

/** Returns the running process of `brick`, or null if there is none. Throws MortarError if that is unknown. */
export async function findBrickProcess(
  brick: BrickPlace,
  isMultiplexed: boolean,
  {
    filesystem,
    runDirectory,
    procDirectory,
  }: Pick<HostEdges, 'filesystem' | 'runDirectory' | 'procDirectory'>,
): Promise<BrickProcess | null> {
  const pidFile = `${brick.host}${brick.path.replaceAll('/', '-')}.pid`;
  const text = await readOrEmpty(filesystem, join(runDirectory, 'vols', brick.volume, pidFile));
  if (!/^[1-9][0-9]{0,9}\s*$/.test(text)) return null;
  const pid = Number(text);
  const words = (await readOrEmpty(filesystem, join(procDirectory, `${pid}`, 'cmdline'))).split('\0');
  if (!(words[0] ?? '').endsWith('glusterfsd')) return null;
  if (!isMultiplexed && wordAfter(words, '--brick-name') !== brick.path) return null;
  const port = Number(wordAfter(words, '--brick-port') ?? Number.NaN);
  return { pid, port: Number.isInteger(port) && port > 0 && port < 65_536 ? port : null };
}

function wordAfter(words: readonly string[], option: string): string | undefined {
  const at = words.indexOf(option);
  return at < 0 ? undefined : words[at + 1];
}

/** Returns '' if the file does not exist or its process ended between two reads. Other errors are thrown. */
async function readOrEmpty(filesystem: Filesystem, path: string): Promise<string> {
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
