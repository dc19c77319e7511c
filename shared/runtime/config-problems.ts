// Describes the problems of a configuration, each with its key and the allowed values. Unknown keys are always a problem, even if the
// schema permits them, because a misspelt setting would have no effect.
import type { TSchema } from 'typebox';
import { Value } from 'typebox/value';
import { nearest } from '../lib/did-you-mean.ts';
import { firstProblems } from '../lib/input-limits.ts';
import { invalidPlaces } from '../lib/invalid-places.ts';
import { pathOf, pointerOf } from '../lib/json-pointer.ts';
import { describeAllowed, type Schema, schemaOf, variantsOf } from '../lib/schema-shape.ts';

export interface ConfigProblem {
  /** A JSON pointer to the key, or to the table in which one is missing. */
  pointer: string;
  sentence: string;
}

/** The end of one path and the start of the next: `/bricks/b1,/bricks/b2` is a mistake, although a path may have this form. */
const nextPath = /[,;]\s*\//;

/** Returns everything in `value` that does not fit `schema`, at most one problem per key. */
export function configProblems(schema: TSchema, value: unknown): ConfigProblem[] {
  const mistakes = findMistakes(schema, value, []);
  // A misspelt key is not also missing.
  const told = new Set(mistakes.flatMap(({ pointer, meant = pointer }) => [pointer, meant]));
  const invalid = invalidPlaces(schema, Value.Errors(schema, value), value, true)
    .filter(({ pointer }) => !told.has(pointer))
    .map(({ pointer, detail }) => ({ pointer, sentence: `${keyAt(pointer)} ${detail}` }));
  return [...mistakes.map(({ pointer, sentence }) => ({ pointer, sentence })), ...invalid];
}

interface Mistake extends ConfigProblem {
  /** A JSON pointer to the key that was probably meant. */
  meant?: string;
}

/** Returns the mistakes that a schema may permit: unknown keys, and several paths in one text. */
function findMistakes(schema: Schema | undefined, value: unknown, path: string[]): Mistake[] {
  if (schema === undefined) return [];
  if (typeof value === 'string' && nextPath.test(value)) {
    const isPath = variantsOf(schema).some((variant) => variant['x-kind'] === 'path');
    const sentence = `${keyOf(path)} has several paths, which must be separate values (found ${JSON.stringify(value)})`;
    return isPath ? [{ pointer: pointerOf(path), sentence }] : [];
  }
  if (typeof value !== 'object' || value === null || value instanceof Date) return [];
  return firstProblems(Object.entries(value), ([name, child]): Mistake[] => {
    const childPath = [...path, name];
    const childSchema = schemaOf(schema, name);
    if (childSchema || Array.isArray(value)) return findMistakes(childSchema, child, childPath);
    const variants = variantsOf(schema);
    const known = variants.flatMap(({ properties }) => Object.keys(properties ?? {}));
    if (known.length > 0) {
      const [pointer, unknown] = [pointerOf(childPath), `unknown key ${keyOf(childPath)}`];
      const meant = nearest(name, known);
      if (meant !== null)
        return [
          { pointer, meant: pointerOf([...path, meant]), sentence: `${unknown}; did you mean ${meant}?` },
        ];
      const place = path.length === 0 ? 'here' : `in ${keyOf(path)}`;
      return [{ pointer, sentence: `${unknown}; allowed ${place}: ${known.join(', ')}` }];
    }
    const isNamed = variants.some(({ patternProperties }) => patternProperties !== undefined);
    const sentence = `invalid name ${keyOf(childPath)}; ${keyOf(path)} must be ${describeAllowed(schema, true)}`;
    return isNamed ? [{ pointer: pointerOf(childPath), sentence }] : [];
  });
}

/** Converts a JSON pointer to the notation for users: `slots[0].path` for `/slots/0/path`. */
export function keyAt(pointer: string): string {
  return keyOf(pathOf(pointer));
}

function keyOf(path: readonly string[]): string {
  const key = path.map((part) => (/^\d+$/.test(part) ? `[${part}]` : `.${part}`)).join('');
  return key.replace(/^\./, '') || 'the file';
}
