// Prometheus metrics of the cluster and of the coordinator process.
import { Type } from 'typebox';
import type { Coordination } from '../../loop/coordination.ts';
import { nextTurn } from '../take-turns.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { exposeCluster } from '../views/cluster-metrics.ts';

/** `exposeProcess` returns the metrics of the process in the Prometheus text format. */
export function addMetricRoutes(
  api: Api,
  coordination: Coordination,
  exposeProcess: () => Promise<string>,
): void {
  const routes = routesOf(api, 'health');

  routes.get('/metrics', {
    operationId: 'getMetrics',
    summary: 'Get metrics for Prometheus',
    response: {
      200: { description: 'Metrics', content: { 'text/plain': { schema: Type.String() } } },
    },
    async handler(_, reply) {
      void reply.type('text/plain; version=0.0.4; charset=utf-8');
      const parts: string[] = [];
      for (const part of exposeCluster(coordination.snapshot())) {
        parts.push(part);
        await nextTurn();
      }
      return parts.join('') + (await exposeProcess());
    },
  });
}
