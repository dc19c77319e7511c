// Has the reader run a task, in a process of its own: the memory of mortar-privileged does not grow, and a call that hangs on a disk
// blocks a process that can be abandoned. A request and its answer are one line of JSON each.
import { spawn } from 'node:child_process';
import { type ErrorCode, MortarError } from '../../../shared/lib/errors.ts';
import { settlesWithin } from '../../../shared/runtime/delay.ts';
import {
  commandEnvironment,
  onOneLine,
  type RunCommand,
  stopGroup,
} from '../../../shared/runtime/run-command.ts';
import { runInUnit } from '../host/run-in-unit.ts';

// biome-ignore lint/suspicious/noEmptyInterface: the table in reader/tasks.ts adds its rows.
export interface Tasks {}
export type TaskName = keyof Tasks;
export type InputOf<Name extends TaskName> = Parameters<Tasks[Name]>[0];
export type ResultOf<Name extends TaskName> = Awaited<ReturnType<Tasks[Name]>>;

export interface TaskLimits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  /** Default: 4 MiB. */
  readonly maxOutputBytes?: number;
  /** It reads only when no other process needs the disk. */
  readonly isIdle?: boolean;
  /** For a task that mounts or needs the network: it runs in a unit with these further settings. */
  readonly unit?: readonly string[];
}

/** Throws MortarError: that of the task, or 'command-timed-out'. */
export type RunTask = <Name extends TaskName>(
  task: Name,
  input: InputOf<Name>,
  limits: TaskLimits,
) => Promise<ResultOf<Name>>;

export interface WithReader {
  readonly runTask: RunTask;
}

export interface Answer {
  readonly result?: unknown;
  readonly error?: { readonly code: ErrorCode; readonly message: string };
  /** Whether the task has ended well and left nothing open, so that its process can take another one. */
  readonly isReusable: boolean;
}

export const readerProgram = '/usr/lib/mortar/reader.mjs';

/** These keep it small: else the engine takes a batch of entries for long-lived. */
export const readerOptions = [
  '--max-semi-space-size=1',
  '--max-old-space-size=256',
  '--heap-growing-percent=25',
  '--no-allocation-site-pretenuring',
  '--single-threaded',
];

/** A start costs as much as reading thousands of entries, so a reader waits this long for another task. */
const lingerMs = 3_000;
/** A process that takes longer to end hangs in the kernel. */
const exitMs = 2_000;
const usualOutputBytes = 4 * 1024 ** 2;

export function createTaskRunner(runCommand: RunCommand, program = readerProgram): RunTask {
  const command = [process.execPath, ...readerOptions, program];
  /** The last one of each priority that has become free. */
  const waiting = new Map<boolean, Reader>();
  /** The brick of each reader that was killed and has not ended. Further ones would only hang beside it. */
  const hanging = new Map<Reader, unknown>();

  function take(isIdle: boolean): Reader {
    const reader = waiting.get(isIdle);
    waiting.delete(isIdle);
    if (reader?.isReady()) return reader;
    // With the idle policy for the CPU too, a busy server would delay its start for minutes.
    return startReader(isIdle ? ['ionice', '--class=idle', ...command] : command);
  }

  async function askReader(request: string, brick: unknown, limits: TaskLimits): Promise<Answer> {
    const { isIdle = false } = limits;
    const reader = take(isIdle);
    let isReusable = false;
    try {
      const answer = answerIn(await reader.ask(request, limits));
      isReusable = answer.isReusable;
      return answer;
    } finally {
      if (isReusable) {
        reader.linger();
        waiting.set(isIdle, reader);
      } else {
        await reader.kill();
        if (reader.isAlive() && brick !== undefined) hanging.set(reader, brick);
      }
    }
  }

  async function askUnit(input: string, limits: TaskLimits): Promise<Answer> {
    const { timeoutMs, signal, maxOutputBytes = usualOutputBytes, unit = [] } = limits;
    const { ok, said, stdout } = await runInUnit(
      {
        script: 'exec "$@"',
        args: command,
        properties: ['PrivateTmp=yes', ...unit],
        timeoutMs,
        maxOutputBytes,
      },
      (start) => runCommand({ input, ...(signal && { signal }), ...start }),
    );
    if (!ok) throw stopped(said);
    return answerIn(stdout);
  }

  return async (task, input, limits) => {
    const { brick } = Object(input) as { brick?: unknown };
    for (const reader of hanging.keys()) if (!reader.isAlive()) hanging.delete(reader);
    if ([...hanging.values()].includes(brick))
      throw new MortarError('command-timed-out', `the disk of ${brick} does not respond`);
    if (limits.signal?.aborted) throw stopped();
    const request = `${JSON.stringify({ task, input })}\n`;
    const { result, error } = await (limits.unit
      ? askUnit(request, limits)
      : askReader(request, brick, limits));
    if (error !== undefined) throw new MortarError(error.code, error.message);
    return result as never;
  };
}

