// The load of disks and processes.
import { Type } from 'typebox';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { Current } from '../../loop/current.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { IostatHistoryView, viewIostatHistory } from '../views/iostat-history-view.ts';
import { IostatView, viewIostat } from '../views/iostat-view.ts';
import { findServer } from './servers.ts';
import { findVolume } from './volumes.ts';

const filters = { volume: Type.Optional(VolumeName), server: Type.Optional(ServerName) };
const usualRows = 500;
/** As many lines as a chart can show. */
const usualLines = 6;

function Limit(usual: number, maximum: number) {
  const description = `Maximum number of disks, and of processes; default: ${usual}.`;
  return Type.Optional(Type.Integer({ minimum: 1, maximum, description }));
}

export function addIostatRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'health');

  /** Throws if a filter names nothing. */
  function snapshotWith({ volume, server }: { volume?: VolumeName; server?: ServerName }): Current {
    const current = coordination.current();
    if (volume !== undefined) findVolume(current, volume);
    if (server !== undefined) findServer(current, server);
    return current;
  }

  return [
    routes.get('/v1/iostat', {
      operationId: 'getIostat',
      role: 'viewer',
      summary: 'Show the load of disks, bricks and mounts',
      querystring: Strict({ ...filters, limit: Limit(usualRows, 2_000) }),
      response: { 200: IostatView },
      isShared: true,
      handler: ({ query }) => viewIostat(snapshotWith(query), query, query.limit ?? usualRows),
    }),

    routes.get('/v1/iostat/history', {
      operationId: 'getIostatHistory',
      role: 'viewer',
      summary: 'Show the busiest disks and largest processes over time',
      querystring: Strict({
        ...filters,
        range: Type.Optional(OneOf(['hour', 'day'] as const, { description: 'Default: hour.' })),
        limit: Limit(usualLines, 100),
      }),
      response: { 200: IostatHistoryView },
      isShared: true,
      handler: ({ query }) =>
        viewIostatHistory(snapshotWith(query), query, query.range ?? 'hour', query.limit ?? usualLines),
    }),
  ];
}
