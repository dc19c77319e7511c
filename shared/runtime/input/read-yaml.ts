// Reads YAML without blocking the caller: a large text goes to a reader.
import { extname, join } from 'node:path';
import { deserialize } from 'node:v8';
import { placesBelow } from '../../lib/outline.ts';
import { ConfigError, inFile, type ParsedFile } from '../config-file.ts';
import { askReader, type ReaderOptions } from './ask-reader.ts';
import type { YamlAnswer } from './yaml-reader.ts';

export interface YamlOptions extends ReaderOptions {
  /** For a caller that is a reader itself. */
  readonly mayBlock?: boolean;
}

/** It is beside this file, both in the source tree and in a bundle. */
const program = join(import.meta.dirname, `yaml-reader${extname(import.meta.filename)}`);

/** Whether `text` takes less time than the start of a process. Aliases may multiply it. */
export function isShortYaml(text: string): boolean {
  return text.length <= 8_192 && !text.includes('&');
}

/** Returns the content of `text`. `path` is only used in errors. Throws ConfigError, and as `askReader` does. */
export async function readYaml(path: string, text: string, options: YamlOptions = {}): Promise<ParsedFile> {
  const { isSecret = false, mayBlock = false } = options;
  if (mayBlock || isShortYaml(text)) {
    // Its import takes longer than most commands.
    const { parseYaml } = await import('./parse-yaml.ts');
    const { root, ...content } = inFile(path, () => parseYaml(text, isSecret));
    return { path, ...content, places: () => placesBelow(root) };
  }
  const answer = await askReader<YamlAnswer>(
    { text, isSecret },
    { ...options, program, path, format: 'YAML' },
  );
  if ('problem' in answer) throw new ConfigError(path, [answer.problem]);
  const { packedRoot, ...content } = answer;
  return { path, ...content, places: () => placesBelow(deserialize(packedRoot)) };
}
