// Volumes that do not exist: new ones, and deleted ones whose bricks are left.
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { deletedVolumes } from '../../core/cluster/deleted-volumes.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { DeletedVolumeView } from '../views/deleted-volume-view.ts';
import { nameKey, Page, pageQuery, paginate } from '../views/page.ts';
import { CreationBody, creationIn, PurgeBody } from '../views/plan-request.ts';
import { PreviewView } from '../views/plan-view.ts';
import { answerRequest } from './plans.ts';

export function addVolumeLifeRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  return [
    routes.post('/v1/volumes', {
      operationId: 'planNewVolume',
      role: 'operator',
      summary:
        'Preview a plan that creates and starts a volume. The plan is created only if `propose` is true',
      body: CreationBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler: (request, reply) => answerRequest(coordination, creationIn(request.body), request, reply),
    }),

    routes.get('/v1/deleted-volumes', {
      operationId: 'listDeletedVolumes',
      role: 'viewer',
      summary: 'List the deleted volumes whose bricks still have their files',
      querystring: Strict(pageQuery),
      response: { 200: Page(DeletedVolumeView) },
      isShared: true,
      handler({ query }) {
        const { state, cluster } = coordination.current();
        return paginate(deletedVolumes(state, cluster), ({ name, id }) => nameKey(name, id), query);
      },
    }),

    routes.post('/v1/deleted-volumes/:name/plans', {
      operationId: 'planPurge',
      role: 'admin',
      summary:
        'Preview a plan that destroys the bricks of a deleted volume. The plan is created only if `propose` is true',
      params: Strict({ name: VolumeName }),
      body: PurgeBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler(request, reply) {
        const { goal: kind, id: formerId = null } = request.body;
        return answerRequest(coordination, { kind, volume: request.params.name, formerId }, request, reply);
      },
    }),
  ];
}
