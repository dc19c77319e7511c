// `mortar audit`: shows requested changes with their caller and result, newest last as in a log.
import type { Command } from 'commander';
import type { AuditView } from '../../api/views/audit-view.ts';
import { listCommand, runOf } from '../api-command.ts';
import type { List } from '../list/list.ts';
import { readLog, withPeriod } from '../read-log.ts';
import type { Terminal } from '../terminal.ts';

type AuditEntry = AuditView['items'][number];

export function addAuditCommand(program: Command, terminal: Terminal): void {
  withPeriod(listCommand(program, 'audit', 'Show the audit log of API changes')).action(
    async ({ since, until }: { since?: string; until?: string }, command: Command) => {
      const run = await runOf(command, terminal);
      const isWhole = since === undefined && until === undefined;
      await run.showList(
        await readLog<AuditEntry>(run, '/v1/audit', {}, command),
        isWhole ? auditList : { ...auditList, empty: 'No matching changes.\n' },
      );
    },
  );
}

const auditList: List<AuditEntry> = {
  fields: [
    { title: 'WHEN', kind: 'time', value: ({ at }) => at },
    { title: 'CALLER', names: 'item', value: ({ who }) => who },
    { title: 'FROM', value: ({ address }) => address ?? 'this host' },
    { title: 'REQUEST', isText: true, value: ({ method, path }) => `${method} ${path}` },
    { title: 'STATUS', kind: 'code', value: ({ status }) => status },
    { title: 'ERROR', isText: true, value: ({ problem }) => problem },
    { title: 'CHANGES', isText: true, isWide: true, value: ({ changes }) => changes?.join(', ') ?? null },
  ],
  isLog: true,
  empty: 'No changes recorded.\n',
};