interface Reader {
  /** Returns the line of the answer. Throws MortarError. */
  ask(request: string, limits: TaskLimits): Promise<string>;
  isAlive(): boolean;
  isReady(): boolean;
  /** Closes its input unless another request follows soon. It ends then, as it does when this process dies. */
  linger(): void;
  kill(): Promise<void>;
}

function startReader([file = '', ...args]: readonly string[]): Reader {
  const child = spawn(file, args, { cwd: '/', env: commandEnvironment, detached: true });
  const ended = Promise.withResolvers<void>();
  let [isAlive, said] = [true, ''];
  let timer: NodeJS.Timeout | undefined;
  let onOutput: (chunk: Buffer) => void = () => {};
  let onClose: () => void = () => {};
  const note = (text: unknown): void => {
    said = `${said}${text}`.slice(0, 1_000);
  };
  child.on('error', note).stdin.on('error', () => {});
  child.stderr.on('data', note);
  child.stdout.on('data', (chunk: Buffer) => onOutput(chunk));
  const end = (): void => {
    isAlive = false;
    ended.resolve();
  };
  child
    .on('exit', end)
    .on('error', end)
    .on('close', () => onClose());

  return {
    async ask(request, { timeoutMs, signal, maxOutputBytes = usualOutputBytes }) {
      const outcome = Promise.withResolvers<string | MortarError>();
      const chunks: Buffer[] = [];
      let bytes = 0;
      onClose = () => outcome.resolve(stopped(onOneLine(said, 500)));
      onOutput = (chunk) => {
        bytes += chunk.length;
        if (bytes > maxOutputBytes)
          return outcome.resolve(
            new MortarError('output-too-large', `the reader wrote more than ${maxOutputBytes} bytes`),
          );
        chunks.push(chunk);
        if (chunk.includes('\n')) outcome.resolve(Buffer.concat(chunks.splice(0)).toString());
      };
      clearTimeout(timer);
      child.stdin.write(request);
      const line = await settlesWithin(outcome.promise, timeoutMs, signal);
      if (typeof line === 'string') return line;
      if (line !== undefined || signal?.aborted) throw line ?? stopped();
      throw new MortarError('command-timed-out', `the reader has not ended within ${timeoutMs / 1000}s`);
    },
    isAlive: () => isAlive,
    isReady: () => isAlive && child.stdin.writable,
    linger() {
      timer = setTimeout(() => child.stdin.end(), lingerMs).unref();
    },
    async kill() {
      if (isAlive && child.pid !== undefined) await stopGroup(child.pid);
      await settlesWithin(ended.promise, exitMs);
    },
  };
}

function answerIn(line: string): Answer {
  try {
    return JSON.parse(line);
  } catch (cause) {
    throw new MortarError('command-failed', 'the answer of the reader is incomplete', { cause });
  }
}

function stopped(said = ''): MortarError {
  return new MortarError('command-failed', said || 'the program was stopped');
}
