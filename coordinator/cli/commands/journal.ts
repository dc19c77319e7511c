// `mortar journal`: shows the journal, newest last as in a log.
import { journalEvents } from '../../../shared/model/journal-events.ts';
import type { JournalView } from '../../api/views/journal-view.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { readLog, withPeriod } from '../read-log.ts';

export type JournalEntry = JournalView['items'][number];

/** Restricts the journal to some entries. */
export interface JournalFilter {
  plan?: string;
  volume?: string;
  server?: string;
  event?: string;
}

/** Adds an option to `command` for each part of the filter. */
export function withJournalFilter(command: MortarCommand): MortarCommand {
  return command
    .option('--plan <id>', 'Only this plan')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server')
    .option('--event <event>', 'Only this event, such as decided, order-sent or outcome');
}

export function addJournalCommand(program: MortarCommand): void {
  const summary = 'Show decisions, orders and their results';
  withPeriod(withJournalFilter(program.listCommand('journal', summary))).apiAction(
    async (run, { plan, volume, server, event }: JournalFilter) => {
      const query = { plan, volume, server, event };
      await run.showList(await readLog<JournalEntry>(run, '/v1/journal', query), journalList);
    },
  );
}

export const journalList: List<JournalEntry> = {
  fields: [
    { title: 'WHEN', kind: 'time', value: ({ at }) => at },
    { title: 'EVENT', words: journalEvents, value: ({ event }) => event },
    { title: 'VOLUME', names: 'volume', canDrop: true, value: ({ volume }) => volume },
    { title: 'SERVER', names: 'server', canDrop: true, value: ({ server }) => server },
    { title: 'MESSAGE', isText: true, value: ({ message }) => message },
  ],
  isLog: true,
  empty: 'No matching events.\n',
};
