// Prometheus metrics of the cluster and of the coordinator process.
import { Type } from 'typebox';
import { OneOf } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { nextTurn } from '../take-turns.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { exposeCluster } from '../views/cluster-metrics.ts';

/** `exposeProcess` returns the metrics of the process in the Prometheus text format. */
export function addMetricRoutes(api: Api, coordination: Coordination, exposeProcess: () => Promise<string>) {
  const routes = routesOf(api, 'health');

  return [
    routes.get('/metrics', {
      operationId: 'getMetrics',
      role: 'viewer',
      summary: 'Get metrics for Prometheus',
      querystring: Type.Object({
        cluster: Type.Optional(
          OneOf(['if-leading'], {
            description:
              'A follower returns only the metrics of its process. For scraping all coordinators of a group.',
          }),
        ),
      }),
      response: {
        200: { description: 'Metrics', content: { 'text/plain': { schema: Type.String() } } },
      },
      async handler({ query }, reply) {
        void reply.type('text/plain; version=0.0.4; charset=utf-8');
        const current = coordination.current();
        const { group } = current.state.own;
        if (query.cluster !== undefined && group !== undefined && group.leader !== group.self)
          return exposeProcess();
        const parts: string[] = [];
        for (const part of exposeCluster(current)) {
          parts.push(part);
          await nextTurn();
        }
        return parts.join('') + (await exposeProcess());
      },
    }),
  ];
}
