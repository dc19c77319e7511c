// The journal in intents.db, which is appended to and read by page.
import type { Database } from 'better-sqlite3';
import { withFinding } from './finding-entries.ts';
import { pruningOf } from './pruning.ts';
import { searchOf } from './search-log.ts';
import { JournalEntry, type JournalPage, type JournalQuery } from './store.ts';
import { rowReaderOf } from './stored-json.ts';

const readEntry = rowReaderOf(JournalEntry);

export type Journal = ReturnType<typeof journalIn>;

export function journalIn(database: Database) {
  const insert = database.prepare(
    `INSERT INTO journal (at, plan, event, volume, server, step_index, message)
     VALUES (@at, @plan, @event, @volume, @server, @stepIndex, @message)`,
  );
  const prune = pruningOf(database, 'journal');
  const columns = 'sequence, at, plan, event, volume, server, step_index AS stepIndex, message';
  const search = searchOf<JournalRow>(database, 'journal', columns, {
    plan: 'plan = @plan',
    volume: 'volume = @volume',
    server: 'server = @server',
    event: 'event = @event',
    without: 'event NOT IN (SELECT value FROM json_each(@without))',
  });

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
      const values = { ...query, without: query.without && JSON.stringify(query.without) };
      const { rows, next } = search(values);
      return { items: rows.flatMap(entryOf), next };
    },
  };
}

/** The other columns are unchecked until `entryOf` has read them. */
interface JournalRow {
  readonly sequence: number;
}

/** Empty for entries that only another version of Mortar writes. */
function entryOf({ sequence: _, ...row }: JournalRow): JournalEntry[] {
  const entry = readEntry(JSON.stringify(row));
  return 'value' in entry ? [withFinding(entry.value)] : [];
}
