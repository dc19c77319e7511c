// Health for users (`/v1/health`), for process supervisors (`/livez`) and for load balancers (`/readyz`). `/v1/health` returns 200, because
// the request itself succeeded, unless monitoring asks for `failOn`.
import { Type } from 'typebox';
import { OneOf } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Access, type Api, routesOf } from '../typed-instance.ts';
import { HealthView, viewHealth } from '../views/health-view.ts';

const Live = Type.Object({ status: Type.Literal('live') });
const Ready = Type.Object({ status: Type.Literal('ready') });
const Unready = Type.Object({ status: Type.Literal('not-ready'), reasons: Type.Array(Type.String()) });

export function addHealthRoutes(api: Api, coordination: Coordination, { whyLeaderless }: Access) {
  const routes = routesOf(api, 'health');

  return [
    routes.get('/v1/health', {
      operationId: 'getHealth',
      role: 'viewer',
      summary: 'Get the health of the cluster: the severity of its worst finding',
      // Not strict: monitors add parameters to get past caches.
      querystring: Type.Object({
        failOn: Type.Optional(
          OneOf(['warning', 'critical'], { description: 'Return 503 if the health is this or worse.' }),
        ),
      }),
      response: { 200: HealthView, 503: HealthView },
      isShared: true,
      handler({ query: { failOn } }, reply) {
        const health = viewHealth(coordination.current());
        if (failOn !== undefined && [failOn, 'critical'].includes(health.status)) void reply.code(503);
        return health;
      },
    }),

    routes.get('/livez', {
      operationId: 'getLiveness',
      role: null,
      summary: 'Check whether the process responds',
      response: { 200: Live },
      handler: () => ({ status: 'live' as const }),
    }),

    routes.get('/readyz', {
      operationId: 'getReadiness',
      role: null,
      summary: 'Check whether the coordinator is ready: connected to the bus, with a first evaluation done',
      description: 'In a group, it must also lead or reach the leader.',
      response: { 200: Ready, 503: Unready },
      async handler(_, reply) {
        const reasons = [...coordination.unreadiness(), ...((await whyLeaderless?.()) ?? [])];
        if (reasons.length === 0) return { status: 'ready' as const };
        void reply.code(503);
        return { status: 'not-ready' as const, reasons };
      },
    }),
  ];
}
