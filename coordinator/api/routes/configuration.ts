// The configuration of servers, and differences from it.
import { Type } from 'typebox';
import { didYouMean } from '../../../shared/lib/did-you-mean.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { Strict } from '../../../shared/model/schema.ts';
import { wantedContents } from '../../core/configuration/compile-bundles.ts';
import { compareWithReality } from '../../core/declared/compare-with-reality.ts';
import type { Coordination } from '../../loop/coordination.ts';
import { type Api, routesOf } from '../typed-instance.ts';
import {
  ConfigurationSummary,
  ConfigurationView,
  DifferencesView,
  summarizeConfiguration,
  viewConfiguration,
} from '../views/configuration-view.ts';
import { nameKey, Page, pageQuery, paginate, passes } from '../views/page.ts';

export function addConfigurationRoutes(api: Api, coordination: Coordination) {
  const routes = routesOf(api, 'servers');

  return [
    routes.get('/v1/servers/:name/config', {
      operationId: 'getServerConfiguration',
      role: 'viewer',
      summary: 'Get the declared and the reported configuration of a server, and the differences',
      params: Strict({ name: ServerName }),
      response: { 200: ConfigurationView },
      handler({ params }) {
        const { state, cluster, findings } = coordination.current();
        const view = viewConfiguration(params.name, state, cluster, findings);
        if (view === null)
          throw new MortarError(
            'not-found',
            `unknown server ${params.name}: it is not declared and has not reported${didYouMean(
              params.name,
              cluster.servers.map(({ name }) => name),
            )}`,
          );
        return view;
      },
    }),

    routes.get('/v1/configurations', {
      operationId: 'listConfigurations',
      role: 'viewer',
      summary: 'List the configuration generation of each host, and whether it is applied',
      querystring: Strict({
        ...pageQuery,
        taken: Type.Optional(Type.Boolean({ description: 'Whether it is applied.' })),
      }),
      response: { 200: Page(ConfigurationSummary) },
      handler({ query }) {
        const { state, cluster } = coordination.current();
        // A host that is gone keeps its generation, in case it returns.
        const hosts = wantedContents(cluster, state);
        const wanted = [...state.configurations.values()]
          .filter(({ server }) => hosts.has(server) || state.servers.has(server))
          .map((known) => summarizeConfiguration(known, state, cluster))
          .filter(({ isTaken }) => passes(isTaken === true, query.taken));
        return paginate(wanted, ({ server }) => nameKey(server), query);
      },
    }),

    routesOf(api, 'cluster').get('/v1/cluster/diff', {
      operationId: 'getClusterDifferences',
      role: 'viewer',
      summary: 'List differences between the declared and the actual cluster',
      response: { 200: DifferencesView },
      handler() {
        const { state, cluster, findings } = coordination.current();
        return {
          isDeclared: state.declaration !== null,
          differences: [...compareWithReality(state, cluster, findings)],
        };
      },
    }),
  ];
}
