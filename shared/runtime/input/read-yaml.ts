// Reads YAML without blocking the caller. The parser needs seconds and hundreds of MiB for a large text, so it gets a process of its own
// with limits. A thread would not do: when one allocation far exceeds its heap, Node ends the whole process.
import { execFile } from 'node:child_process';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { formatBytes } from '../../lib/bytes.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MortarError } from '../../lib/errors.ts';
import { type YamlLimits, yamlLimits } from '../../lib/input-limits.ts';
import { placesBelow } from '../../lib/outline.ts';
import { ConfigError, inFile, type ParsedFile } from '../config-file.ts';
import type { YamlAnswer, YamlRequest } from './yaml-reader.ts';

interface YamlOptions {
  /** Errors quote nothing of the text. */
  readonly isSecret?: boolean;
  /** Default: those of the coordinator. */
  readonly limits?: YamlLimits | undefined;
}

/** A text up to this length takes less time than the start of a process, unless aliases multiply it. */
const shortChars = 8_192;

/** It is beside this file, both in the source tree and in a bundle. */
const program = join(import.meta.dirname, `yaml-reader${extname(import.meta.filename)}`);

/** Texts that wait, and the one that is being read. */
const mostQueued = 4;
const queue = { length: 0, end: Promise.resolve() };

/**
 * Returns the content of `text`. `path` is only used in errors. Throws ConfigError, or MortarError('rate-limited') while too many other
 * texts are being read.
 */
export async function readYaml(path: string, text: string, options: YamlOptions = {}): Promise<ParsedFile> {
  const { isSecret = false, limits = yamlLimits.coordinator } = options;
  if (text.length <= shortChars && !text.includes('&')) {
    // Its import takes longer than most commands.
    const { parseYaml } = await import('./parse-yaml.ts');
    const { root, ...content } = inFile(path, () => parseYaml(text, isSecret));
    return { path, ...content, places: () => placesBelow(root) };
  }
  const deadline = AbortSignal.timeout(limits.timeMs);
  const answer = await inTurn(() => runReader({ text, isSecret }, limits, deadline));
  if ('problem' in answer) throw new ConfigError(path, [answer.problem]);
  const { packedRoot, ...content } = answer;
  return { path, ...content, places: () => placesBelow(deserialize(packedRoot)) };
}

/** One at a time, so that the limit of memory holds for all together. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  if (queue.length >= mostQueued)
    throw new MortarError('rate-limited', `${queue.length} other YAML files are being read; try again later`);
  queue.length += 1;
  const result = queue.end.then(work).finally(() => {
    queue.length -= 1;
  });
  // The caller gets the result and the error.
  queue.end = Promise.allSettled([result]).then(() => {});
  return result;
}

async function runReader(
  request: YamlRequest,
  { heapBytes, timeMs }: YamlLimits,
  deadline: AbortSignal,
): Promise<YamlAnswer> {
  const args = [`--max-old-space-size=${heapBytes / 1024 ** 2}`, '--max-semi-space-size=16', program];
  const options = { encoding: 'buffer', env: {}, maxBuffer: heapBytes, signal: deadline } as const;
  const reading = promisify(execFile)(process.execPath, args, options);
  // The end of the process says why it took no input.
  reading.child.stdin?.on('error', () => {}).end(serialize(request));
  try {
    return deserialize((await reading).stdout);
  } catch (cause) {
    if (deadline.aborted) return overLimit(formatDuration(timeMs));
    // The message includes standard error.
    if (String(cause).includes('out of memory')) return overLimit(`${formatBytes(heapBytes)} of memory`);
    throw new MortarError('command-failed', 'the reader of YAML failed', { cause });
  }
}

function overLimit(limit: string): YamlAnswer {
  return { problem: `over the limit of ${limit} for reading YAML; TOML and JSON need far less` };
}
