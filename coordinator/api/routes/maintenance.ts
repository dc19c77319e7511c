// Maintenance of servers: whether a server can go offline, and the current maintenance.

import { Type } from 'typebox';
import { MortarError } from '../../../shared/lib/errors.ts';
import { hourMs } from '../../../shared/lib/time.ts';
import { Maintenance } from '../../../shared/model/maintenance.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Nullable, Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import { MaintenanceView, OutageView, viewMaintenance, viewOutage } from '../views/maintenance-view.ts';
import { findServer } from './servers.ts';

/** Enough for an update with a restart and the heals after it. */
const usualLimitMs = 4 * hourMs;

const Answer = Type.Object({ maintenance: Nullable(MaintenanceView) });
const { limitMs, reason, allowOutage, allowLockLoss } = Maintenance.properties;

export function addMaintenanceRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');
  const present = () => ({ maintenance: viewMaintenance(coordination.current()) });

  /** Its progress is not part of the version. */
  function versioned(): object | undefined {
    const { maintenance } = coordination.current().state.intent;
    return maintenance && [maintenance.server, maintenance.startedAt];
  }

  return [
    routes.get('/v1/servers/:name/outage', {
      operationId: 'checkOutage',
      role: 'viewer',
      summary: 'Check whether a server can go offline now, and the effects on volumes and clients',
      params: Strict({ name: ServerName }),
      response: { 200: OutageView },
      preValidation: coordination.renewReports,
      handler({ params: { name } }) {
        const current = coordination.current();
        return viewOutage(current.state, current.cluster, findServer(current, name).name);
      },
    }),

    routes.get('/v1/maintenance', {
      operationId: 'getMaintenance',
      role: 'viewer',
      summary: 'Get the current maintenance and what it waits for; null if there is none',
      response: { 200: Answer },
      isShared: true,
      handler: (_, reply) => withVersion(reply, present(), versioned()),
    }),

    routes.post('/v1/maintenance', {
      operationId: 'startMaintenance',
      role: 'operator',
      summary:
        'Start the maintenance of servers, one at a time: plans are paused, and expected findings are muted',
      body: Strict({
        servers: Type.Array(ServerName, {
          minItems: 1,
          maxItems: 1000,
          uniqueItems: true,
          description: 'In this order; the next server follows when the last one is online and healed.',
        }),
        limitMs: Type.Optional(
          Type.Integer({
            ...limitMs,
            description: 'Time limit for each server in ms; default: 4 hours.',
          }),
        ),
        reason: Type.Optional(reason),
        allowOutage,
        allowLockLoss,
      }),
      response: { 200: Answer },
      preValidation: coordination.renewReports,
      handler(request) {
        const {
          servers,
          limitMs = usualLimitMs,
          reason = null,
          allowOutage = [],
          allowLockLoss = false,
        } = request.body;
        const [first, ...others] = servers;
        if (first === undefined) throw new MortarError('bad-input', 'servers must name at least one server');
        coordination.startMaintenance(
          { servers: [first, ...others], limitMs, reason, allowOutage, allowLockLoss },
          askerOf(request),
        );
        return present();
      },
    }),

    routes.patch('/v1/maintenance', {
      operationId: 'finishMaintenanceWork',
      role: 'operator',
      summary: 'Report the work on the server as done, which ends its maintenance without a restart',
      body: Strict({ server: ServerName, isDone: Type.Literal(true) }),
      response: { 200: Answer },
      handler(request) {
        coordination.finishWork(request.body.server, askerOf(request));
        return present();
      },
    }),

    routes.delete('/v1/maintenance', {
      operationId: 'endMaintenance',
      role: 'operator',
      summary: 'End the maintenance now, including that of the remaining servers',
      headers: versionHeaders,
      body: Strict({}),
      response: { 200: Answer },
      handler(request) {
        requireVersion(request, versioned(), 'the maintenance');
        coordination.endMaintenance(askerOf(request));
        return present();
      },
    }),
  ];
}
