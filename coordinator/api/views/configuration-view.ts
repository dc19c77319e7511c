// The configuration of a server as the API returns it, PURE: the desired state, the reported state and the differences.

import { type Static, Type } from 'typebox';
import { BundleContent, Generation } from '../../../shared/model/configuration/bundle.ts';
import { ConfigurationState, stateWords } from '../../../shared/model/configuration/configuration-state.ts';
import { type PartKind, partKinds } from '../../../shared/model/configuration/part-kinds.ts';
import { withoutSecrets } from '../../../shared/model/configuration/s3-content.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import { ServerName } from '../../../shared/model/names.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { Nullable, OneOf } from '../../../shared/model/schema.ts';
import { type Cluster, type ClusterServer, serverNamed } from '../../core/cluster/cluster.ts';
import type { State } from '../../core/cluster/state.ts';
import { listed } from '../../core/cluster/wording.ts';
import { isConfigured, wantedContent, wantedContents } from '../../core/configuration/compile-bundles.ts';
import { mountableVolumes } from '../../core/configuration/compile-mounts.ts';
import { hasTaken } from '../../core/configuration/pending-bundles.ts';
import { compareWithReality } from '../../core/declared/compare-with-reality.ts';
import { Amount } from './page.ts';
import { ifFresh, Standing, standing } from './standing.ts';

const Parts = Type.Array(
  Type.Object({
    kind: OneOf(partKinds),
    state: OneOf(stateWords),
    standing: Standing,
    isDeclared: Type.Boolean(),
  }),
);

export const ConfigurationView = Type.Object({
  server: ServerName,
  standing: Standing,
  /** The state of each part of `taken`. */
  parts: Parts,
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
  standing: Standing,
  /** The newest generation for this server. */
  generation: Generation,
  /** Whether the server has applied it. Null if the server has never reported. */
  isTaken: Nullable(Type.Boolean()),
  /** How long the online server has been behind its configuration. */
  behindMs: Amount,
  /** The state of each part that the server knows. One that is not declared is `applied` once it is absent. */
  parts: Parts,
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
  const { server, generation } = known;
  return { server, generation, ...viewProgress(serverNamed(cluster, server), known, state, cluster) };
}

function viewProgress(
  server: ClusterServer | undefined,
  known: ServerConfiguration | undefined,
  state: State,
  cluster: Cluster,
): Pick<ConfigurationView, 'isTaken' | 'behindMs' | 'standing' | 'parts'> {
  if (server === undefined) return { isTaken: null, behindMs: null, standing: unknown, parts: [] };
  const since = state.behindSince.get(server.name) ?? null;
  const isTaken = known === undefined ? null : hasTaken(server.state.report, known);
  const taken = seen(server.state.report.sections.configuration);
  const content = wantedContents(cluster, state).get(server.name)?.content;
  const parts = partKinds.flatMap((kind) => {
    const part = taken?.parts[kind];
    if (part === undefined) return [];
    const own = ifFresh(server.isFresh, partStanding(part));
    return [{ kind, state: part.state, standing: own, isDeclared: content?.[kind] !== undefined }];
  });
  // A server accepts a generation even if it then refuses a part of it.
  const worst = (['critical', 'warning', 'busy'] as const)
    .flatMap((severity) => parts.filter((part) => part.standing.severity === severity))
    .at(0);
  const whole = isTaken
    ? (worst?.standing ?? ifFresh(server.isFresh, standing('applied', 'good')))
    : ifFresh(server.isFresh, standing('pending', 'warning', { since }));
  const behindMs = since === null ? null : Math.max(0, cluster.now - since);
  return { isTaken, behindMs, standing: isTaken === null ? unknown : whole, parts };
}

const unknown = standing('status unknown', 'quiet');
const partSeverities = { applied: 'good', pending: 'busy', drifted: 'warning', refused: 'critical' } as const;

/** A part is `applied` once its files are written, although its mounts or exports may fail. */
function partStanding(part: NonNullable<ConfigurationState['parts'][PartKind]>): Standing {
  const { state, problem } = part;
  const failed = [
    ...('mounts' in part ? part.mounts.filter((mount) => mount.state !== 'mounted') : []).map(
      ({ at, state, reason }) => `${at}: ${reason ?? state}`,
    ),
    ...('missing' in part ? part.missing : []).map(({ share, reason }) => `${share}: ${reason}`),
  ];
  return state === 'applied' && failed.length > 0
    ? standing('incomplete', 'warning', { reason: listed(failed) })
    : standing(state, partSeverities[state], { reason: problem });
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
