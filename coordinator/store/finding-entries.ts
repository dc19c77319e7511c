// How the journal stores the beginning and the end of a finding. Its rows have only a message, and are never changed, so the words around
// the sentence of the finding are part of the stored format.
import { atTime } from '../../shared/lib/time.ts';
import type { JournalEntry } from './store.ts';

type FindingEntry = Pick<JournalEntry, 'event' | 'message'>;
type JournaledFinding = NonNullable<JournalEntry['finding']>;

export function writeFindingEntry({ sentence, endedAt }: JournaledFinding): FindingEntry {
  return endedAt === null
    ? { event: 'finding-began', message: `new finding: ${sentence}` }
    : { event: 'finding-ended', message: `resolved: ${sentence} (ended at ${atTime(endedAt)})` };
}

const forms: Partial<Record<JournalEntry['event'], RegExp>> = {
  'finding-began': /^new finding: (.*)$/s,
  'finding-ended': /^resolved: (.*) \(ended at ([\d :-]+Z)\)$/s,
};

/** Adds `finding` to an entry that is about one. */
export function withFinding(entry: JournalEntry): JournalEntry {
  const [, sentence, end] = forms[entry.event]?.exec(entry.message) ?? [];
  if (sentence === undefined) return entry;
  return { ...entry, finding: { sentence, endedAt: end === undefined ? null : Date.parse(end) } };
}
