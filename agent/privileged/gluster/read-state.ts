// Reads the state of glusterd even if `get-state` fails. GlusterFS 10 and later have no word for the state of a rebalanced volume whose
// brick was replaced or reset. get-state then fails for all volumes on every server until a volume is rebalanced again. `volume info`,
// `peer status` and glusterd's files contain the same data, and need no lock either.

import { join } from 'node:path';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { keepLast } from '../../../shared/lib/memoize.ts';
import { describeFailure } from '../../../shared/runtime/failures.ts';
import { readTextFile, readTextOrNull } from '../../../shared/runtime/files.ts';
import type { CommandResult } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host/host-edges.ts';
import { classifyError } from './classify-error.ts';
import {
  type GetState,
  parseCutState,
  parseGetState,
  type StateRebalance,
  type StateVolume,
} from './parse-get-state.ts';
import { parsePeerStatus } from './parse-peer-status.ts';
import { parseGlusterdInfo, parseNodeState } from './parse-store.ts';
import { parseVolumeInfo, type VolumeInfo } from './parse-volume-info.ts';
import type { Entries } from './read-each.ts';
import { readPoolOptions } from './read-store.ts';
import { maxOutputCharacters } from './strict-text.ts';

export type GlusterdState = GetState & {
  /** Why get-state failed; null if it succeeded. */
  problem: string | null;
};

export interface StateEdges extends Pick<HostEdges, 'filesystem' | 'storeDirectory'> {
  /** For the files that get-state writes. glusterd must see it at the same path, and only root may write to it. */
  workDirectory: string;
  /** Runs `gluster ARGS`; throws MortarError('command-timed-out'). */
  read(what: string, args: readonly string[]): Promise<CommandResult>;
  /** Returns the output of a program on one line. */
  wordsOf(result: CommandResult): string;
}

const maxBytes = 2 * maxOutputCharacters;
const maxNodeStateBytes = 1024 * 1024;

/** Throws MortarError: `command-failed` if glusterd does not respond, `command-timed-out`, `bad-output`. */
export async function readState(edges: StateEdges): Promise<GlusterdState> {
  const { text, problem } = await dumpState(edges);
  let whole: GetState | null = null;
  let why = problem;
  try {
    if (problem === null) whole = parseGetState(text);
  } catch (error) {
    why = describeFailure(error);
  }
  if (whole?.unread.every(({ kind }) => kind === 'peer')) return { ...whole, problem: null };
  try {
    const volumes = await readVolumes(edges);
    return { ...withVolumes(whole ?? (await readMembers(text, edges)), volumes), problem: why };
  } catch (error) {
    if (whole !== null) return { ...whole, problem: null };
    const code = problem === null ? errorCodeOf(error) : 'command-failed';
    throw new MortarError(code, `get-state: ${why}; ${describeFailure(error)}`);
  }
}

/** Returns the output of get-state, which may be incomplete, and why it failed, or null. Throws if glusterd does not respond at all. */
async function dumpState(edges: StateEdges): Promise<{ text: string; problem: string | null }> {
  const { filesystem, workDirectory } = edges;
  const directory = join(workDirectory, `get-state-${filesystem.randomName()}`);
  try {
    // On a full disk only get-state fails; the other sources still work.
    await filesystem.mkdir(directory, { mode: 0o700 });
  } catch (error) {
    return { text: '', problem: describeFailure(error) };
  }
  try {
    const result = await edges.read('get-state', ['get-state', 'odir', directory, 'file', 'state']);
    const words = edges.wordsOf(result);
    if (result.code !== 0 && classifyError(words) === 'daemon-down')
      throw new MortarError('command-failed', `get-state: ${words}`);
    const text = (await readTextOrNull(filesystem, join(directory, 'state'), maxBytes)) ?? '';
    return { text, problem: result.code === 0 ? null : words };
  } finally {
    await filesystem.rm(directory, { recursive: true, force: true });
  }
}

/** Returns glusterd's own data and its peers, from the output of get-state if possible, else from separate commands. */
async function readMembers(text: string, edges: StateEdges): Promise<GetState> {
  try {
    const cut = parseCutState(text);
    if (cut !== null) return cut;
  } catch (error) {
    // The output is damaged or missing, so the peers are requested separately.
    if (!(error instanceof MortarError)) throw error;
  }
  const info = await readTextFile(edges.filesystem, join(edges.storeDirectory, 'glusterd.info'), {
    maxBytes,
  });
  const { stdout } = await edges.read('peer status', ['--xml', 'peer', 'status']);
  const { read, unread } = parsePeerStatus(stdout);
  return { ...parseGlusterdInfo(info), peers: read, volumes: [], isQuotaServed: null, unread };
}

/** With hundreds of volumes, parsing takes seconds. */
const parseVolumes = keepLast(parseVolumeInfo);

async function readVolumes(edges: StateEdges): Promise<Entries<StateVolume>> {
  const { stdout } = await edges.read('volume info', ['--xml', 'volume', 'info']);
  const { read, unread } = parseVolumes(stdout);
  // The options of a volume include those of the whole pool, which glusterd stores in a separate file.
  const ofPool = await readPoolOptions(edges);
  const volumes: StateVolume[] = [];
  for (const volume of read) {
    const options = Object.entries(volume.options).filter(([option]) => !ofPool.has(option));
    const rebalance = await readTask(volume, edges);
    volumes.push({ ...volume, options: Object.fromEntries(options), rebalance });
  }
  return { read: volumes, unread };
}

/** Returns the text of the file in which glusterd stores the last task of a volume. */
export function readNodeState(
  volume: string,
  { filesystem, storeDirectory }: Pick<StateEdges, 'filesystem' | 'storeDirectory'>,
): Promise<string> {
  const path = join(storeDirectory, 'vols', volume, 'node_state.info');
  return readTextFile(filesystem, path, { maxBytes: maxNodeStateBytes });
}

/** If the task cannot be read, it is unknown whether it is running. */
async function readTask({ name }: VolumeInfo, edges: StateEdges) {
  const unknown: StateRebalance = {
    id: null,
    status: 'unknown',
    failures: 0,
    skipped: 0,
    files: null,
    bytes: null,
    isReset: false,
  };
  try {
    return parseNodeState(await readNodeState(name, edges));
  } catch (error) {
    if (error instanceof MortarError) return unknown;
    throw error;
  }
}

/** Adds the volumes that are only in `others` to `state`. Volumes that neither source could read stay in `unread`. */
function withVolumes(state: GetState, others: Entries<StateVolume>): GetState {
  const known = new Set(state.volumes.map(({ id }) => id));
  return {
    ...state,
    volumes: [...state.volumes, ...others.read.filter(({ id }) => !known.has(id))],
    unread: [
      ...state.unread.filter(({ kind }) => kind === 'peer'),
      ...others.unread.filter(({ id }) => id === null || !known.has(id)),
    ],
  };
}
