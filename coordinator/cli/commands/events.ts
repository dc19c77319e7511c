// `mortar events`: follows the journal, one line per entry, until Ctrl-C.
import { endOfFinding } from '../../../shared/model/end-of-finding.ts';
import type { JournalView } from '../../api/views/journal-view.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { printable } from '../table.ts';
import { complainOnce, keepLooking } from '../watch.ts';
import { moment } from '../wording.ts';
import { type JournalEntry, type JournalFilter, withJournalFilter } from './journal.ts';

/** Number of earlier entries, as context for the first new one. */
const before = 10;
/** The page size. If there are more entries within a second, the oldest are left out. */
const most = 500;

export function addEventsCommand(program: MortarCommand): void {
  const command = program.apiCommand('events', 'Stream journal events until interrupted');
  withJournalFilter(command).action(async ({ plan, volume, server, event }: JournalFilter) => {
    const run = await command.openRun(true);
    const query = { plan, volume, server, event };
    let last: string | null = null;
    let problem: string | null = null;
    const look = async () => {
      const limit = last === null ? before : most;
      const { items } = await run.client.get<JournalView>('/v1/journal', { ...query, limit });
      const known = items.findIndex((entry) => JSON.stringify(entry) === last);
      const fresh = known < 0 ? items : items.slice(0, known);
      // Later entries show the end of a finding as an event of its own.
      const ends =
        last === null && fresh.some((entry) => entry.event === 'finding-began')
          ? await run.client.get<JournalView>('/v1/journal', { event: 'finding-ended', limit: most })
          : { items: [] };
      for (const entry of fresh.toReversed())
        run.show(entry, () => renderEntry(entry, endOfFinding(entry, ends.items)));
      last = items[0] === undefined ? '' : JSON.stringify(items[0]);
      problem = null;
    };
    await keepLooking(run.client, look, (next) => {
      complainOnce(run.terminal, problem, next);
      problem = next;
    });
  });
}

function renderEntry({ at, event, message }: JournalEntry, endedAt: number | null): string {
  const end = endedAt === null ? '' : ` (ended at ${moment(endedAt)})`;
  return `${moment(at)}  ${event}: ${printable(message)}${end}\n`;
}
