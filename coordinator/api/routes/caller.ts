// Returns the name and role of the caller, so clients can find out what their token allows.
import { type Api, callerOf, routesOf } from '../typed-instance.ts';
import { CallerView } from '../views/caller-view.ts';

export function addCallerRoutes(api: Api): void {
  const routes = routesOf(api, 'access');

  routes.get('/v1/caller', {
    operationId: 'getCaller',
    summary: 'Get the name and role of the caller',
    response: { 200: CallerView },
    handler(request) {
      const { name, role } = callerOf(request);
      return { name, role };
    },
  });
}
