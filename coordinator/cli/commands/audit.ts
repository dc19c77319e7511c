// `mortar audit`: shows requested changes with their caller and result, newest last as in a log.
import type { AuditView } from '../../api/views/audit-view.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { type Period, readLog, withPeriod } from '../read-log.ts';

type AuditEntry = AuditView['items'][number];

export function addAuditCommand(program: MortarCommand): void {
  withPeriod(program.listCommand('audit', 'Show the audit log of API changes')).apiAction(
    async (run, { since, until }: Period) => {
      const isWhole = since === undefined && until === undefined;
      const list = isWhole ? auditList : { ...auditList, empty: 'No matching changes.\n' };
      await run.showList(await readLog(run, '/v1/audit'), list);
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
