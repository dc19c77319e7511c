// Mounts of volumes on hosts, both actual and declared.
import { Type } from 'typebox';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { foundBy } from '../known-names.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { MountView, viewMounts } from '../views/mount-view.ts';
import { nameKey, Page, pageQuery, paginate, passes } from '../views/page.ts';

export function addMountRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/mounts', {
      operationId: 'listMounts',
      role: 'viewer',
      summary: 'List volume mounts and their state',
      querystring: Strict({
        ...pageQuery,
        volume: Type.Optional(VolumeName),
        server: Type.Optional(ServerName),
      }),
      response: { 200: Page(MountView) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const wanted = viewMounts(current).filter(
          ({ volume, machine }) => passes(volume, query.volume) && passes(machine, query.server),
        );
        return paginate(foundBy(request, current, wanted), ({ machine, at }) => nameKey(machine, at), query);
      },
    }),
  ];
}
