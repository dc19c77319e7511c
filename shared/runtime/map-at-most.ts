// Processes many items, a few at a time. One after another could take too long, and all at once would use every thread.

/** Returns the results of `work` for `items`, in their order, with at most `limit` running at a time. Throws the first error. */
export async function mapAtMost<T, R>(
  limit: number,
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  // All workers share one iterator, so each takes the next free item.
  const rest = items.entries();
  const worker = async () => {
    for (const [index, item] of rest) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: limit }, worker));
  return results;
}
