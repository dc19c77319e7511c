// The journal: decisions, orders and requests with their results. It is append-only.
import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { PlanId, ServerName, VolumeName } from '../../../shared/model/names.ts';
import { journalEvents } from '../../../shared/model/plan/journal-events.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { JournalEvent, JournalQuery } from '../../store/store.ts';
import { foundBy, isStrict } from '../known-names.ts';
import { readLog } from '../read-log.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { JournalView, viewJournal } from '../views/journal-view.ts';
import { type PageQuery, pageQuery, readCursor } from '../views/page.ts';

const Time = (description: string) =>
  Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: 8.64e15,
      'x-kind': 'moment',
      description: `${description}, as a date or in ms since 1970.`,
    }),
  );

/** The time range of a log. */
export const timeQuery = {
  since: Time('Only entries from this time on'),
  until: Time('Only entries before this time'),
};

/** Events that only show how a plan or a decision came about. */
const details: readonly JournalEvent[] = ['decided', 'order-sent', 'outcome', 'step-done', 'backed-up'];

/** Default page size, enough for a plan with dozens of steps. */
const defaultLimit = 500;

export function addJournalRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'journal');

  return [
    routes.get('/v1/journal', {
      operationId: 'readJournal',
      role: 'viewer',
      summary: 'List events, newest first: decisions, plans, orders, results and requested changes',
      querystring: Strict({
        ...pageQuery,
        ...timeQuery,
        plan: Type.Optional(PlanId),
        volume: Type.Optional(VolumeName),
        server: Type.Optional(ServerName),
        event: Type.Optional(OneOf(journalEvents, { description: 'Kind of event.' })),
        brief: Type.Optional(
          Type.Boolean({
            description: 'Leave out decisions, completed steps and other details of plans.',
          }),
        ),
      }),
      response: { 200: JournalView },
      async handler(request) {
        const { limit: _, cursor, brief, ...filter } = request.query;
        const page = journalPage(request.query);
        const read = (query: JournalQuery) =>
          readLog((position) => coordination.journal({ ...query, ...position }), query);
        const found = await read({ ...filter, ...page, ...(brief && { without: details }) });
        if (cursor === undefined && found.items.length === 0 && isStrict(request)) {
          // A server, volume or plan that is gone has entries, perhaps of another time or kind.
          const { event: _event, since: _since, until: _until, ...names } = filter;
          const anyOfThem = await read({ ...names, limit: 1, from: null });
          const isStored = names.plan !== undefined && coordination.storedPlan(names.plan) !== null;
          const query = { ...names, plan: isStored ? undefined : names.plan };
          foundBy({ headers: request.headers, query }, coordination.current(), anyOfThem.items);
        }
        return viewJournal(found);
      },
    }),
  ];
}

/** Returns the requested page of the journal. Throws MortarError('bad-input') for a cursor of another list. */
export function journalPage({ limit = defaultLimit, cursor }: PageQuery): {
  limit: number;
  from: number | null;
} {
  if (cursor === undefined) return { limit, from: null };
  const from = Number(readCursor(cursor));
  if (!Number.isSafeInteger(from)) throw new MortarError('bad-input', 'cursor belongs to another list');
  return { limit, from };
}
