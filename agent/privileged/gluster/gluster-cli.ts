// Runs the gluster program: the reads, and the single function for changes. Arguments are always passed as a list, with --mode=script.

import { resolve } from 'node:path';
import { errorCodeOf, MortarError } from '../../../shared/lib/errors.ts';
import { restartGlusterd } from '../../../shared/model/findings/glusterd-commands.ts';
import { type CommandResult, onOneLine, type RunCommand } from '../../../shared/runtime/run-command.ts';
import type { RefusalKind } from './classify-error.ts';
import { parseClientList } from './parse-client-list.ts';
import { parseOutcome } from './parse-outcome.ts';
import { parseTaskStatus, type TaskReport } from './parse-task-status.ts';
import { parseVolumeInfo, type VolumeInfo } from './parse-volume-info.ts';
import {
  type BrickStatus,
  parseBrickStatus,
  parseVolumeStatus,
  type VolumeProcesses,
} from './parse-volume-status.ts';
import { type GlusterdState, readState, type StateEdges } from './read-state.ts';
import { badOutput, maxOutputCharacters, quote, requireSize } from './strict-text.ts';

/** glusterd may not respond for 10 s while it starts a rebalance. The agent waits 30 s, so it still receives this error. */
const readTimeoutMs = 25_000;
/** The CLI gives up after 120 s, and its own error message is more useful than a kill. */
const changeTimeoutMs = 150_000;
const maxOutputBytes = 2 * maxOutputCharacters;
/** There is one line per failing server, and the first lines are sufficient. */
const maxMessageChars = 1_000;
/**
 * The CLI begins each command by asking a Python program whether geo-replication is installed, which takes five times as long as
 * `get-state`. Only the commands for geo-replication need the answer.
 */
const withoutPython = { PYTHON: 'true' };

/** Gluster's response to a change; `unknown` if it was not received or may be incomplete. */
export interface ChangeAnswer {
  kind: 'accepted' | 'busy' | 'failed' | 'unknown';
  /** Gluster's message on one line. */
  message: string;
}

export interface GlusterCli {
  /** Throws MortarError: `command-failed`, `command-timed-out`, `bad-output`. */
  readState(): Promise<GlusterdState>;
  readVersion(): Promise<string>;
  /** The version for reports, which is only read again after the program was replaced. */
  knownVersion(): Promise<string>;
  /** Null if the volume does not exist. Throws as readState does. */
  readVolume(name: string): Promise<VolumeInfo | null>;
  /** Returns the volume's rebalance, or the removal of `bricks` (HOST:PATH). Takes the volume's lock; throws as readState does. */
  readTask(volume: string, bricks: readonly string[] | null): Promise<TaskReport>;
  /** Takes the volume's lock; throws as readState does. */
  readProcesses(volume: string): Promise<VolumeProcesses>;
  /** The bricks on connected servers. Takes the volume's lock; throws as readState does. */
  readBricks(volume: string): Promise<BrickStatus[]>;
  /** The kinds of its clients. Takes the volume's lock; throws as readState does. */
  readClients(volume: string): Promise<string[]>;
  /** Runs `gluster ARGS`. Throws MortarError('command-failed') only if the program could not be started. */
  change(args: readonly string[]): Promise<ChangeAnswer>;
}

export interface GlusterCliEdges extends Omit<StateEdges, 'read' | 'wordsOf'> {
  runCommand: RunCommand;
  /** A name in the PATH, or an absolute path. */
  command: string;
}

export function createGlusterCli(edges: GlusterCliEdges): GlusterCli {
  const installedCommand = resolve('/usr/sbin', edges.command);
  let newest: { readonly inode: number | null; readonly version: string } | null = null;

  async function read(what: string, args: readonly string[]): Promise<CommandResult> {
    const result = await runGluster(args, readTimeoutMs, edges);
    if (!result.isTimedOut) return result;
    throw new MortarError('command-timed-out', `no response from ${what} within ${readTimeoutMs / 1000}s`);
  }

  async function readVolume(name: string): Promise<VolumeInfo | null> {
    const { stdout } = await read('volume info', ['--xml', 'volume', 'info', name]);
    try {
      const { read: volumes, unread } = parseVolumeInfo(stdout);
      const found = volumes.find((volume) => volume.name === name);
      const [problem] = unread;
      if (found === undefined && problem !== undefined) throw badOutput(problem.problem);
      return found ?? null;
    } catch (error) {
      if (errorCodeOf(error) === 'not-found') return null;
      throw error;
    }
  }

  async function readTask(volume: string, bricks: readonly string[] | null): Promise<TaskReport> {
    const kind = bricks === null ? 'rebalance' : 'remove-brick';
    const words = ['--xml', 'volume', kind, volume, ...(bricks ?? []), 'status'];
    return parseTaskStatus((await read(`${kind} status`, words)).stdout, kind);
  }

  async function readProcesses(volume: string): Promise<VolumeProcesses> {
    return parseVolumeStatus((await read('volume status', ['--xml', 'volume', 'status', volume])).stdout);
  }

  async function readBricks(volume: string): Promise<BrickStatus[]> {
    return parseBrickStatus(
      (await read('volume status', ['--xml', 'volume', 'status', volume, 'detail'])).stdout,
    );
  }

  async function readClients(volume: string): Promise<string[]> {
    const { stdout, stderr } = await read('volume status', ['volume', 'status', volume, 'client-list']);
    const hasOnlineBrick = (await readBricks(volume)).some((brick) => brick.isUp);
    return parseClientList(stdout + stderr, hasOnlineBrick);
  }

  async function readVersion(): Promise<string> {
    return parseVersion((await read('gluster --version', ['--version'])).stdout);
  }

  /** Each start of the program takes longer than anything else in a look. */
  async function knownVersion(): Promise<string> {
    const inode = await edges.filesystem.lstat(installedCommand).then(
      (stats) => stats.ino ?? null,
      () => null,
    );
    if (inode !== null && newest?.inode === inode) return newest.version;
    const version = await readVersion();
    newest = { inode, version };
    return version;
  }

  return {
    readState: () => readState({ ...edges, read, wordsOf }),
    readVersion,
    knownVersion,
    readVolume,
    readTask,
    readProcesses,
    readBricks,
    readClients,
    change: (args) => requestChange(args, edges),
  };
}

