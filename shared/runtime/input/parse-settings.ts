// Reads the files of settings that people write, in TOML, JSON or YAML. The first line decides the format, because pipes and requests have
// no file name. The agent reads only TOML and does not import this file, which would add the YAML parser to it.
import { decodeText } from '../../lib/decode-text.ts';
import { describeError, MortarError } from '../../lib/errors.ts';
import { describeTooLarge, inputLimits, yamlLimits } from '../../lib/input-limits.ts';
import { jsonPlaces, parseJson } from '../../lib/parse-json.ts';
import { Scanner } from '../../lib/scanner.ts';
import { ConfigError, inFile, type ParsedFile, parseToml } from '../config-file.ts';
import type { Format } from './ask-reader.ts';
import { readInputText, readStandardInput } from './read-input.ts';
import { readYaml, type YamlOptions } from './read-yaml.ts';

/** An object, or a list that cannot be the head of a TOML table. */
const startOfJson = /\{|\[(?:\s*[{\]]|\r?\n|\[\[|(?:"[^"\n]*"|\d+),)/y;
/** A marker, a directive, an anchor, a tag, a list entry, or a key with a colon. No TOML starts in this way. */
const startOfYaml =
  /(?:---|%YAML|%TAG|[?-](?!\s*[=.]))\s|[&!]\S|(?:"[^"\n]*"|'[^'\n]*'|[^\s"'=:[]+)[ \t]*:(?:\s|$)/y;

/** Returns the content of a command's `file` ("-": standard input). Throws MortarError('bad-input') if it is unreadable, and as `parseSettings` does. */
export async function readSettings(file: string, remedy: string): Promise<ParsedFile> {
  const isInput = file === '-';
  const text = await (isInput ? readStandardInput() : readInputText(file)).catch((cause: unknown) => {
    throw new MortarError('bad-input', describeError(cause), { cause });
  });
  return await parseSettings(isInput ? 'standard input' : file, text, remedy, { limits: yamlLimits.command });
}

/**
 * Returns the content of `written`. `path` is only used in errors, and `remedy` in that for a file without settings. Throws ConfigError with
 * the line of a mistake or of an exceeded limit, and as `readYaml` does.
 */
export async function parseSettings(
  path: string,
  written: string,
  remedy: string,
  yamlOptions?: YamlOptions,
): Promise<ParsedFile> {
  if (written.length > inputLimits.bytes) throw new ConfigError(path, [describeTooLarge('the file')]);
  // The text in a request has not been decoded by Mortar.
  const text = inFile(path, () => decodeText(Buffer.from(written)));
  const format = formatOf(text);
  if (format === null)
    throw new ConfigError(path, [
      `the file ${text.trim() === '' ? 'is empty' : 'has only comments'}; ${remedy}`,
    ]);
  if (format === 'JSON')
    return { path, value: inFile(path, () => parseJson(text)), places: () => jsonPlaces(text) };
  if (format === 'TOML') return parseToml(path, text);
  return await readYaml(path, text, yamlOptions);
}

/** Null for a text with nothing but comments. */
export function formatOf(text: string): Format | null {
  const scanner = new Scanner(text);
  do scanner.skipBlank();
  while (scanner.match(/\/\/[^\n]*|\/\*.*?\*\//sy) !== '');
  if (scanner.isAtEnd()) return null;
  if (scanner.match(startOfJson) !== '') return 'JSON';
  return scanner.match(startOfYaml) === '' ? 'TOML' : 'YAML';
}
