// Bricks of all volumes.
import { Type } from 'typebox';
import { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { OneOf, Strict } from '../../../shared/model/schema.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { foundBy } from '../known-names.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import { BrickView, viewBricks } from '../views/brick-view.ts';
import { nameKey, Page, pageQuery, paginate, passes } from '../views/page.ts';

const states = { up: true, down: false, unknown: null } as const;

export function addBrickRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'bricks');

  return [
    routes.get('/v1/bricks', {
      operationId: 'listBricks',
      role: 'viewer',
      summary: 'List bricks by volume, host and path',
      querystring: Strict({
        ...pageQuery,
        volume: Type.Optional(VolumeName),
        server: Type.Optional(ServerName),
        state: Type.Optional(
          OneOf(['up', 'down', 'unknown'], { description: 'State of the brick process.' }),
        ),
      }),
      response: { 200: Page(BrickView) },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const wanted = current.cluster.volumes
          .flatMap(viewBricks)
          .filter(
            (brick) =>
              passes(brick.volume, query.volume) &&
              passes(brick.server, query.server) &&
              passes(brick.isUp, query.state && states[query.state]),
          );
        const keyOf = ({ volume, host, path }: BrickView) => nameKey(volume, host, path);
        return paginate(foundBy(request, current, wanted), keyOf, query);
      },
    }),
  ];
}
