// Derives a list from the servers of a cluster, or from their parts. Most of them have no news between two activations, and to read
// thousands of objects takes longer than the rest of an activation, so only those that have changed are read.

import { haveSameItems, keepLast, memoize } from '../../../shared/lib/memoize.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';

/**
 * Returns a function that lists what `pick` returns for each item, without nulls. `pick` must be pure, and a list must not be changed later.
 * `pick` is not called for an item that had the same place in the last call, unless the number of items or a further argument has changed.
 * If the results are the same, so is the returned list.
 */
export function collectChanged<T extends object, O extends readonly unknown[], V>(
  pick: (item: T, ...others: O) => V | null,
): (items: readonly T[], ...others: O) => readonly V[] {
  let last: Collected<T, V> = { items: [], others: [], picked: [], found: [] };
  return (items, ...others) => {
    const hasSameOthers = haveSameItems(others, last.others);
    if (hasSameOthers && items === last.items) return last.found;
    const pickAt = (at: number) => pick(items[at] as T, ...others);
    const isComparable = items.length === last.items.length && hasSameOthers;
    const picked = isComparable
      ? renewed(last.picked, changedPlaces(items, last.items), pickAt)
      : items.map((_, at) => pickAt(at));
    const found = picked === last.picked ? last.found : withoutNulls(picked);
    last = { items, others, picked, found: haveSameItems(found, last.found) ? last.found : found };
    return last.found;
  };
}

interface Collected<T, V> {
  readonly items: readonly T[];
  readonly others: readonly unknown[];
  /** One for each item. */
  readonly picked: readonly (V | null)[];
  readonly found: readonly V[];
}

/** Searching a list is many times faster than filtering it. */
function withoutNulls<V>(values: readonly (V | null)[]): readonly V[] {
  return values.includes(null) ? values.filter((value) => value !== null) : (values as readonly V[]);
}

/** The indices at which two lists of the same length differ. Cached, because many lists are derived from the same items. */
export function changedPlaces(items: readonly object[], before: readonly object[]): readonly number[] {
  const known = comparisonsOf(items).get(before);
  if (known !== undefined) return known;
  const places: number[] = [];
  for (let at = 0; at < items.length; at += 1) if (!Object.is(items[at], before[at])) places.push(at);
  comparisonsOf(items).set(before, places);
  return places;
}

/** Weak, so that a list does not keep all earlier ones in memory. */
const comparisonsOf = memoize((_items: readonly object[]) => new WeakMap<object, readonly number[]>());

/** `values` with those of `valueAt` at these places; the same list if they are the same. */
function renewed<V>(
  values: readonly V[],
  places: readonly number[],
  valueAt: (at: number) => V,
): readonly V[] {
  let copy: V[] | undefined;
  for (const at of places) {
    const value = valueAt(at);
    if (value === values[at]) continue;
    copy ??= [...values];
    copy[at] = value;
  }
  return copy ?? values;
}

/** The same for a `search` that finds any number of results in an item. */
export function searchChanged<T extends object, O extends readonly unknown[], V>(
  search: (item: T, ...others: O) => readonly V[],
): (items: readonly T[], ...others: O) => V[] {
  const listsIn = collectChanged((item: T, ...others: O) => {
    const found = search(item, ...others);
    return found.length === 0 ? null : found;
  });
  // Many times faster than `flat`.
  return (items, ...others) => ([] as V[]).concat(...listsIn(items, ...others));
}

/** Returns a function that makes a set: the last one for the same items, so that everything that is cached with it stays valid. */
export function keepSet<T>(): (items: Iterable<T>) => ReadonlySet<T> {
  const setOf = keepLast((...items: readonly T[]) => new Set(items));
  return (items) => setOf(...items);
}

/** Returns a function that replaces a list of JSON values by the last one if they are equal, for the same purpose. */
export function keepEqual<T>(): (items: readonly T[]) => readonly T[] {
  let last: readonly T[] = [];
  return (items) => {
    if (!isSameJson(items, last)) last = items;
    return last;
  };
}
