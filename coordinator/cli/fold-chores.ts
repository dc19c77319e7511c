// Folds the repeats of routine chores in the journal, PURE. A chore is an order without a plan. Its failures are never folded.
import { atTime } from '../../shared/lib/time.ts';
import type { JournalView } from '../api/views/journal-view.ts';

type Entry = JournalView['items'][number];

/** How the journal ends the outcome of an order that has succeeded. */
const success = / \(the command took [^)]*\)$/;
/** Numbers with their units, paths and generated names. */
const particulars = /\S*[\d/]\S*( ([KMGTP]i)?B\b)?/g;

/** Returns `entries`, which are newest first, with only the newest of similar chores. That one says how many it stands for. */
export function foldChores(entries: readonly Entry[]): Entry[] {
  const groups = Map.groupBy(entries, (entry) => kindOfChore(entry) ?? entry);
  return [...groups.values()].flatMap(([newest, ...older]) => {
    const oldest = older.at(-1);
    if (newest === undefined || oldest === undefined) return newest ?? [];
    return {
      ...newest,
      message: `${newest.message} [and ${older.length} similar since ${atTime(oldest.at)}]`,
    };
  });
}

/** Returns the same text for the same work on any disk of a volume; null unless `entry` is routine. */
function kindOfChore({ plan, event, volume, server, message }: Entry): string | null {
  const isRoutine = event === 'order-sent' || (event === 'outcome' && success.test(message));
  if (plan !== null || server === null || !isRoutine) return null;
  const words = message.replace(success, '').replaceAll(particulars, '').split(/\s+/);
  return [event, volume, ...words.filter((word) => word !== '' && word !== server)].join(' ');
}
