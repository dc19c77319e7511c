// The snapshots of volumes. Plans create and delete them.
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { nameKey, Page, pageQuery, paginate } from '../views/page.ts';
import { SnapshotsView, viewSnapshots } from '../views/snapshots-view.ts';
import { findVolume } from './volumes.ts';

export function addSnapshotRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  return [
    routes.get('/v1/snapshots', {
      operationId: 'listSnapshots',
      role: 'viewer',
      summary: 'List each volume with its snapshots',
      querystring: Strict(pageQuery),
      response: { 200: Page(SnapshotsView) },
      isShared: true,
      handler({ query }) {
        const { state, cluster } = coordination.current();
        const { items, next } = paginate(
          cluster.volumes,
          ({ volume }) => nameKey(volume.name, volume.id),
          query,
        );
        return { items: items.map((volume) => viewSnapshots(state, volume)), next };
      },
    }),

    routes.get('/v1/volumes/:name/snapshots', {
      operationId: 'getSnapshots',
      role: 'viewer',
      summary: 'Get the snapshots of a volume, their schedule, and why none can be created',
      params: Strict({ name: VolumeName }),
      response: { 200: SnapshotsView },
      isShared: true,
      handler({ params }) {
        const current = coordination.current();
        return viewSnapshots(current.state, findVolume(current, params.name));
      },
    }),
  ];
}
