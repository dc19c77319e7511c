// Caches results for immutable objects in a private field of the object. The field is invisible to others and not copied. A WeakMap is
// unsuitable: with the data of 10,000 servers, its garbage collection blocks the program for half a second each time.
//
// A key keeps its arguments and its result in memory. These must not lead to a newer key of the same cache, or one old object keeps all
// later ones. So choose the argument with the shortest life as the key.

/** Returns a function that calls `make` only once for each `key`. The key must never change, and `make` must be pure. */
export function memoize<K extends object, V>(make: (key: K) => V): (key: K) => V {
  const notes = createNotes<K, { readonly value: V }>();
  return (key) => {
    const known = notes.read(key);
    if (known !== undefined) return known.value;
    const value = make(key);
    notes.write(key, { value });
    return value;
  };
}

/** `memoize` with further arguments, which are compared by identity. Only the last result of each key is cached. */
export function memoizeLast<K extends object, O extends readonly unknown[], V>(
  make: (key: K, ...others: O) => V,
): (key: K, ...others: O) => V {
  const notes = createNotes<K, { readonly others: O; readonly value: V }>();
  return (key, ...others) => {
    const known = notes.read(key);
    if (known !== undefined && haveSameItems(known.others, others)) return known.value;
    const value = make(key, ...others);
    notes.write(key, { others, value });
    return value;
  };
}

/**
 * `memoize` for lists: a list with the same items gives the same result. Only the last result for each first item is cached. Not for
 * daemons: if later items become the first, the oldest one keeps all lists in memory.
 */
export function memoizeList<T extends object, V>(
  make: (items: readonly T[]) => V,
): (items: readonly T[]) => V {
  const notes = createNotes<T, { readonly items: readonly T[]; readonly value: V }>();
  return (items) => {
    const [first] = items;
    if (first === undefined) return make(items);
    const known = notes.read(first);
    if (known !== undefined && haveSameItems(known.items, items)) return known.value;
    const value = make(items);
    notes.write(first, { items, value });
    return value;
  };
}

/**
 * `memoize` for groups of a list. A group of `size` items that is the same as at that place in the last list of `key` gives the same result,
 * and no object in it is read. If all groups are the same, so is the returned list.
 */
export function memoizeGroups<K extends object, T, V>(
  make: (key: K, group: readonly T[], at: number) => V,
): (key: K, items: readonly T[], size?: number) => readonly V[] {
  const notes = createNotes<
    K,
    { readonly items: readonly T[]; readonly size: number; readonly values: readonly V[] }
  >();
  return (key, items, size = 1) => {
    const known = notes.read(key);
    const before = known?.size === size ? known : undefined;
    if (before !== undefined && haveSameItems(before.items, items)) return before.values;
    const values: V[] = [];
    for (let from = 0; from + size <= items.length; from += size) {
      const at = values.length;
      let isSame = before !== undefined && at < before.values.length;
      for (let place = from; isSame && place < from + size; place += 1)
        isSame = Object.is(before?.items[place], items[place]);
      values.push(isSame ? (before?.values[at] as V) : make(key, items.slice(from, from + size), at));
    }
    notes.write(key, { items, size, values });
    return values;
  };
}

/** Returns `make`, which must be pure, with its last result cached. The arguments are compared by identity, and texts by their content. */
export function keepLast<A extends readonly unknown[], V>(make: (...args: A) => V): (...args: A) => V {
  let last: { readonly args: A; readonly value: V } | null = null;
  return (...args) => {
    if (last === null || !haveSameItems(last.args, args)) last = { args, value: make(...args) };
    return last.value;
  };
}

/** Whether both lists have identical items in the same order. On long lists of objects, `Object.is` is faster than `===`. */
export function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (!Object.is(a[at], b[at])) return false;
  return true;
}

/** A constructor that returns its argument. A class that extends it adds its private fields to that object. */
const Given = given as unknown as new (key: object) => object;
function given(key: object): object {
  return key;
}

function createNotes<K extends object, N>() {
  return class Noted extends Given {
    #note: N;
    private constructor(key: K, note: N) {
      super(key);
      this.#note = note;
    }
    static read(key: K): N | undefined {
      return #note in key ? key.#note : undefined;
    }
    static write(key: K, note: N): void {
      if (#note in key) key.#note = note;
      else new Noted(key, note);
    }
  };
}
