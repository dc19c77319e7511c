// Slots of all servers. Unusable slots include a reason.
import { Type } from 'typebox';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { ClusterSlot } from '../../core/cluster/cluster.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { foundBy } from '../known-names.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { nameKey, Page, pageQuery, paginate, passes } from '../views/page.ts';
import { SlotView, viewSlots } from '../views/slot-view.ts';

export function addSlotRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'slots');

  return [
    routes.get('/v1/slots', {
      operationId: 'listSlots',
      role: 'viewer',
      summary: 'List slots by server and path',
      querystring: Strict({
        ...pageQuery,
        server: Type.Optional(ServerName),
        usable: Type.Optional(Type.Boolean({ description: 'Whether the slot has no problem.' })),
      }),
      response: { 200: Page(SlotView) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const wanted = current.cluster.slots.filter(
          ({ server, slot }) => passes(server, query.server) && passes(slot.problem === null, query.usable),
        );
        const keyOf = ({ server, slot }: ClusterSlot) => nameKey(server, slot.path);
        const { items, next } = paginate(foundBy(request, current, wanted), keyOf, query);
        return { items: viewSlots(items, current), next };
      },
    }),
  ];
}
