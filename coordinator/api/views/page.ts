// Pagination, PURE. A cursor names the last item of a page instead of a position, so added or removed items cause no duplicates or gaps.

import { type Static, type TSchema, Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { jsonIn } from '../../../shared/lib/json-in.ts';
import { Nullable } from '../../../shared/model/schema.ts';

/** The default and the maximum number of items. The maximum is about 500 kB of JSON. */
const defaultLimit = 100;
const maxLimit = 500;

export const pageQuery = {
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: maxLimit,
      description: `Maximum number of items; default: ${defaultLimit}.`,
    }),
  ),
  // A cursor contains a sort key, which can include paths and whole sentences.
  cursor: Type.Optional(Type.String({ maxLength: 8192, description: '`next` of the previous page.' })),
};

/** Filters lists by a part of the name. */
export const searchText = Type.String({ maxLength: 255, description: 'Only names that contain this text.' });

/** Whether `name` contains `wanted`. Ignores case and outer spaces, because phones capitalise the first letter and append a space. */
export function isLike(name: string, wanted: string | undefined): boolean {
  return name.toLowerCase().includes((wanted ?? '').trim().toLowerCase());
}

/** Whether `value` passes a filter of the query. Every value passes a filter that is not given. */
export function passes<T>(value: T, filter: T | undefined): boolean {
  return filter === undefined || value === filter;
}

export interface PageQuery {
  readonly limit?: number;
  readonly cursor?: string;
}

/** Returns the schema for a page of `item`s. `next` is the cursor of the next page, or null on the last one. */
export function Page<T extends TSchema>(item: T) {
  return Type.Object({ items: Type.Array(item), next: Nullable(Type.String()) });
}

/**
 * Returns the requested page of `items`, sorted by their keys (compared by code unit), which must be unique. Throws
 * MortarError('bad-input') for an invalid cursor.
 */
export function paginate<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
  query: PageQuery,
): { items: T[]; next: string | null } {
  const after = query.cursor === undefined ? null : readCursor(query.cursor);
  const limit = query.limit ?? defaultLimit;
  const rest = items
    .map((item) => ({ item, key: keyOf(item) }))
    .filter(({ key }) => after === null || key > after)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const shown = rest.slice(0, limit);
  const last = shown.at(-1);
  return {
    items: shown.map(({ item }) => item),
    next: rest.length > limit && last !== undefined ? writeCursor(last.key) : null,
  };
}

export function writeCursor(key: string): string {
  return Buffer.from(JSON.stringify(key)).toString('base64url');
}

/** Returns the key of a cursor. Throws MortarError('bad-input') if `writeCursor` did not create it. */
export function readCursor(cursor: string): string {
  const key = jsonIn(Buffer.from(cursor, 'base64url').toString());
  if (typeof key !== 'string') throw new MortarError('bad-input', cursorAdvice);
  return key;
}

const cursorAdvice =
  'invalid cursor: pass "next" of the previous page unchanged, or no cursor for the first page';

/** Returns a key that sorts by the first part, then by the next ones. No part may contain the separator. */
export function keyOfParts(...parts: readonly string[]): string {
  return parts.join('\u0000');
}

/** Returns a key that sorts names as people do: `gluster2` before `gluster10`. The names follow, because two may differ only in zeros. */
export function nameKey(...names: readonly string[]): string {
  const padded = names.map((name) => name.replace(/\d+/g, (digits) => digits.padStart(12, '0')));
  return keyOfParts(...padded, ...names);
}

export const Count = Type.Integer({ minimum: 0 });
/** Schema for bytes, ms or inodes that may be unknown. */
export const Amount = Nullable(Type.Number({ minimum: 0 }));
export type Amount = Static<typeof Amount>;
