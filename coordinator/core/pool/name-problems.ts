// Finds names that Gluster would resolve to the wrong machine: names with a different address on one server, and names of other servers
// that point to the loopback address. Findings show all of them; a gate checks those of one pool.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { type Cluster, type ClusterServer, onlineServers } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { namesInGluster } from './known-names.ts';
import {
  commonAddresses,
  namesOnLoopback,
  type ResolvedNames,
  resolvedNames,
  type ServerAnswer,
} from './resolved-names.ts';
import { uuidOf } from './unclaimed-peers.ts';

export interface NameProblem {
  readonly code: 'name-on-loopback' | 'name-disagrees';
  readonly name: string;
  readonly sentence: string;
}

/** The problems with the names that online servers resolve. */
export const findNameProblems = memoize((cluster: Cluster): readonly NameProblem[] => [
  ...disagreementsIn(resolvedNames(cluster)),
  ...foreignOnLoopback(cluster),
]);

const disagreementsIn = memoize(({ distinct, answersTo }: ResolvedNames): readonly NameProblem[] =>
  sortedByText(distinct, ([name]) => name).flatMap(([name, answers]) =>
    disagree(answers) ? disagreement(name, answersTo(name)) : [],
  ),
);

/** glusterd takes the bricks of the other server for its own. */
function foreignOnLoopback(cluster: Cluster): NameProblem[] {
  return onlineServers(cluster).flatMap((server) =>
    namesOnLoopback(server)
      .filter((name) => name !== server.name && (ownersOfNames(cluster).get(name) ?? server) !== server)
      .map((name): NameProblem => {
        const sentence = `on ${server.name}, the name ${name} resolves to a loopback address`;
        return { code: 'name-on-loopback', name, sentence };
      }),
  );
}

const ownersOfNames = memoize(
  (cluster: Cluster): ReadonlyMap<string, ClusterServer> =>
    new Map(
      cluster.servers.flatMap((server) => {
        const uuid = uuidOf(cluster.servers, server);
        return [server.name, ...(uuid === undefined ? [] : namesInGluster(cluster, uuid))].map(
          (name) => [name, server] as const,
        );
      }),
    ),
);

/**
 * Servers disagree if no address is common to all: a server may know more of its own addresses than others do. Loopback answers are
 * reported as the other problem.
 */
function disagree(answers: readonly NameResolution[]): boolean {
  const given = answers.filter(({ isLoopback }) => !isLoopback);
  return given.some(({ addresses }) => addresses.length > 0) && commonAddresses(given).length === 0;
}

function disagreement(name: string, answers: readonly ServerAnswer[]): NameProblem {
  const byAddresses = Map.groupBy(
    answers.filter(({ answer }) => !answer.isLoopback),
    ({ answer }) => listAddresses(answer),
  );
  const parts = sortedByText(byAddresses, ([addresses]) => addresses).map(
    ([addresses, alike]) => `${addresses} (on ${listed(alike.map(({ server }) => server))})`,
  );
  const sentence = `the name ${name} resolves to ${listed(parts)}`;
  return { code: 'name-disagrees', name, sentence };
}

/** Cached, because servers share equal answers. */
const listAddresses = memoize(
  ({ addresses }: NameResolution) => listed(addresses.toSorted(compareText)) || 'nothing',
);
