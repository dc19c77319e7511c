// The journal as the API returns it, PURE: one entry for each decision, order, outcome and user request.
import { type Static, Type } from 'typebox';
import { JournalEntry, type JournalPage } from '../../store/store.ts';
import { Page, writeCursor } from './page.ts';

export const JournalView = Page(
  Type.Object({ ...Type.Required(JournalEntry).properties, finding: JournalEntry.properties.finding }),
);
export type JournalView = Static<typeof JournalView>;

/** Returns one page of the journal in the requested order. */
export function viewJournal({ items, next }: JournalPage): JournalView {
  return {
    items: items.map((entry) => ({
      ...entry,
      volume: entry.volume ?? null,
      server: entry.server ?? null,
      stepIndex: entry.stepIndex ?? null,
    })),
    next: next === null ? null : writeCursor(String(next)),
  };
}
