// Reads the configuration of a daemon: a TOML file that must fit a schema. Each error contains the file, line, key and allowed values. A
// daemon with an invalid configuration does not start, because ignoring parts of it would be unsafe.
import { parse, TomlError } from 'smol-toml';
import type { Static, TSchema } from 'typebox';
import { Value } from 'typebox/value';
import { MortarError } from '../lib/errors.ts';
import { inputLimits } from '../lib/input-limits.ts';
import { pathOf, valueAt } from '../lib/json-pointer.ts';
import { keepLast } from '../lib/memoize.ts';
import type { Place, Places } from '../lib/outline.ts';
import { readValue } from '../lib/read-value.ts';
import { schemaAt, takesOnlyTexts } from '../lib/schema-shape.ts';
import { type ConfigProblem, configProblems, keyAt } from './config-problems.ts';
import { readInputText } from './input/read-input.ts';
import { howToWrite, whyTwice } from './toml-mistakes.ts';
import { tomlPlaces } from './toml-places.ts';

/** Further ones are usually repetitions of the same mistake. */
const maxProblems = 5;
/** Enough for a list of all settings. A longer sentence quotes a huge value. */
const longestSentence = 2_000;

interface Reading<T extends TSchema> {
  /** Whose configuration it is. */
  readonly name: string;
  /** Finds the problems that a schema cannot detect. Their sentences do not name the key. */
  findProblems?(config: Static<T>): readonly ConfigProblem[];
}

/**
 * Returns the configuration in the TOML file at `path`, with the defaults of `schema`. Throws MortarError('bad-config') if the file is
 * missing, is invalid TOML, or has any other problem.
 */
export async function readConfigFile<T extends TSchema>(
  path: string,
  schema: T,
  { name, findProblems = () => [] }: Reading<T>,
): Promise<Static<T>> {
  const text = await readInputText(path).catch((cause) => {
    throw new MortarError('bad-config', `the configuration of ${name} cannot be read`, { cause });
  });
  const file = parseToml(path, text);
  const config = checkConfig(file, schema);
  const problems = findProblems(config);
  if (problems.length > 0) throw configError(file, problems.map(withKey));
  return config;
}

/** Puts the key of `problem` before its sentence, or completes it there: a sentence about a policy begins with the name of the setting. */
export function withKey({ pointer, sentence }: ConfigProblem): ConfigProblem {
  const key = keyAt(pointer);
  const [first = ''] = sentence.split(' ', 1);
  const isNamed = `.${key}`.endsWith(`.${first}`);
  return { pointer, sentence: isNamed ? key + sentence.slice(first.length) : `${key}: ${sentence}` };
}

/** An invalid configuration. `problems` has one sentence for each mistake, with its line and column. */
export class ConfigError extends MortarError {
  readonly problems: readonly string[];

  constructor(path: string, problems: readonly string[]) {
    super('bad-config', `${path}: ${problems.join('; ')}`);
    this.problems = problems;
  }
}

export interface ParsedFile {
  /** Only used in errors. */
  readonly path: string;
  readonly value: unknown;
  /** Of YAML: the same, with each number and boolean as the text that was typed. `withTypedTexts` chooses between them. */
  readonly typed?: unknown;
  /** Returns the start of each key by its JSON pointer. Only called for errors. */
  places(): Places;
}

/** Returns the configuration in `text`. `path` is only used in errors. Throws ConfigError. */
export function parseConfig<T extends TSchema>(path: string, text: string, schema: T): Static<T> {
  return checkConfig(parseToml(path, text), schema);
}

/** The same for a parsed file. */
export function checkConfig<T extends TSchema>(file: ParsedFile, schema: T): Static<T> {
  const value = Value.Default(schema, readValue(schema, file.value, true));
  const problems = configProblems(schema, value);
  if (problems.length === 0) return value as Static<T>;
  const isYaml = file.typed !== undefined;
  throw configError(file, isYaml ? problems.map((each) => withHintOnNull(each, schema, value)) : problems);
}

/** `null` is not taken for a text, because it is far more often meant as "none". */
function withHintOnNull(
  { pointer, sentence }: ConfigProblem,
  schema: TSchema,
  value: unknown,
): ConfigProblem {
  const path = pathOf(pointer);
  const expected = schemaAt(schema, path);
  const isNull =
    expected !== undefined && takesOnlyTexts(expected) && [valueAt(value, path)].flat().includes(null);
  return {
    pointer,
    sentence: isNull ? `${sentence}; in YAML, null and ~ are texts only in quotes` : sentence,
  };
}

/** Returns one error with the place of each problem in the file. For problems that a schema cannot detect. */
export function configError(file: ParsedFile, problems: readonly ConfigProblem[]): ConfigError {
  const places = file.places();
  const told = problems
    .slice(0, inputLimits.problems)
    .map((problem) => ({ ...problem, place: placeOf(places, problem.pointer) }))
    .sort((one, other) => inOrder(one.place, other.place));
  const sentences = told
    .slice(0, maxProblems)
    .map(({ place, sentence }) => at(place) + sentence.slice(0, longestSentence));
  const bound = told.length === inputLimits.problems ? 'at least ' : '';
  if (told.length > maxProblems) sentences.push(`and ${bound}${told.length - maxProblems} more`);
  return new ConfigError(file.path, sentences);
}

/** Returns a function that puts `line 4, column 1: ` before a sentence about the key at a JSON pointer in `file`. */
export function placesIn(file: ParsedFile): (problem: ConfigProblem) => string {
  const places = keepLast(() => file.places());
  return ({ pointer, sentence }) => at(placeOf(places(), pointer)) + sentence;
}

/** Returns what `read` does. Its MortarError becomes a ConfigError of the file at `path`. */
export function inFile<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof MortarError ? new ConfigError(path, [error.message]) : error;
  }
}

/** Throws ConfigError with the line of a mistake or of an exceeded limit. */
export function parseToml(path: string, text: string): ParsedFile {
  // For the limits. The places are not kept, because they are as large as the value and rarely needed.
  inFile(path, () => tomlPlaces(text));
  try {
    // Rejects `__proto__` as a key.
    return { path, value: parse(text, { unsafeKeyBehaviour: 'throw' }), places: () => tomlPlaces(text) };
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    const [sentence = ''] = error.message.split('\n');
    const twice = sentence.includes('already defined table') ? whyTwice(text, error.line) : null;
    const problem = twice ?? sentence.replace('Invalid TOML document: ', '');
    const correction = twice === null ? howToWrite(text.split('\n')[error.line - 1] ?? '') : '';
    throw new ConfigError(path, [`${at(error)}invalid TOML: ${problem}${correction}`]);
  }
}

/** Returns the place of the key or of its nearest table. Null if the file contains neither. */
function placeOf(places: Places, pointer: string): Place | null {
  for (let key = pointer; key !== ''; key = key.slice(0, key.lastIndexOf('/'))) {
    // The name of a Gluster option contains dots, and may stand there without quotes.
    const place = places.get(key) ?? places.get(key.replaceAll('.', '/'));
    if (place !== undefined) return place;
  }
  return null;
}

function inOrder(one: Place | null, other: Place | null): number {
  return (one?.line ?? 0) - (other?.line ?? 0) || (one?.column ?? 0) - (other?.column ?? 0);
}

function at(place: Place | null): string {
  return place === null ? '' : `line ${place.line}, column ${place.column}: `;
}
