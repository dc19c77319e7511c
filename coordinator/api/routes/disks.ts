// The disks of all servers. Adding a blank one changes the declaration, which is the permission to format it.
import { Type } from 'typebox';
import { DeclaredDisk } from '../../../shared/model/declared/declared-disks.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { type DeclaredDisks, declareDisks, type WantedDisk } from '../../core/declared/declare-disks.ts';
import type { Coordination } from '../../loop/coordination.ts';
import type { DeclarationPreview } from '../../loop/declare-cluster.ts';
import { RefusedError } from '../errors.ts';
import { foundBy } from '../known-names.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { viewDeclarationPreview } from '../views/declaration-view.ts';
import { AddedDisksView, areDisksUnknown, DiskView, listedDisks, viewDisk } from '../views/disk-view.ts';
import { nameKey, Page, pageQuery, paginate } from '../views/page.ts';

const disks = Type.Array(
  Strict({
    server: ServerName,
    device: Type.String({
      minLength: 1,
      maxLength: 256,
      description:
        'a path such as /dev/sdb, a serial number, or the mount point of a filesystem to offer as it is',
    }),
    mount: Type.Optional(DeclaredDisk.properties.mount),
  }),
  { minItems: 1, maxItems: 256 },
);

export function addDiskRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'slots');

  function declarationWith(wanted: readonly WantedDisk[]): DeclaredDisks {
    const { state, cluster } = coordination.current();
    const answer = declareDisks(state, cluster, wanted);
    if ('why' in answer) throw new RefusedError({ code: answer.code ?? 'conflict', reasons: [answer.why] });
    return answer;
  }

  return [
    routes.get('/v1/disks', {
      operationId: 'listDisks',
      role: 'viewer',
      summary: 'List disks by server and device, with their use and SMART health',
      querystring: Strict({ ...pageQuery, server: Type.Optional(ServerName) }),
      response: {
        200: Type.Object({
          ...Page(DiskView).properties,
          unknownServers: Type.Array(ServerName, { description: 'Servers that do not report their disks' }),
        }),
      },
      isShared: true,
      handler(request) {
        const { query } = request;
        const current = coordination.current();
        const servers = current.cluster.servers.filter(({ name, role }) =>
          query.server === undefined ? role === 'server' : name === query.server,
        );
        const wanted = foundBy(request, current, servers.flatMap(listedDisks));
        const { items, next } = paginate(
          wanted,
          ({ server, disk }) => nameKey(server.name, disk.device),
          query,
        );
        const unknownServers = servers.filter(areDisksUnknown).map(({ name }) => name);
        return {
          items: items.map((item) => viewDisk(item, current.cluster, current.state)),
          next,
          unknownServers,
        };
      },
    }),

    routes.post('/v1/disks/preview', {
      operationId: 'previewDisks',
      role: 'operator',
      summary: 'Preview adding blank disks as slots. Changes nothing',
      body: Strict({ disks }),
      response: { 200: AddedDisksView },
      preValidation: coordination.renewReports,
      handler(request) {
        request.isQuestion = true;
        const edit = declarationWith(request.body.disks);
        return viewAccepted(coordination.previewDeclaration({ ...edit, remove: [] }), edit);
      },
    }),

    routes.post('/v1/disks', {
      operationId: 'addDisks',
      role: 'operator',
      summary:
        'Declare blank disks as slots, which formats and mounts them. With `shown`, only if the preview still has that hash',
      body: Strict({ disks, shown: Type.Optional(Type.String({ maxLength: 64, 'x-kind': 'hash' })) }),
      response: { 200: AddedDisksView },
      preValidation: coordination.renewReports,
      handler(request) {
        const { disks: wanted, ...consent } = request.body;
        const edit = declarationWith(wanted);
        const view = viewAccepted(
          coordination.declare({ ...edit, remove: [], ...consent }, askerOf(request)),
          edit,
        );
        request.changes = view.changes.map(({ sentence }) => sentence);
        return view;
      },
    }),
  ];
}

function viewAccepted(preview: DeclarationPreview, { slots, sideEffects }: DeclaredDisks): AddedDisksView {
  const reasons = preview.refusals.map(({ sentence }) => sentence);
  if (reasons.length > 0) throw new RefusedError({ code: 'conflict', reasons });
  return { ...viewDeclarationPreview({ ...preview, changes: [...preview.changes, ...sideEffects] }), slots };
}
