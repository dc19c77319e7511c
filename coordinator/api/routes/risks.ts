// The known bugs of GlusterFS that apply to volumes.
import { Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { HazardView, viewHazards } from '../views/hazard-view.ts';
import { findVolume } from './volumes.ts';

export function addRiskRoutes(api: Api, coordination: Coordination) {
  return [
    routesOf(api, 'volumes').get('/v1/risks', {
      operationId: 'listRisks',
      role: 'viewer',
      summary: 'List the known bugs of GlusterFS that apply to one volume, or to any',
      querystring: Strict({ volume: Type.Optional(VolumeName) }),
      response: { 200: Type.Object({ items: Type.Array(HazardView) }) },
      isShared: true,
      handler({ query: { volume } }) {
        const current = coordination.current();
        const volumes = volume === undefined ? current.cluster.volumes : [findVolume(current, volume)];
        return { items: viewHazards(current, volumes) };
      },
    }),
  ];
}
