// The declared cluster: the current declaration, a preview of changes, and an export of the actual state. Clients that cannot read or
// write TOML, such as the dashboard, get and send cluster.toml as a text.

import type { FastifyReply, FastifyRequest } from 'fastify';
import { type Static, Type } from 'typebox';
import { Value } from 'typebox/value';
import { MortarError } from '../../../shared/lib/errors.ts';
import { inputLimits } from '../../../shared/lib/input-limits.ts';
import { declarationProblems } from '../../../shared/model/declared/declaration-problems.ts';
import { DeclaredCluster } from '../../../shared/model/declared/declared-cluster.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import { Strict } from '../../../shared/model/schema.ts';
import {
  type ClusterToml,
  howToBegin,
  readClusterFile,
  writeClusterToml,
} from '../../../shared/runtime/cluster-toml.ts';
import { ConfigError } from '../../../shared/runtime/config-file.ts';
import { keyAt } from '../../../shared/runtime/config-problems.ts';
import { parseSettings } from '../../../shared/runtime/input/parse-settings.ts';
import { expiryRisks } from '../../core/chores/snapshot-retention.ts';
import { declaredPolicies } from '../../core/declared/declared-policies.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { ExpiryQuery, requireExpiryConfirmed } from '../confirm-expiry.ts';
import { RefusedError } from '../errors.ts';
import { type Api, askerOf, routesOf } from '../typed-instance.ts';
import { requireVersion, versionHeaders, withVersion } from '../versions.ts';
import { CloseVolume } from '../views/access-view.ts';
import {
  ClusterFileView,
  DeclarationPreviewView,
  DeclaredView,
  ExportView,
  viewDeclarationPreview,
  viewExport,
} from '../views/declaration-view.ts';

const bodyLimit = inputLimits.bytes;

const Removable = Type.String({
  pattern: '^[a-z0-9][a-z0-9.-]*(:/[^\\s]+)?$',
  maxLength: 512,
  'x-kind': 'place',
});
/** Previously declared hosts that are missing now, and mounts as `machine:/place`. */
const Removals = Type.Array(Removable, { maxItems: 4_000, default: [] });

const Body = Strict({
  cluster: DeclaredCluster,
  remove: Removals,
  /** The `hash` of a preview. The request is refused if its result would differ by now. */
  shown: Type.Optional(Type.String({ maxLength: 64, 'x-kind': 'hash' })),
  closeVolume: CloseVolume,
});

/** Missing values get their defaults, as in cluster.toml. */
async function fillIn(request: FastifyRequest): Promise<void> {
  request.body = Value.Default(Body, request.body);
}

export function addDeclarationRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'cluster');
  const signalOf = endOfRequests(api);

  function present(): DeclaredView {
    const { declaration } = coordination.current().state;
    return { cluster: declaration?.cluster ?? null, changedAt: declaration?.changedAt ?? null };
  }

  function risksOfDeclared(declared: DeclaredCluster): Risk[] {
    const { state, cluster } = coordination.current();
    const { policies } = declaredPolicies(state, declared);
    const changed = policies.map(({ volume, policy }) => [volume, policy] as const);
    return expiryRisks(state, { ...state, policies: new Map([...state.policies, ...changed]) }, cluster);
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
      body: Body,
      response: { 200: DeclarationPreviewView },
      bodyLimit,
      preValidation: (request) => fillIn(request).then(coordination.renewClients),
      handler(request, reply) {
        requireVersion(request, present());
        const wanted = checked(request.body);
        // The hash of a preview covers its risks.
        if (wanted.shown === undefined)
          requireExpiryConfirmed(request.query, risksOfDeclared(wanted.cluster));
        const answer = coordination.declare(wanted, askerOf(request));
        if (answer.refusals.length > 0) {
          const reasons = answer.refusals.map(({ pointer, sentence }) =>
            pointer === null ? sentence : `${keyAt(pointer)}: ${sentence}`,
          );
          throw new RefusedError({ code: 'conflict', reasons });
        }
        request.changes = answer.changes.map(({ sentence }) => sentence);
        withVersion(reply, present());
        return viewDeclarationPreview(answer);
      },
    }),

    routes.post('/v1/cluster/declared/preview', {
      operationId: 'previewDeclaration',
      role: 'operator',
      summary: 'Preview the changes of a declaration, or why it would be refused. Changes nothing',
      body: Body,
      response: { 200: DeclarationPreviewView },
      bodyLimit,
      preValidation: (request) => fillIn(request).then(coordination.renewClients),
      handler(request) {
        request.isQuestion = true;
        return viewDeclarationPreview(coordination.previewDeclaration(checked(request.body)));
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
      async handler(request, reply) {
        request.isQuestion = true;
        const { text, remove = [] } = request.body;
        const { cluster, warning, locate } = await parse(text, signalOf(reply));
        const preview = viewDeclarationPreview(coordination.previewDeclaration({ cluster, remove }));
        const refusals = preview.refusals.map(({ pointer, sentence, ...rest }) => ({
          pointer,
          ...rest,
          sentence: pointer === null ? sentence : locate({ pointer, sentence }),
        }));
        return { cluster, preview: { ...preview, refusals }, ...(warning !== null && { warning }) };
      },
    }),
  ];
}

function checked(body: Static<typeof Body>): Static<typeof Body> {
  const problems = declarationProblems(body.cluster);
  if (problems.length === 0) return body;
  const sentences = problems.map(({ pointer, sentence }) => `${keyAt(pointer)}: ${sentence}`);
  throw new MortarError('bad-input', sentences.slice(0, 20).join('; '));
}

/** Returns a function that gives each request a signal, which aborts when its caller has left or the API closes. */
function endOfRequests(api: Api): (reply: FastifyReply) => AbortSignal {
  const closing = new AbortController();
  api.addHook('preClose', async () => closing.abort());
  return (reply) => {
    const ended = new AbortController();
    const end = (): void =>
      ended.abort(new MortarError('rate-limited', 'the file was not read; try again later'));
    const close = (): void => {
      // An open connection would keep the API from closing.
      void reply.header('connection', 'close');
      end();
    };
    closing.signal.addEventListener('abort', close, { signal: ended.signal });
    // `request.signal` already aborts when the body has been read.
    reply.raw.once('close', end);
    if (reply.raw.closed) end();
    else if (closing.signal.aborted) close();
    return ended.signal;
  };
}

/** An invalid file is the caller's mistake, with a reason for each problem. */
async function parse(text: string, signal: AbortSignal): Promise<ClusterToml> {
  try {
    return readClusterFile(await parseSettings('cluster.toml', text, howToBegin, { signal }));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new RefusedError({ code: 'bad-input', reasons: error.problems });
  }
}