export function runGluster(
  args: readonly string[],
  timeoutMs: number,
  { runCommand, command }: Pick<GlusterCliEdges, 'runCommand' | 'command'>,
): Promise<CommandResult> {
  return runCommand({
    file: command,
    args: ['--mode=script', ...args],
    ...(!args.includes('geo-replication') && { env: withoutPython }),
    timeoutMs,
    maxOutputBytes,
  });
}

/** As `GlusterCli.change`. */
export async function requestChange(
  args: readonly string[],
  edges: Pick<GlusterCliEdges, 'runCommand' | 'command'>,
): Promise<ChangeAnswer> {
  let result: CommandResult;
  try {
    result = await runGluster(['--xml', ...args], changeTimeoutMs, edges);
  } catch (error) {
    if (errorCodeOf(error) !== 'output-too-large') throw error;
    return { kind: 'unknown', message: 'the output of gluster is too large' };
  }
  if (result.isTimedOut) {
    return { kind: 'unknown', message: `no response from gluster within ${changeTimeoutMs / 1000}s` };
  }
  return answerIn(result);
}

/** glusterd misses the end of a rebalance that is over before it has connected to its process. It then refuses all changes of the volume. */
const missedEnd = `. If no rebalance is running, the glusterd that refuses has missed its end. A restart stops its bricks for a moment. Run there: ${restartGlusterd}`;

function answerIn(result: CommandResult): ChangeAnswer {
  try {
    const outcome = parseOutcome(result.stdout, result.stderr);
    if (outcome.ok) return { kind: 'accepted', message: 'Gluster reported success' };
    const hint = /\brebalance is in progress|^Rebalance on \S+ is already started/i.test(outcome.text)
      ? missedEnd
      : '';
    return {
      kind: answerKinds[outcome.kind],
      message: `Gluster: ${onOneLine(outcome.text, maxMessageChars)}${hint}`,
    };
  } catch {
    // Unreadable output does not show whether the change was made; the caller checks the actual state.
    return { kind: 'unknown', message: `unexpected output of gluster: ${wordsOf(result)}` };
  }
}

/** `busy` means that nothing happened and the cause is temporary, so the change can be retried. */
const answerKinds: Readonly<Record<RefusalKind, ChangeAnswer['kind']>> = {
  uncertain: 'unknown',
  busy: 'busy',
  // The CLI also prints this if glusterd dies before it responds; some servers may have the change then.
  'daemon-down': 'unknown',
  'task-running': 'busy',
  'peer-unavailable': 'busy',
  already: 'failed',
  'brick-in-use': 'failed',
  // Usually caused by an earlier attempt of the same step. The directories are created again and the step is retried.
  'brick-marked': 'busy',
  'unknown-volume': 'failed',
  refused: 'failed',
};

function wordsOf({ stdout, stderr, code, signal }: CommandResult): string {
  return (
    onOneLine(stderr.trim() || stdout, maxMessageChars) || `it ended with ${signal ?? code} without a message`
  );
}

/** Returns the version on the first line ("glusterfs 10.3" → "10.3", also "11.1" or "10.3rc1"). Throws `bad-output`. */
export function parseVersion(text: string): string {
  requireSize(text, 'gluster --version');
  const version = /^glusterfs ([0-9]+(?:\.[0-9]+)+(?:[a-z]+[0-9]+)?)\n/.exec(text)?.[1];
  if (version) return version;
  throw badOutput(`gluster --version begins with ${quote(text.split('\n', 1)[0] ?? '')}`);
}
