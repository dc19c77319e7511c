// Finds the servers that have not applied their configuration yet, and since when. It is sent to them again. An offline server is not
// counted as behind; its first report after its return shows its state.

import { present } from '../../../shared/lib/assert.ts';
import type { Bundle } from '../../../shared/model/configuration/bundle.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { Report } from '../../../shared/model/report/report.ts';
import { isWithoutRoot, seen } from '../../../shared/model/report/section.ts';
import { type Cluster, hasOwnRelease, serverNamed } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { wantedContents } from './compile-bundles.ts';

/** Since when (ms since 1970) each online server has been behind without interruption. */
export function behindSince(
  before: ReadonlyMap<ServerName, number>,
  configurations: readonly ServerConfiguration[],
  cluster: Cluster,
): Map<ServerName, number> {
  const behind = configurations.filter((wanted) => {
    const server = serverNamed(cluster, wanted.server);
    return server?.isFresh === true && !hasTaken(server.state.report, wanted);
  });
  return new Map(behind.map(({ server }) => [server, before.get(server) ?? cluster.now]));
}

/**
 * The bundles of the servers that are behind; empty if there are none. One of another release, or whose privileged process does not run,
 * gets its bundle later.
 */
export function pendingBundles(
  state: State,
  view: Cluster,
  configurations: readonly ServerConfiguration[],
  behind: ReadonlyMap<ServerName, number>,
): Bundle[] {
  if (state.intent.isFrozen || behind.size === 0) return [];
  const contents = wantedContents(view, state);
  return configurations
    .filter(({ server }) => behind.has(server))
    .flatMap(({ server, generation }): Bundle[] => {
      const host = serverNamed(view, server);
      if (!hasOwnRelease(host) || isWithoutRoot(host?.state.report.sections.configuration)) return [];
      const { content } = present(contents.get(server), 'the content of a configuration');
      return [{ kind: 'bundle', server, epoch: state.epoch, generation, content }];
    });
}

/** Whether the report shows that its server has applied the configuration. */
export function hasTaken({ sections }: Report, { generation, hash }: ServerConfiguration): boolean {
  const taken = seen(sections.configuration);
  return taken !== null && taken.generation === generation && taken.hash === hash;
}
