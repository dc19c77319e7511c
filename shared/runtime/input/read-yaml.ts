// Reads YAML without blocking the caller. The parser needs seconds and hundreds of MiB for a large text, so it gets a process of its own
// with limits. A thread would not do: when one allocation far exceeds its heap, Node ends the whole process.

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { formatBytes } from '../../lib/bytes.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MortarError } from '../../lib/errors.ts';
import { createInTurn } from '../../lib/in-turn.ts';
import { type YamlLimits, yamlLimits } from '../../lib/input-limits.ts';
import { placesBelow } from '../../lib/outline.ts';
import { ConfigError, inFile, type ParsedFile } from '../config-file.ts';
import type { YamlAnswer, YamlRequest } from './yaml-reader.ts';

export interface YamlOptions {
  /** For a file of the host with secrets. Errors quote nothing of the text, and it does not wait for other texts. */
  readonly isSecret?: boolean;
  /** Default: those of the coordinator. */
  readonly limits?: YamlLimits;
  /** Ends the wait and the reading. */
  readonly signal?: AbortSignal;
}

/** A text up to this length takes less time than the start of a process, unless aliases multiply it. */
const shortChars = 8_192;

/** It is beside this file, both in the source tree and in a bundle. */
const program = join(import.meta.dirname, `yaml-reader${extname(import.meta.filename)}`);

/** Texts that wait, and the one that is being read. */
const mostQueued = 4;
const queue = { length: 0, inTurn: createInTurn() };

/**
 * Returns the content of `text`. `path` is only used in errors. Throws ConfigError, the reason of `signal`, or MortarError: `rate-limited`
 * if other texts are in the way, `command-timed-out` if it takes too long alone.
 */
export async function readYaml(path: string, text: string, options: YamlOptions = {}): Promise<ParsedFile> {
  const { isSecret = false, limits = yamlLimits.coordinator } = options;
  if (text.length <= shortChars && !text.includes('&')) {
    // Its import takes longer than most commands.
    const { parseYaml } = await import('./parse-yaml.ts');
    const { root, ...content } = inFile(path, () => parseYaml(text, isSecret));
    return { path, ...content, places: () => placesBelow(root) };
  }
  const answer = await askReader(path, { text, isSecret, parent: process.pid }, limits, options.signal);
  if ('problem' in answer) throw new ConfigError(path, [answer.problem]);
  const { packedRoot, ...content } = answer;
  return { path, ...content, places: () => placesBelow(deserialize(packedRoot)) };
}

async function askReader(
  path: string,
  request: YamlRequest,
  { heapBytes, timeMs }: YamlLimits,
  signal?: AbortSignal,
): Promise<YamlAnswer> {
  const deadline = AbortSignal.timeout(timeMs);
  const end = AbortSignal.any(signal === undefined ? [deadline] : [deadline, signal]);
  const read = (): Promise<YamlAnswer> => runReader(request, heapBytes, end);
  const hasToWait = !request.isSecret && queue.length > 0;
  try {
    return await (request.isSecret ? read() : inTurn(read, end));
  } catch (error) {
    signal?.throwIfAborted();
    if (!deadline.aborted) throw error;
    if (hasToWait) throw new MortarError('rate-limited', 'other YAML files were being read; try again later');
    const remedy = request.isSecret ? 'try again' : 'try again, or use TOML or JSON';
    const sentence = `${path}: reading YAML took over ${formatDuration(timeMs)}; ${remedy}`;
    throw new MortarError('command-timed-out', sentence);
  }
}

/** One at a time, so that the limit of memory holds for all together. `signal` frees its place at once. */
async function inTurn<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
  if (queue.length >= mostQueued)
    throw new MortarError('rate-limited', `${queue.length} other YAML files are being read; try again later`);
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

async function runReader(request: YamlRequest, heapBytes: number, signal: AbortSignal): Promise<YamlAnswer> {
  const args = [`--max-old-space-size=${heapBytes / 1024 ** 2}`, '--max-semi-space-size=16', program];
  const options = { encoding: 'buffer', env: {}, maxBuffer: heapBytes } as const;
  const reading = promisify(execFile)(process.execPath, args, options);
  // With the option `signal`, the next reader would start before this one has ended.
  const kill = (): void => void reading.child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  // The end of the process says why it took no input.
  reading.child.stdin?.on('error', () => {}).end(serialize(request));
  try {
    return deserialize((await reading).stdout);
  } catch (cause) {
    // The message includes standard error.
    if (!String(cause).includes('out of memory'))
      throw new MortarError('command-failed', 'the reader of YAML failed', { cause });
    const limit = `${formatBytes(heapBytes)} of memory`;
    return { problem: `over the limit of ${limit} for reading YAML; TOML and JSON need far less` };
  } finally {
    signal.removeEventListener('abort', kill);
  }
}
