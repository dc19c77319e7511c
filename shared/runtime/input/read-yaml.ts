// Reads YAML without blocking the caller. The parser needs seconds and hundreds of MiB for a large text, so it gets a process of its own
// with limits. A thread would not do: when one allocation far exceeds its heap, Node ends the whole process.
import { execFile } from 'node:child_process';
import { extname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { formatBytes } from '../../lib/bytes.ts';
import { formatDuration } from '../../lib/duration.ts';
import { MortarError } from '../../lib/errors.ts';
import { yamlLimits } from '../../lib/input-limits.ts';
import { placesBelow } from '../../lib/outline.ts';
import { ConfigError, inFile, type ParsedFile } from '../config-file.ts';
import type { YamlAnswer, YamlRequest } from './yaml-reader.ts';

export interface YamlOptions {
  /** Errors quote nothing of the text. */
  readonly isSecret?: boolean;
  /** Default: that of the coordinator. */
  readonly heapBytes?: number;
}

/** A text up to this length takes less time than the start of a process, unless aliases multiply it. */
const shortChars = 8_192;

/** It is beside this file, both in the source tree and in a bundle. */
const program = join(import.meta.dirname, `yaml-reader${extname(import.meta.filename)}`);

const queue = { length: 0, end: Promise.resolve() as Promise<unknown> };

/**
 * Returns the content of `text`. `path` is only used in errors. Throws ConfigError, or MortarError('rate-limited') while too many other
 * texts are being read.
 */
export async function readYaml(path: string, text: string, options: YamlOptions = {}): Promise<ParsedFile> {
  const { isSecret = false, heapBytes = yamlLimits.coordinatorHeapBytes } = options;
  if (text.length <= shortChars && !text.includes('&')) {
    // Its import takes longer than most commands.
    const { parseYaml } = await import('./parse-yaml.ts');
    const { root, ...content } = inFile(path, () => parseYaml(text, isSecret));
    return { path, ...content, places: () => placesBelow(root) };
  }
  const answer = await inTurn(() => runReader({ text, isSecret }, heapBytes));
  if ('problem' in answer) throw new ConfigError(path, [answer.problem]);
  const { packedRoot, ...content } = answer;
  return { path, ...content, places: () => placesBelow(deserialize(packedRoot)) };
}

/** One at a time, so that the limit of memory holds for all together. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  if (queue.length >= yamlLimits.queued)
    throw new MortarError('rate-limited', `${queue.length} other YAML files are being read; try again later`);
  queue.length += 1;
  const result = queue.end.then(work).finally(() => {
    queue.length -= 1;
  });
  // The caller gets the result and the error.
  queue.end = Promise.allSettled([result]).then(() => {});
  return result;
}

function runReader(request: YamlRequest, heapBytes: number): Promise<YamlAnswer> {
  const flags = [`--max-old-space-size=${heapBytes / 1024 ** 2}`, '--max-semi-space-size=16'];
  const limits = { timeout: yamlLimits.timeMs, maxBuffer: heapBytes };
  return new Promise<Buffer | string>((resolve, reject) => {
    const reader = execFile(
      process.execPath,
      [...flags, program],
      { ...limits, encoding: 'buffer', env: {} },
      (error, stdout, stderr) => {
        if (error === null) resolve(stdout);
        else if (stderr.includes('out of memory')) resolve(`${formatBytes(heapBytes)} of memory`);
        else if (error.killed === true) resolve(formatDuration(yamlLimits.timeMs));
        else reject(new MortarError('command-failed', 'the reader of YAML failed', { cause: error }));
      },
    );
    // The end of the process says why it took no input.
    reader.stdin?.on('error', () => {}).end(serialize(request));
  }).then((result) =>
    typeof result === 'string'
      ? { problem: `over the limit of ${result} for reading YAML; TOML and JSON need far less` }
      : deserialize(result),
  );
}
