// `mortar audit`: shows requested changes with their caller and result, newest last as in a log.
import type { AuditEntry } from '../../columns/access.ts';
import { auditFields } from '../../columns/access.ts';
import type { List } from '../list/list.ts';
import type { MortarCommand } from '../mortar-command.ts';
import { type Period, readLog, withPeriod } from '../read-log.ts';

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
  fields: auditFields,
  isLog: true,
  empty: 'No changes recorded.\n',
};
