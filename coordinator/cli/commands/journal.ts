// `mortar journal` shows the journal, newest last as in a log. `mortar events` follows it.
import type { OptionValues } from 'commander';
import { atTime } from '../../../shared/lib/time.ts';
import { endOfFinding } from '../../../shared/model/findings/end-of-finding.ts';
import type { JournalView } from '../../api/views/journal-view.ts';
import { journalFields } from '../../columns/plans.ts';
import { pageLimit } from '../client.ts';
import { foldChores } from '../fold-chores.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readLog, withPeriod } from '../read-log.ts';
import { printable } from '../table.ts';
import { complainOnce, keepLooking } from '../watch.ts';

export type JournalEntry = JournalView['items'][number];

interface JournalFilter {
  plan?: string;
  volume?: string;
  server?: string;
  event?: string;
}

function withJournalFilter(command: MortarCommand): MortarCommand {
  return command
    .option('--plan <id>', 'Only this plan')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server')
    .option('--event <event>', 'Only this event, such as decided, order-sent or outcome');
}

export function addJournalCommand(program: MortarCommand): void {
  const summary = 'Show decisions, orders sent to agents, and results';
  withPeriod(withJournalFilter(program.listCommand('journal', summary))).apiAction(
    async (run, { plan, volume, server, event }: JournalFilter) => {
      const query = { plan, volume, server, event };
      const page = await readLog(run, '/v1/journal', query);
      const items = wantsEachEntry(run.command.opts()) ? page.items : foldChores(page.items);
      const footer = 'To show each of the similar entries, add: -o wide\n';
      await run.showList(
        { ...page, items },
        items.length < page.items.length ? { ...journalList, footer } : journalList,
      );
    },
  );
}

/** Only the plain table is folded. Programs and searches get every entry. */
function wantsEachEntry({
  output = 'table',
  json,
  event,
  filter,
  sort,
  columns,
  headers,
}: OptionValues): boolean {
  return (
    output !== 'table' ||
    headers === false ||
    [json, event, filter, sort, columns].some((value) => value !== undefined)
  );
}

export const journalList: List<JournalEntry> = {
  fields: journalFields,
  isLog: true,
  empty: 'No matching events.\n',
};

/** Number of earlier entries, as context for the first new one. */
const earlierEvents = 10;

/** `mortar events` follows the journal, one line per entry, until Ctrl-C. */
export function addEventsCommand(program: MortarCommand): void {
  const command = program.apiCommand('events', 'Stream journal events until interrupted');
  withJournalFilter(command).action(async ({ plan, volume, server, event }: JournalFilter) => {
    const run = await command.openRun(true);
    const query = { plan, volume, server, event };
    let last: string | null = null;
    let problem: string | null = null;
    const look = async () => {
      // If there are more entries than a page within a second, the oldest are left out.
      const limit = last === null ? earlierEvents : pageLimit;
      const { items } = await run.client.get('/v1/journal', { ...query, limit });
      const known = items.findIndex((entry) => JSON.stringify(entry) === last);
      const fresh = known < 0 ? items : items.slice(0, known);
      // Later entries show the end of a finding as an event of its own.
      const ends =
        last === null && fresh.some((entry) => entry.event === 'finding-began')
          ? await run.client.get('/v1/journal', { event: 'finding-ended', limit: pageLimit })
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
  const end = endedAt === null ? '' : ` (ended at ${atTime(endedAt)})`;
  return `${atTime(at)}  ${event}: ${printable(message)}${end}\n`;
}
