// The pending heals of volumes. They come from the reports, so a request reads nothing on the servers.
import { Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { HealView, hasHeals, viewHeals } from '../views/heal-view.ts';
import { findVolume } from './volumes.ts';

const mostEntries = { ofOne: 200, ofEach: 5 };

export function addHealRoutes(api: Api, coordination: Coordination) {
  return [
    routesOf(api, 'volumes').get('/v1/heals', {
      operationId: 'listHeals',
      role: 'viewer',
      summary: `List volumes with pending heals and their ${mostEntries.ofEach} oldest entries, or ${mostEntries.ofOne} of one volume`,
      querystring: Strict({ volume: Type.Optional(VolumeName) }),
      response: { 200: Type.Object({ items: Type.Array(HealView) }) },
      isShared: true,
      handler({ query: { volume } }) {
        const current = coordination.current();
        const volumes = volume === undefined ? current.cluster.volumes : [findVolume(current, volume)];
        const most = volume === undefined ? mostEntries.ofEach : mostEntries.ofOne;
        return { items: volumes.filter(hasHeals).map((each) => viewHeals(each, most)) };
      },
    }),
  ];
}
