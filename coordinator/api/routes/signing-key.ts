// The key that signs orders and configurations. It can be replaced, but is never returned.

import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';

export function addSigningKeyRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'cluster');

  return [
    routes.post('/v1/signing-key', {
      operationId: 'replaceSigningKey',
      role: 'admin',
      summary: 'Replace the key that signs orders. Offline servers trust the old key until their next order',
      body: Strict({}),
      response: { 201: Strict({}) },
      handler(request, reply) {
        coordination.replaceSigningKey(askerOf(request));
        void reply.code(201);
        return {};
      },
    }),
  ];
}
