// The configuration of a server as the API returns it, PURE: the desired state, the reported state and the differences.
import { type Static, Type } from 'typebox';
import { BundleContent, Generation } from '../../../shared/model/configuration/bundle.ts';
import { ConfigurationState, stateWords } from '../../../shared/model/configuration/configuration-state.ts';
import { partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import { withoutSecrets } from '../../../shared/model/configuration/s3-content.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../core/cluster/cluster.ts';
import type { State } from '../../core/cluster/state.ts';
import { isConfigured, wantedContent, wantedContents } from '../../core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../core/configuration/compile-mounts.ts';
import { hasTaken } from '../../core/configuration/pending-bundles.ts';
import { compareWithReality } from '../../core/declared/compare-with-reality.ts';
import { Amount } from './page.ts';

export const ConfigurationView = Type.Object({
  server: ServerName,
  /** The desired configuration. Null if the server was never declared. */
  wanted: Nullable(Type.Object({ generation: Generation, hash: Type.String(), content: BundleContent })),
  /** The reported state. Null if unknown. */
  taken: Nullable(ConfigurationState),
  /** Whether the server has applied the desired configuration. Null if unknown. */
  isTaken: Nullable(Type.Boolean()),
  /** How long the online server has been behind its configuration. */
  behindMs: Amount,
  differences: Type.Array(Type.Object({ subject: Type.String(), sentence: Type.String() })),
});
export type ConfigurationView = Static<typeof ConfigurationView>;

export const ConfigurationSummary = Type.Object({
  server: ServerName,
  /** The newest generation for this server. */
  generation: Generation,
  /** Whether the server has applied it. Null if the server has never reported. */
  isTaken: Nullable(Type.Boolean()),
  /** How long the online server has been behind its configuration. */
  behindMs: Amount,
  /** The state of each part that the server knows. One that is not declared is `applied` once it is absent. */
  parts: Type.Array(
    Type.Object({ kind: OneOf(partKinds), state: OneOf(stateWords), isDeclared: Type.Boolean() }),
  ),
});
export type ConfigurationSummary = Static<typeof ConfigurationSummary>;

export const DifferencesView = Type.Object({
  isDeclared: Type.Boolean(),
  differences: Type.Array(Type.Object({ subject: Type.String(), sentence: Type.String() })),
});
export type DifferencesView = Static<typeof DifferencesView>;

export function summarizeConfiguration(
  known: ServerConfiguration,
  state: State,
  cluster: Cluster,
): ConfigurationSummary {
  const server = serverNamed(cluster, known.server);
  const taken = seen(server?.state.report.sections.configuration);
  const content = wantedContents(cluster, state).get(known.server)?.content;
  return {
    server: known.server,
    generation: known.generation,
    ...viewProgress(server, known, state, cluster),
    parts: partKinds.flatMap((kind) => {
      const part = taken?.parts[kind];
      return part === undefined
        ? []
        : [{ kind, state: part.state, isDeclared: content?.[kind] !== undefined }];
    }),
  };
}

function viewProgress(
  server: ClusterServer | undefined,
  known: ServerConfiguration | undefined,
  state: State,
  cluster: Cluster,
): Pick<ConfigurationView, 'isTaken' | 'behindMs'> {
  const since = server && state.behindSince.get(server.name);
  return {
    isTaken: server === undefined || known === undefined ? null : hasTaken(server.state.report, known),
    behindMs: since === undefined ? null : Math.max(0, cluster.now - since),
  };
}

function shownContent(content: BundleContent): BundleContent {
  return content.s3 === undefined ? content : { ...content, s3: withoutSecrets(content.s3) };
}

/** Returns the configuration of the server called `name`. Null if it was neither declared nor ever reported. */
export function viewConfiguration(
  name: ServerName,
  state: State,
  cluster: Cluster,
  findings: readonly Finding[],
): ConfigurationView | null {
  const server = serverNamed(cluster, name);
  const known = state.configurations.get(name);
  if (server === undefined && known === undefined) return null;
  return {
    server: name,
    wanted:
      known === undefined || !isConfigured(state)
        ? null
        : {
            generation: known.generation,
            hash: known.hash,
            content: shownContent(wantedContent(state, name, mountableVolumes(cluster)).content),
          },
    taken: seen(server?.state.report.sections.configuration),
    ...viewProgress(server, known, state, cluster),
    differences: compareWithReality(state, cluster, findings).filter(
      ({ subject }) => subject === name || subject.startsWith(`${name}/`),
    ),
  };
}
