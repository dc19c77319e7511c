// Where the space of a volume is.

import { Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { UsageRequest, UsageView, viewUsage } from '../views/usage-view.ts';
import { findVolume } from './volumes.ts';

export function addUsageRoutes(api: Api, coordination: Coordination) {
  return [
    routesOf(api, 'volumes').get('/v1/volumes/:name/usage', {
      operationId: 'getUsage',
      role: 'viewer',
      summary: 'Show what takes the space of a volume and of its disks',
      params: Type.Object({ name: VolumeName }),
      response: { 200: UsageView },
      isShared: true,
      handler({ params: { name } }) {
        const current = coordination.current();
        return viewUsage(current.cluster, findVolume(current, name));
      },
    }),

    routesOf(api, 'volumes').post('/v1/volumes/:name/usage', {
      operationId: 'refreshUsage',
      role: 'operator',
      summary: 'Start a fast scan of the bricks of a volume, for its usage',
      params: Type.Object({ name: VolumeName }),
      body: Strict({}),
      response: { 200: UsageRequest },
      handler: ({ params: { name } }) => coordination.refreshUsage(findVolume(coordination.current(), name)),
    }),
  ];
}
