// `mortar journal`: shows the journal, newest last as in a log.
import type { Command } from 'commander';
import { journalEvents } from '../../../shared/model/journal-events.ts';
import type { JournalView } from '../../api/views/journal-view.ts';
import { listCommand, runOf } from '../api-command.ts';
import type { List } from '../list/list.ts';
import { readLog, withPeriod } from '../read-log.ts';
import type { Terminal } from '../terminal.ts';

export type JournalEntry = JournalView['items'][number];

/** Restricts the journal to some entries. */
export interface JournalFilter {
  plan?: string;
  volume?: string;
  server?: string;
  event?: string;
}

/** Adds an option to `command` for each part of the filter. */
export function withJournalFilter(command: Command): Command {
  return command
    .option('--plan <id>', 'Only this plan')
    .option('--volume <name>', 'Only this volume')
    .option('--server <name>', 'Only this server')
    .option('--event <event>', 'Only this event, such as decided, order-sent or outcome');
}

export function addJournalCommand(program: Command, terminal: Terminal): void {
  const summary = 'Show decisions, orders and their results';
  withPeriod(withJournalFilter(listCommand(program, 'journal', summary))).action(
    async (options: JournalFilter, command: Command) => {
      const run = await runOf(command, terminal);
      const { plan, volume, server, event } = options;
      const query = { plan, volume, server, event };
      await run.showList(await readLog<JournalEntry>(run, '/v1/journal', query, command), journalList);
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
