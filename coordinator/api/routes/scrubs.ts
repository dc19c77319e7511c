// The scrub of a volume, which compares its copies and changes nothing.
import { Type } from 'typebox';
import { VolumeName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { ScrubView, viewScrubs } from '../views/scrub-view.ts';
import { findVolume } from './volumes.ts';

const path = '/v1/volumes/:name/scrub';
const ofVolume = { params: Strict({ name: VolumeName }), response: { 200: ScrubView } };

export function addScrubRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'volumes');
  const named = (name: VolumeName) => findVolume(coordination.current(), name);
  const present = (name: VolumeName) => viewScrubs(coordination.current(), named(name));

  return [
    routes.get(path, {
      operationId: 'getScrub',
      role: 'viewer',
      summary: 'Get the progress and the result of the scrub of a volume',
      ...ofVolume,
      isShared: true,
      handler: ({ params }) => present(params.name),
    }),

    routes.post(path, {
      operationId: 'startScrub',
      role: 'operator',
      summary: 'Compare the copies of a volume. A scrub in progress goes on if it compares as much',
      ...ofVolume,
      body: Strict({
        readsContent: Type.Optional(
          Type.Boolean({
            description:
              'Also compare the content. Without it, a subvolume with different content is only checked for its known differences.',
          }),
        ),
      }),
      handler(request) {
        const { name } = request.params;
        coordination.startScrub(named(name), request.body.readsContent === true, askerOf(request));
        return present(name);
      },
    }),

    routes.patch(path, {
      operationId: 'acceptScrub',
      role: 'operator',
      summary: 'Accept what no comparison can prove after a crash or a repair, which ends the finding',
      ...ofVolume,
      body: Strict({ isAccepted: Type.Literal(true) }),
      handler(request) {
        coordination.acceptUnproved(named(request.params.name), askerOf(request));
        return present(request.params.name);
      },
    }),

    routes.delete(path, {
      operationId: 'cancelScrub',
      role: 'operator',
      summary: 'Cancel the scrub of a volume',
      ...ofVolume,
      body: Strict({}),
      handler(request) {
        coordination.cancelScrub(named(request.params.name), askerOf(request));
        return present(request.params.name);
      },
    }),
  ];
}
