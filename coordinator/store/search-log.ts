// Searches the journal or the audit log in parts of limited size. Entries are ordered by sequence. Their times may be in any order, because
// clocks get set, so a period is a filter like any other.
import type { Database } from 'better-sqlite3';
import type { LogQuery } from './store.ts';

const maxPage = 1000;
/**
 * The maximum number of entries that one call searches, which takes some ms. Only few of a million may match a filter, and the call blocks
 * everything else.
 */
const mostLookedAt = 20_000;

/** Returns the search of `table`. `filters` has the SQL condition for each field of a query; it applies if that field is given. */
export function searchOf<Row extends { readonly sequence: number }>(
  database: Database,
  table: 'journal' | 'audit',
  columns: string,
  filters: Readonly<Record<string, string>>,
) {
  // The cheapest conditions come first.
  const conditions = Object.entries({ since: 'at >= @since', until: 'at < @until', ...filters });
  // Two index lookups. A single query with both MIN and MAX would scan the whole table.
  const ends = database.prepare(
    `SELECT (SELECT min(sequence) FROM ${table}) AS first, (SELECT max(sequence) FROM ${table}) AS last`,
  );

  return (query: LogQuery): { rows: Row[]; next: number | null } => {
    const size = Math.min(query.limit, maxPage);
    const { first, last } = ends.get() as { first: number | null; last: number | null };
    if (first === null || last === null) return { rows: [], next: null };
    const isUp = query.order === 'oldest-first';
    const from = isUp ? Math.max(query.from ?? 0, first - 1) : Math.min(query.from ?? last + 1, last + 1);
    const to = isUp ? from + mostLookedAt : from - mostLookedAt;
    const range = isUp ? 'sequence > @from AND sequence <= @to' : 'sequence < @from AND sequence >= @to';
    // Only the given filters, so SQLite can use the matching index.
    const wanted = conditions.flatMap(([key, sql]) => (Reflect.get(query, key) === undefined ? [] : sql));
    const found = database
      .prepare<[object], Row>(
        `SELECT ${columns} FROM ${table} WHERE ${[range, ...wanted].join(' AND ')}
         ORDER BY sequence ${isUp ? 'ASC' : 'DESC'} LIMIT @count`,
      )
      .all({ ...query, from, to, count: size + 1 });
    const rows = found.slice(0, size);
    if (found.length > size) return { rows, next: rows.at(-1)?.sequence ?? null };
    const isEnd = isUp ? to >= last : to <= first;
    return { rows, next: isEnd ? null : to };
  };
}
