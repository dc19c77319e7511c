// The copies that repairs have saved. Plans restore and delete them.
import { Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { SavedCopyId } from '../../../shared/model/plan/saved-steps.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { savedCopies, savedOn } from '../../core/cluster/saved-copies.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { keyOfParts, pageQuery, paginate, passes } from '../views/page.ts';
import { PreviewView } from '../views/plan-view.ts';
import {
  DeletionBody,
  RestoreBody,
  restoreRequestIn,
  SavedCopiesView,
  viewSavedCopy,
} from '../views/saved-view.ts';
import { answerRequest } from './plans.ts';
import { findVolume } from './volumes.ts';

export function addSavedRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');

  return [
    routes.get('/v1/saved-copies', {
      operationId: 'listSavedCopies',
      role: 'viewer',
      summary: 'List the files and directories that repairs have saved on all servers, oldest first',
      querystring: Strict({ ...pageQuery, volume: Type.Optional(VolumeName) }),
      response: { 200: SavedCopiesView },
      isShared: true,
      handler({ query }) {
        const current = coordination.current();
        const { cluster } = current;
        const wanted = savedCopies(cluster).filter(({ folder }) => passes<string>(folder, query.volume));
        // A deleted volume keeps its saved copies.
        if (query.volume !== undefined && wanted.length === 0) findVolume(current, query.volume);
        const { items, next } = paginate(
          wanted,
          ({ savedAt, id }) => keyOfParts(`${savedAt}`.padStart(16, '0'), id),
          query,
        );
        const unknown = cluster.servers.filter(
          (server) => server.role === 'server' && (!server.isFresh || savedOn(server)?.unlisted !== 0),
        );
        return { items: items.map(viewSavedCopy), next, unknownOn: unknown.map(({ name }) => name) };
      },
    }),

    routes.post('/v1/saved-copies/:id/plans', {
      operationId: 'planRestore',
      role: 'operator',
      summary:
        'Preview a plan that restores a saved copy through a mount. The plan is created only if `propose` is true',
      params: Strict({ id: SavedCopyId }),
      body: RestoreBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler: (request, reply) =>
        answerRequest(coordination, restoreRequestIn(request.params.id, request.body), request, reply),
    }),

    routes.post('/v1/saved-copies/plans', {
      operationId: 'planSavedDeletion',
      role: 'admin',
      summary: 'Preview a plan that deletes saved copies. The plan is created only if `propose` is true',
      body: DeletionBody,
      response: { 200: PreviewView, 201: PreviewView },
      preValidation: coordination.renewReports,
      handler: (request, reply) =>
        answerRequest(coordination, { kind: 'delete-saved', copies: request.body.ids }, request, reply),
    }),
  ];
}
