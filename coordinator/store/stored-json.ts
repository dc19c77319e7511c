// Validates JSON from a database like any other input, against its schema before it is used.

import type { Static, TSchema } from 'typebox';
import { Compile } from 'typebox/compile';
import { assert } from '../../shared/lib/assert.ts';
import { MortarError } from '../../shared/lib/errors.ts';
import { invalidPlaces } from '../../shared/lib/invalid-places.ts';
import { jsonIn } from '../../shared/lib/json-in.ts';

/** The value of a row. If this version cannot read it: the reason in a few words, and the parsed JSON if possible. */
export type Row<T> = { readonly value: T } | { readonly problem: string; readonly stored: unknown };

/** Creates a reader for rows of one schema; `complete` may add defaults. */
export function rowReaderOf<T extends TSchema>(
  schema: T,
  complete: (stored: unknown) => unknown = (stored) => stored,
): (text: string) => Row<Static<T>> {
  const validator = Compile(schema);
  return (text) => {
    const stored = jsonIn(text);
    if (stored === undefined) return { problem: 'it is not JSON', stored };
    const value = complete(stored);
    if (validator.Check(value)) return { value: value as Static<T> };
    const [first] = invalidPlaces(schema, validator.Errors(value), value);
    return { problem: `${first?.pointer || '/'} ${first?.detail ?? 'is wrong'}`, stored };
  };
}

/**
 * Creates a reader for data that the coordinator needs to run. It throws MortarError('store-unavailable') with `what` was read and the
 * first mismatch.
 */
export function readerOf<T extends TSchema>(schema: T): (text: string, what: string) => Static<T> {
  const read = rowReaderOf(schema);
  return (text, what) => {
    const row = read(text);
    if ('value' in row) return row.value;
    throw new MortarError(
      'store-unavailable',
      `${what} does not fit this version of Mortar: ${row.problem}; restore the database from a backup, or install the version that wrote it`,
    );
  };
}

/** Creates the assertion that a reader of the same schema would accept a value; `what` names the value. */
export function checkerOf<T extends TSchema>(schema: T): (value: Static<T>, what: string) => void {
  const validator = Compile(schema);
  return (value, what) => {
    const [first] = validator.Check(value) ? [] : validator.Errors(value);
    assert(
      first === undefined,
      `${what} could not be loaded again: ${first?.instancePath} ${first?.message}`,
    );
  };
}
