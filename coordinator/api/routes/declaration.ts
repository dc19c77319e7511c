// The declared cluster: the current declaration, a preview of changes, and an export of the actual state. Clients that cannot read or
// write TOML, such as the dashboard, get and send cluster.toml as a text.

import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';
import type { Parts } from '../../../shared/lib/in-parts.ts';
import { inputLimits } from '../../../shared/lib/input-limits.ts';
import type { PlacedProblem } from '../../../shared/lib/json-pointer.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { writeClusterToml } from '../../../shared/runtime/cluster-toml.ts';
import { keyAt } from '../../../shared/runtime/config-problems.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { ExpiryQuery, requireExpiryConfirmed } from '../confirm-expiry.ts';
import { RefusedError } from '../errors.ts';
import { inManyTurns } from '../take-turns.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { admitUploads } from '../uploads/admit-uploads.ts';
import { DeclarationBody, Removals } from '../uploads/examine-upload.ts';
import { readUpload } from '../uploads/read-upload.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import {
  ClusterFileView,
  DeclarationPreviewView,
  DeclaredView,
  ExportView,
  viewDeclarationPreview,
  viewExport,
} from '../views/declaration-view.ts';

type Wanted = Parameters<Coordination['declare']>[0];

const bodyLimit = inputLimits.bytes;

export function addDeclarationRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'cluster');
  const { admit, signalOf } = admitUploads(api);

  async function readBody(bytes: Uint8Array, request: FastifyRequest): Promise<string> {
    admit(request, bytes.length);
    return await readUpload({ kind: 'body', bytes }, signalOf(request));
  }

  const previewOf = async (wanted: Wanted, request: FastifyRequest) =>
    viewDeclarationPreview(await inManyTurns(coordination.previewInParts(wanted), signalOf(request)));

  function present(): DeclaredView {
    const { declaration } = coordination.current().state;
    return { cluster: declaration?.cluster ?? null, changedAt: declaration?.changedAt ?? null };
  }

  return [
    routes.get('/v1/cluster/declared', {
      operationId: 'getDeclaredCluster',
      role: 'viewer',
      summary: 'Get the declared cluster',
      response: { 200: DeclaredView },
      handler: (_, reply) => withVersion(reply, present()),
    }),

    routes.put('/v1/cluster/declared', {
      operationId: 'declareCluster',
      role: 'operator',
      summary:
        'Declare the cluster. Hosts and mounts to remove must be listed in `remove`. Missing settings get their defaults',
      querystring: ExpiryQuery,
      headers: versionHeaders,
      body: DeclarationBody,
      response: { 200: DeclarationPreviewView },
      bodyLimit,
      readBody,
      preValidation: coordination.renewClients,
      handler(request, reply) {
        function* declare(wanted: Wanted): Parts<DeclarationPreviewView> {
          const preview = yield* coordination.previewToDeclare(wanted);
          requireVersion(request, present(), 'the declaration');
          // The hash of a preview covers its risks.
          if (wanted.shown === undefined) requireExpiryConfirmed(request.query, preview.risks);
          const answer = coordination.declare(wanted, askerOf(request), preview);
          if (answer.refusals.length > 0) {
            const reasons = answer.refusals.map(({ pointer, sentence }) =>
              pointer === null ? sentence : `${keyAt(pointer)}: ${sentence}`,
            );
            throw new RefusedError({ code: 'conflict', reasons });
          }
          request.changes = answer.changes.map(({ sentence }) => sentence);
          withVersion(reply, present());
          return viewDeclarationPreview(answer);
        }
        return inManyTurns(declare(request.body), signalOf(request));
      },
    }),

    routes.post('/v1/cluster/declared/preview', {
      operationId: 'previewDeclaration',
      role: 'operator',
      summary: 'Preview the changes of a declaration, or why it would be refused. Changes nothing',
      body: DeclarationBody,
      response: { 200: DeclarationPreviewView },
      bodyLimit,
      readBody,
      preValidation: coordination.renewClients,
      handler(request) {
        request.isQuestion = true;
        return previewOf(request.body, request);
      },
    }),

    routes.get('/v1/cluster/export', {
      operationId: 'exportCluster',
      role: 'viewer',
      summary: 'Get a declaration of the existing cluster: declared hosts, and all other servers that report',
      response: { 200: ExportView },
      isShared: true,
      handler: () => viewExport(coordination.current()),
    }),

    routes.get('/v1/cluster/file', {
      operationId: 'writeClusterFile',
      role: 'viewer',
      summary: 'Get the text of a cluster.toml that declares the existing cluster',
      response: { 200: Type.Object({ text: Type.String() }) },
      isShared: true,
      handler() {
        const { cluster, omissions } = viewExport(coordination.current());
        return { text: writeClusterToml(cluster, omissions) };
      },
    }),

    routes.post('/v1/cluster/file', {
      operationId: 'readClusterFile',
      role: 'operator',
      summary:
        'Read the text of a cluster.toml (TOML, JSON or YAML), and preview its changes, or why it would be refused. Changes nothing. Errors have line and column',
      body: Strict({ text: Type.String({ minLength: 1 }), remove: Type.Optional(Removals) }),
      response: { 200: ClusterFileView },
      // In JSON, each quote and line end of the text takes two bytes.
      bodyLimit: 2 * bodyLimit,
      preValidation: coordination.renewClients,
      async handler(request) {
        request.isQuestion = true;
        const { text, remove = [] } = request.body;
        admit(request, text.length);
        const read = (problems: PlacedProblem[]) =>
          readUpload({ kind: 'file', text, problems }, signalOf(request));
        const { cluster, warning } = await read([]);
        const preview = await previewOf({ cluster, remove }, request);
        const placed = preview.refusals.filter(
          (refusal): refusal is PlacedProblem => refusal.pointer !== null,
        );
        const located = (placed.length === 0 ? [] : (await read(placed)).located).values();
        const refusals = preview.refusals.map((refusal) =>
          refusal.pointer === null
            ? refusal
            : { ...refusal, sentence: located.next().value ?? refusal.sentence },
        );
        return { cluster, preview: { ...preview, refusals }, ...(warning !== null && { warning }) };
      },
    }),
  ];
}
