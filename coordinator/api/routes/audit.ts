// The audit log: requested changes with their caller, address and result. It is append-only.
import { Type } from 'typebox';
import type { Coordination } from '../../loop/coordination.ts';
import type { AuditEntry } from '../../store/audit.ts';
import { readLog } from '../read-log.ts';
import { type Access, type Api, routesOf, Strict } from '../typed-instance.ts';
import { AuditView } from '../views/audit-view.ts';
import { isLike, pageQuery, writeCursor } from '../views/page.ts';
import { journalPage, timeQuery } from './journal.ts';

export function addAuditRoutes(api: Api, _: Coordination, { audit }: Access): void {
  const routes = routesOf(api, 'access');

  routes.get('/v1/audit', {
    operationId: 'readAudit',
    summary: 'List requested changes with caller and result, newest first',
    querystring: Strict({
      ...pageQuery,
      ...timeQuery,
      who: Type.Optional(
        Type.String({ maxLength: 255, description: 'Only callers with this text in the name.' }),
      ),
      path: Type.Optional(Type.String({ maxLength: 255, description: 'Only paths that contain this text.' })),
    }),
    response: { 200: AuditView },
    async handler({ query }) {
      const { since, until, who, path } = query;
      const page = journalPage(query);
      const { items, next } = await readLog(audit.page, page, {
        ...(since && { since }),
        ...(until && { until }),
        isWanted: (entry: AuditEntry) => isLike(entry.who, who) && isLike(entry.path, path),
      });
      return { items, next: next === null ? null : writeCursor(String(next)) };
    },
  });
}
