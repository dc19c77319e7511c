// Caches the results of pure functions of immutable values.
//
// A key keeps its arguments and its result in memory. These must not lead to a newer key of the same cache, or one old object keeps all
// later ones. So choose the argument with the shortest life as the key.

/** Returns `make` with the last result for each `key` cached, as long as the key exists. Further arguments are compared by identity. */
export function memoize<K extends object, O extends readonly unknown[], V>(
  make: (key: K, ...others: O) => V,
): (key: K, ...others: O) => V {
  const results = new WeakMap<K, { readonly others: O; readonly value: V }>();
  return (key, ...others) => {
    const known = results.get(key);
    if (known !== undefined && haveSameItems(known.others, others)) return known.value;
    const value = make(key, ...others);
    results.set(key, { others, value });
    return value;
  };
}

/** Returns `make` with only its last result cached, for arguments that cannot be a key, such as the text of a file. Not for the core. */
export function keepLast<A extends readonly unknown[], V>(make: (...args: A) => V): (...args: A) => V {
  let last: { readonly args: A; readonly value: V } | null = null;
  return (...args) => {
    if (last === null || !haveSameItems(last.args, args)) last = { args, value: make(...args) };
    return last.value;
  };
}

export function haveSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, at) => Object.is(item, b[at]));
}
