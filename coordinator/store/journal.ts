// The journal in intents.db, which is appended to and read by page.
import type { Database } from 'better-sqlite3';
import { pruningOf } from './pruning.ts';
import { JournalEntry, type JournalFilter, type JournalPage, type JournalQuery } from './store.ts';
import { rowReaderOf } from './stored-json.ts';

const maxPage = 1000;
/**
 * The maximum number of entries that one call searches, which takes some ms. Only few of a million may match a filter, and the call blocks
 * everything else.
 */
const mostLookedAt = 20_000;
const readEntry = rowReaderOf(JournalEntry);

export type Journal = ReturnType<typeof journalIn>;

export function journalIn(database: Database) {
  const insert = database.prepare(
    `INSERT INTO journal (at, plan, event, volume, server, step_index, message)
     VALUES (@at, @plan, @event, @volume, @server, @stepIndex, @message)`,
  );
  const prune = pruningOf(database, 'journal');
  // Two index lookups. A single query with both MIN and MAX would scan the whole table.
  const ends = database.prepare(
    'SELECT (SELECT min(sequence) FROM journal) AS first, (SELECT max(sequence) FROM journal) AS last',
  );

  return {
    /** Appends entries within the caller's transaction. */
    append(entries: readonly JournalEntry[]): void {
      for (const entry of entries) {
        const row = { volume: null, server: null, stepIndex: null, ...entry };
        prune(Number(insert.run(row).lastInsertRowid), entry.at);
      }
    },
    /** One page of events, with at most 1000 entries, and possibly fewer than exist. */
    page(query: JournalQuery): JournalPage {
      const size = Math.min(query.limit, maxPage);
      const { first, last } = ends.get() as { first: number | null; last: number | null };
      if (first === null || last === null) return { items: [], next: null };
      const isUp = query.order === 'oldest-first';
      const from = isUp ? Math.max(query.from ?? 0, first - 1) : Math.min(query.from ?? last + 1, last + 1);
      const until = isUp ? from + mostLookedAt : from - mostLookedAt;
      const rows = database
        .prepare<[JournalFilter & Range], JournalRow>(selectionOf(query))
        .all({ ...query, from, until, count: size + 1 });
      const shown = rows.slice(0, size);
      const isEnd = isUp ? until >= last : until <= first;
      return {
        items: shown.flatMap(entryOf),
        next: rows.length > size ? (shown.at(-1)?.sequence ?? null) : isEnd ? null : until,
      };
    },
  };
}

const filterKeys = ['plan', 'volume', 'server', 'event'] as const;

/** The WHERE clause contains only the given filters, so SQLite can use the matching index. */
function selectionOf(query: JournalQuery): string {
  const [beyond, upTo, direction] = query.order === 'oldest-first' ? ['>', '<=', 'ASC'] : ['<', '>=', 'DESC'];
  const wanted = filterKeys.filter((key) => query[key] !== undefined).map((key) => `AND ${key} = @${key}`);
  return `SELECT sequence, at, plan, event, volume, server, step_index AS stepIndex, message FROM journal
    WHERE sequence ${beyond} @from AND sequence ${upTo} @until ${wanted.join(' ')}
    ORDER BY sequence ${direction} LIMIT @count`;
}

/** From after the first sequence to the last one, in the requested order. */
interface Range {
  readonly from: number;
  readonly until: number;
  readonly count: number;
}

/** The other columns are unchecked until `entryOf` has read them. */
interface JournalRow {
  readonly sequence: number;
}

/** Empty for entries that only another version of Mortar writes. */
function entryOf({ sequence: _, ...row }: JournalRow): JournalEntry[] {
  const entry = readEntry(JSON.stringify(row));
  return 'value' in entry ? [entry.value] : [];
}
