// cluster.toml as a text, for clients that cannot read or write TOML, such as the dashboard.
import { Type } from 'typebox';
import {
  type ClusterToml,
  parseClusterToml,
  writeClusterToml,
} from '../../../shared/runtime/cluster-toml.ts';
import { ConfigError } from '../../../shared/runtime/config-file.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { RefusedError } from '../errors.ts';
import { type Api, routesOf, Strict } from '../typed-instance.ts';
import { ClusterFileView, viewDeclarationPreview, viewExport } from '../views/declaration-view.ts';
import { bodyLimit, Removals } from './declaration.ts';

export function addClusterFileRoutes(api: Api, coordination: Coordination): void {
  const routes = routesOf(api, 'cluster');

  routes.get('/v1/cluster/file', {
    operationId: 'writeClusterFile',
    summary: 'Get the text of a cluster.toml that declares the existing cluster',
    response: { 200: Type.Object({ text: Type.String() }) },
    isShared: true,
    handler() {
      const { cluster, omissions } = viewExport(coordination.snapshot());
      return { text: writeClusterToml(cluster, omissions) };
    },
  });

  routes.post('/v1/cluster/file', {
    operationId: 'readClusterFile',
    summary:
      'Read the text of a cluster.toml, and preview its changes, or why it would be refused. Changes nothing. Errors have line and column',
    body: Strict({ text: Type.String({ minLength: 1 }), remove: Type.Optional(Removals) }),
    response: { 200: ClusterFileView },
    bodyLimit,
    handler(request) {
      request.isQuestion = true;
      const { text, remove = [] } = request.body;
      const { cluster, warning, locate } = parse(text);
      const preview = viewDeclarationPreview(coordination.previewDeclaration({ cluster, remove }));
      const refusals = preview.refusals.map(({ pointer, sentence, ...rest }) => ({
        ...{ pointer, ...rest },
        sentence: pointer === null ? sentence : locate({ pointer, sentence }),
      }));
      return { cluster, preview: { ...preview, refusals }, ...(warning !== null && { warning }) };
    },
  });
}

/** An invalid file is the caller's mistake, with a reason for each problem. */
function parse(text: string): ClusterToml {
  try {
    return parseClusterToml('cluster.toml', text);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new RefusedError({ kind: 'refused', code: 'bad-input', reasons: error.problems });
  }
}
