// Finds names that Gluster would resolve to the wrong machine: names with a different address on one server, and names that wrongly point
// to the loopback address. Findings show all of them; a gate checks those of one pool.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize, memoizeLast } from '../../../shared/lib/memoize.ts';
import type { NameResolution } from '../../../shared/model/network.ts';
import { seen } from '../../../shared/model/section.ts';
import type { Cluster, ClusterServer } from '../cluster/cluster.ts';
import { collectChanged } from '../cluster/collect-changed.ts';
import { listed } from '../cluster/wording.ts';

export interface NameProblem {
  readonly code: 'name-on-loopback' | 'name-disagrees';
  readonly name: string;
  /** The servers that resolve it to the loopback address; empty for a disagreement. */
  readonly servers: readonly string[];
  readonly sentence: string;
}

interface Resolved {
  readonly servers: readonly string[];
  readonly name: NameResolution;
}

/** The problems with the names that online servers resolve; cached until one of them resolves a name differently. */
export const findNameProblems = memoize(({ servers }: Cluster): readonly NameProblem[] =>
  problemsAmong(resolutionsOf(servers), onlineNames(servers)),
);

type Names = readonly NameResolution[];
const noNames: Names = [];

const resolutionsOf = collectChanged(({ isFresh, state }: ClusterServer): Names | null =>
  isFresh ? (seen(state.report.sections.names) ?? noNames) : null,
);
const onlineNames = collectChanged(({ isFresh, name }: ClusterServer) => (isFresh ? name : null));

/** The problems in `lists`, which `observers` have reported in that order. */
const problemsAmong = memoizeLast(
  (lists: readonly Names[], observers: readonly string[]): readonly NameProblem[] => {
    const answers = new Map<string, Resolved[]>();
    // Servers that share one list are processed once.
    const alike = Map.groupBy(observers.keys(), (at) => lists[at] ?? noNames);
    for (const [names, places] of alike) {
      const servers = places.map((at) => observers[at] ?? '');
      for (const name of names) {
        const given = answers.get(name.name);
        if (given === undefined) answers.set(name.name, [{ servers, name }]);
        else given.push({ servers, name });
      }
    }
    return [...answers].flatMap(([name, given]) => [
      ...findLoopback(name, given),
      ...findDisagreement(name, given),
    ]);
  },
);

function findLoopback(name: string, answers: readonly Resolved[]): NameProblem[] {
  const servers = answers.filter((answer) => answer.name.isLoopback).flatMap((answer) => answer.servers);
  if (servers.length === 0) return [];
  const sentence = `on ${listed(servers)}, the name ${name} resolves to a loopback address`;
  return [{ code: 'name-on-loopback', name, servers, sentence }];
}

/**
 * Servers disagree if no address is common to all: a server may know more of its own addresses than others do. Loopback answers are
 * reported as the other problem.
 */
function findDisagreement(name: string, answers: readonly Resolved[]): NameProblem[] {
  const given = answers.filter((answer) => !answer.name.isLoopback);
  const [first, ...others] = given;
  if (first === undefined || given.every((answer) => answer.name.addresses.length === 0)) return [];
  const isCommon = (address: string) => others.every((answer) => answer.name.addresses.includes(address));
  if (first.name.addresses.some(isCommon)) return [];
  const byAddresses = Map.groupBy(
    given,
    (answer) => listed(answer.name.addresses.toSorted(compareText)) || 'nothing',
  );
  const parts = sortedByText(byAddresses, ([addresses]) => addresses).map(
    ([addresses, alike]) => `${addresses} (on ${listed(alike.flatMap(({ servers }) => servers))})`,
  );
  const sentence = `the name ${name} resolves to ${listed(parts)}`;
  return [{ code: 'name-disagrees', name, servers: [], sentence }];
}
