// Reads a large text without blocking the caller. Parsers and schemas need seconds and hundreds of MiB for it, so they get a process of their
// own with limits. A thread would not do: when one allocation far exceeds its heap, Node ends the whole process.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { formatBytes } from '../../lib/bytes.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MortarError } from '../../lib/errors.ts';
import { createInTurn } from '../../lib/in-turn.ts';
import { type YamlLimits, yamlLimits } from '../../lib/input-limits.ts';
import { ConfigError } from '../config-file.ts';

export type Format = 'TOML' | 'JSON' | 'YAML';

export interface ReaderOptions {
  /** For a file of the host with secrets. Errors quote nothing of the text, and it does not wait for other texts. */
  readonly isSecret?: boolean;
  /** Default: those of the coordinator. */
  readonly limits?: YamlLimits;
  /** Ends the wait and the reading. */
  readonly signal?: AbortSignal;
}

interface Reading extends ReaderOptions {
  /** The file of a program that calls `answerAsReader`. */
  readonly program: string;
  /** Only used in errors. */
  readonly path: string;
  readonly format: Format;
}

/** Texts that wait, and the one that is being read. All of them should be read within the limit of time, and YAML is the slowest. */
const mostQueued = { TOML: 16, JSON: 16, YAML: 4 };
const queue = { length: 0, inTurn: createInTurn() };

/**
 * Returns the answer of a reader to `request`. Throws ConfigError if it runs out of memory, the reason of `signal`, or MortarError:
 * `rate-limited` if other texts are in the way, `command-timed-out` if it takes too long alone.
 */
export async function askReader<Answer>(request: object, reading: Reading): Promise<Answer> {
  const { path, format, isSecret = false, limits = yamlLimits.coordinator, signal } = reading;
  const deadline = AbortSignal.timeout(limits.timeMs);
  const end = AbortSignal.any(signal === undefined ? [deadline] : [deadline, signal]);
  const read = (): Promise<Answer> => runReader(request, reading, limits.heapBytes, end);
  const hasToWait = !isSecret && queue.length > 0;
  try {
    return await (isSecret ? read() : inTurn(read, mostQueued[format], end));
  } catch (error) {
    signal?.throwIfAborted();
    if (!deadline.aborted) throw error;
    if (hasToWait) throw new MortarError('rate-limited', 'other files were being read; try again later');
    const remedy = isSecret || format !== 'YAML' ? 'try again' : 'try again, or use TOML or JSON';
    const sentence = `${path}: reading ${format} took over ${formatDuration(limits.timeMs)}; ${remedy}`;
    throw new MortarError('command-timed-out', sentence);
  }
}

/** One at a time, so that the limit of memory holds for all together. `signal` frees its place at once. */
async function inTurn<T>(work: () => Promise<T>, most: number, signal: AbortSignal): Promise<T> {
  if (queue.length >= most)
    throw new MortarError('rate-limited', `${queue.length} other files are being read; try again later`);
  signal.throwIfAborted();
  const before = queue.inTurn(() => {});
  const done = Promise.withResolvers<void>();
  void queue.inTurn(() => done.promise);
  queue.length += 1;
  try {
    await Promise.race([before, once(signal, 'abort')]);
    signal.throwIfAborted();
    return await work();
  } finally {
    queue.length -= 1;
    done.resolve();
  }
}

async function runReader<Answer>(
  request: object,
  { program, path, format }: Reading,
  heapBytes: number,
  signal: AbortSignal,
): Promise<Answer> {
  const args = [`--max-old-space-size=${heapBytes / 1024 ** 2}`, '--max-semi-space-size=16', program];
  const options = { encoding: 'buffer', env: {}, maxBuffer: heapBytes } as const;
  const reading = promisify(execFile)(process.execPath, args, options);
  // With the option `signal`, the next reader would start before this one has ended.
  const kill = (): void => void reading.child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  // The end of the process says why it took no input.
  reading.child.stdin?.on('error', () => {}).end(serialize({ ...request, parent: process.pid }));
  try {
    return deserialize((await reading).stdout);
  } catch (cause) {
    // The message includes standard error.
    if (!String(cause).includes('out of memory'))
      throw new MortarError('command-failed', `the reader of ${format} failed`, { cause });
    const advice = format === 'YAML' ? '; TOML and JSON need far less' : '';
    throw new ConfigError(path, [
      `over the limit of ${formatBytes(heapBytes)} of memory for reading ${format}${advice}`,
    ]);
  } finally {
    signal.removeEventListener('abort', kill);
  }
}

/** The whole work of a reader: one request on standard input, one answer on standard output. */
export async function answerAsReader<Request>(answer: (request: Request) => unknown): Promise<void> {
  const request = deserialize(await buffer(process.stdin));
  // The parent enforces the limit of time. A parser blocks the main thread, so another one has to notice its end.
  const look = `if (process.ppid !== ${request.parent}) process.kill(process.pid, 'SIGKILL')`;
  new Worker(`setInterval(() => { ${look} }, 100)`, { eval: true }).unref();
  process.stdout.write(serialize(await answer(request)));
}
