// Configuration lines for an existing NATS server that becomes the bus. They contain no secrets, only public keys.
import { Type } from 'typebox';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf, Strict } from '../typed-instance.ts';

export function addNatsConfigRoutes(api: Api, { membership }: Coordination): void {
  const routes = routesOf(api, 'servers');

  routes.get('/v1/nats-config', {
    operationId: 'getNatsConfig',
    summary: 'Get the configuration with which an existing nats-server admits only members',
    response: { 200: Strict({ text: Type.String() }) },
    handler: async () => ({ text: await membership.natsConfig() }),
  });
}
