// Runs a program with a list of arguments, never through a shell. The program gets its own process group, which is stopped as a whole:
// `gluster` has child processes, and a remaining one would keep its lock.
import { type ChildProcess, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { MortarError, systemCodeOf } from '../lib/errors.ts';
import { delay, settlesWithin } from './delay.ts';

export interface Command {
  /** A name to look up in the fixed PATH, or an absolute path. */
  file: string;
  args: readonly string[];
  timeoutMs: number;
  /** Limit for standard output and standard error together. */
  maxOutputBytes: number;
  input?: string;
  /** Discards standard error. For a program that prints many expected errors, each of which would wake this process. */
  ignoresStderr?: boolean;
  /** Does not wait for child processes that keep the output open. Only for output that shows its own end, as JSON does. */
  leavesChildren?: boolean;
  /** Added to PATH and LC_ALL. The environment of this process is not inherited. */
  env?: Readonly<Record<string, string>>;
  /** Stops the command when it aborts. */
  signal?: AbortSignal;
}

export interface CommandResult {
  /** Null if a signal or the time limit ended the program. With any number, the output is complete. */
  code: number | null;
  signal: NodeJS.Signals | null;
  stdout: string;
  stderr: string;
  /** Whether the program was stopped at its time limit. Its work may or may not be complete. */
  isTimedOut: boolean;
  durationMs: number;
}

export type RunCommand = typeof runCommand;

/** Debian's PATH for root, because mkfs, ip and nft are in sbin. */
const commandPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
export const commandEnvironment = { PATH: commandPath, LC_ALL: 'C' };
/** The time between SIGTERM and SIGKILL. */
const graceMs = 2_000;
/** How often a stopping group is checked. Most programs exit within a few ms of SIGTERM. */
const lookEveryMs = 20;

/**
 * Runs `command` and returns its result, whatever the exit code is. Throws MortarError: `command-failed` if it cannot be started or
 * read or `signal` aborted, `output-too-large` if it wrote too much and was stopped.
 */
export async function runCommand(command: Command): Promise<CommandResult> {
  if (command.signal?.aborted) throw aborted(command);
  const startedAt = performance.now();
  const child = spawn(command.file, [...command.args], {
    cwd: '/',
    env: { ...commandEnvironment, ...command.env },
    detached: true,
    stdio: [
      command.input === undefined ? 'ignore' : 'pipe',
      'pipe',
      command.ignoresStderr ? 'ignore' : 'pipe',
    ],
  });
  const output = collectOutput(child, command.maxOutputBytes);
  const exit = waitForExit(child, command);
  if (child.stdin) feed(child.stdin, command.input);

  const end = Promise.race([
    Promise.allSettled([exit])
      .then(() => (command.leavesChildren ? undefined : output.written()))
      .then(() => 'ended' as const),
    output.tooLarge.then(() => 'too-large' as const),
  ]);
  const cause =
    (await settlesWithin(end, command.timeoutMs, command.signal)) ??
    (command.signal?.aborted ? 'aborted' : 'timed-out');
  if (cause !== 'ended' && child.pid !== undefined) await stopGroup(child.pid);

  const { code, signal } = cause === 'ended' ? await exit : await exitAfterStop(exit);
  await output.drained();
  if (cause === 'aborted') throw aborted(command);
  if (output.error())
    throw new MortarError('command-failed', `cannot read the output of ${describe(command)}`, {
      cause: output.error(),
    });
  // The last bytes can arrive after the exit.
  if (output.isTooLarge()) {
    throw new MortarError(
      'output-too-large',
      `${describe(command)} wrote more than ${command.maxOutputBytes} bytes and was stopped`,
    );
  }
  return {
    // A program may answer SIGTERM with exit code 0.
    code: cause === 'timed-out' ? null : code,
    signal,
    stdout: output.stdout(),
    stderr: output.stderr(),
    isTimedOut: cause === 'timed-out',
    durationMs: performance.now() - startedAt,
  };
}

/** Returns the output of a program on one line, with at most `maxChars`. */
export function onOneLine(text: string, maxChars: number): string {
  return text
    .trim()
    .replaceAll(/\s*\n\s*/g, '; ')
    .slice(0, maxChars);
}

function waitForExit(child: ChildProcess, command: Command) {
  return new Promise<{ code: number | null; signal: NodeJS.Signals | null }>((resolve, reject) => {
    child.once('error', (cause) =>
      reject(new MortarError('command-failed', `cannot run ${describe(command)}`, { cause })),
    );
    child.once('exit', (code, signal) => resolve({ code, signal }));
  });
}

/** A program that survives SIGKILL hangs in the kernel. The caller must not wait for it. */
async function exitAfterStop(exit: ReturnType<typeof waitForExit>) {
  return (await settlesWithin(exit, graceMs)) ?? { code: null, signal: 'SIGKILL' as const };
}

function feed(stdin: Writable, input: string | undefined): void {
  // It is not an error if a program does not read its input. The exit code shows the result.
  stdin.on('error', () => stdin.destroy());
  stdin.end(input);
}

function collectOutput(child: ChildProcess, maxBytes: number) {
  const chunks = { stdout: [] as Buffer[], stderr: [] as Buffer[] };
  const tooLarge = Promise.withResolvers<void>();
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()));
  const isOpen = (): boolean => child.stdout?.readable === true || child.stderr?.readable === true;
  let bytes = 0;
  let error: Error | undefined;
  for (const name of ['stdout', 'stderr'] as const) {
    child[name]?.on('error', (cause) => {
      error = cause;
    });
    child[name]?.on('data', (chunk: Buffer) => {
      bytes += chunk.byteLength;
      if (bytes > maxBytes) tooLarge.resolve();
      else chunks[name].push(chunk);
    });
  }
  return {
    tooLarge: tooLarge.promise,
    isTooLarge: () => bytes > maxBytes,
    error: () => error,
    /** Waits for the processes of the group that can still write. A daemon has left the group, and may keep the pipes open for ever. */
    async written(): Promise<void> {
      while (isOpen() && child.pid !== undefined && signalGroup(child.pid, 0))
        await settlesWithin(closed, lookEveryMs);
    },
    /** Reads until the pipes are closed or empty. A timer cannot show that: after a stall of this process, it fires before they are read. */
    async drained(): Promise<void> {
      let before = -1;
      while (isOpen() && before < bytes && bytes <= maxBytes) {
        before = bytes;
        // The event loop polls the pipes between these two.
        await setImmediate();
        await setImmediate();
      }
      child.stdout?.destroy();
      child.stderr?.destroy();
    },
    stdout: () => Buffer.concat(chunks.stdout).toString('utf8'),
    stderr: () => Buffer.concat(chunks.stderr).toString('utf8'),
  };
}

/**
 * Sends SIGTERM to the whole group `pid`, and after a delay SIGKILL to the rest. The ID cannot belong to other processes: the kernel does
 * not reuse the ID of an existing group, and an empty group ends the loop.
 */
export async function stopGroup(pid: number): Promise<void> {
  const killAt = performance.now() + graceMs;
  let isThere = signalGroup(pid, 'SIGTERM');
  while (isThere && performance.now() < killAt) {
    await delay(lookEveryMs);
    isThere = signalGroup(pid, 0);
  }
  if (isThere) signalGroup(pid, 'SIGKILL');
}

/** Sends `signal` to the group. Returns whether any process received it. */
function signalGroup(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(-pid, signal);
  } catch (error) {
    if (['ESRCH', 'EPERM'].includes(systemCodeOf(error) ?? '')) return false;
    throw error;
  }
}

function aborted(command: Command): MortarError {
  return new MortarError('command-failed', `${describe(command)} was stopped, because its caller was`);
}

/** At most 200 characters, which is enough to identify a command. */
function describe(command: Command): string {
  const line = [command.file, ...command.args].join(' ');
  return line.length > 200 ? `${line.slice(0, 199)}…` : line;
}
