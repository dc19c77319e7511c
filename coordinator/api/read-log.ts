// Reads a full page of a log. A search for rare entries can take long, so other work runs between its parts.
import { nextTurn } from './take-turns.ts';

interface LogPage<T> {
  readonly items: T[];
  readonly next: number | null;
}

interface Position {
  readonly limit: number;
  readonly from: number | null;
}

/** Returns as many entries of `read` as requested, or all if there are fewer. */
export async function readLog<T>(
  read: (position: Position) => LogPage<T>,
  { limit, from: start }: Position,
): Promise<LogPage<T>> {
  const items: T[] = [];
  for (let from = start; ;) {
    const page = read({ from, limit: limit - items.length });
    items.push(...page.items);
    from = page.next;
    if (from === null || items.length >= limit) return { items, next: from };
    await nextTurn();
  }
}
