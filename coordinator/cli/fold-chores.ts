// Folds the repeats of routine chores in the journal, PURE. A chore is an order without a plan. Only entries with the same words are folded,
// so a failure never hides behind a success.
import { atTime } from '../../shared/lib/time.ts';
import type { JournalView } from '../api/views/journal-view.ts';

type Entry = JournalView['items'][number];

/** Numbers with their units, paths and generated names. */
const particulars = /\S*[\d/]\S*( ([KMGTP]i)?B\b)?/g;

/** Returns `entries`, which are newest first, with only the newest of similar chores. That one says how many it stands for. */
export function foldChores(entries: readonly Entry[]): Entry[] {
  const groups = Map.groupBy(entries, (entry) => kindOfChore(entry) ?? entry);
  return [...groups.values()].flatMap((group) => {
    const [newest, ...older] = group;
    const oldest = older.at(-1);
    if (newest === undefined || oldest === undefined) return group;
    const servers = new Set(group.map(({ server }) => server)).size;
    const where = servers > 1 ? `, on ${servers} servers in all` : '';
    return {
      ...newest,
      message: `${newest.message} [and ${older.length} similar since ${atTime(oldest.at)}${where}]`,
    };
  });
}

/** Returns the same text for the same work on any disk of a volume; null unless `entry` is of a chore. */
function kindOfChore({ plan, event, volume, server, message }: Entry): string | null {
  if (plan !== null || server === null || (event !== 'order-sent' && event !== 'outcome')) return null;
  const words = message.replaceAll(particulars, '').split(/\s+/);
  return [event, volume, ...words.filter((word) => word !== '' && word !== server)].join(' ');
}
