// Long pure work as a generator that yields between its parts, PURE. The caller decides whether other work runs there.

export type Parts<Result> = Generator<void, Result, void>;

/** Runs all parts without a pause. */
export function atOnce<Result>(parts: Parts<Result>): Result {
  for (;;) {
    const next = parts.next();
    if (next.done) return next.value;
  }
}

/** As `flatMap`, with one part for each item. */
export function* flatMapInParts<Item, Result>(
  items: readonly Item[],
  resultsOf: (item: Item, index: number) => readonly Result[],
): Parts<Result[]> {
  const results: Result[] = [];
  for (const [index, item] of items.entries()) {
    yield;
    results.push(...resultsOf(item, index));
  }
  return results;
}
