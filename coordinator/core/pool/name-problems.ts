// Finds names that Gluster would resolve to the wrong machine: names with a different address on one server, and names that wrongly point
// to the loopback address. Findings show all of them; a gate checks those of one pool.

import { compareText, sortedByText } from '../../../shared/lib/compare-text.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { listed } from '../cluster/wording.ts';
import { commonAddresses, type ResolvedNames, resolvedNames, type ServerAnswer } from './resolved-names.ts';

export interface NameProblem {
  readonly code: 'name-on-loopback' | 'name-disagrees';
  readonly name: string;
  /** The servers that resolve it to the loopback address; empty for a disagreement. */
  readonly servers: readonly string[];
  readonly sentence: string;
}

/** The problems with the names that online servers resolve. */
export function findNameProblems(cluster: Cluster): readonly NameProblem[] {
  return problemsIn(resolvedNames(cluster));
}

const problemsIn = memoize(({ distinct, answersTo }: ResolvedNames): readonly NameProblem[] =>
  sortedByText(distinct, ([name]) => name).flatMap(([name, answers]) => [
    ...(answers.some(({ isLoopback }) => isLoopback) ? [loopbackProblem(name, answersTo(name))] : []),
    ...(disagree(answers) ? [disagreement(name, answersTo(name))] : []),
  ]),
);

function loopbackProblem(name: string, answers: readonly ServerAnswer[]): NameProblem {
  const servers = answers.filter(({ answer }) => answer.isLoopback).map(({ server }) => server);
  const sentence = `on ${listed(servers)}, the name ${name} resolves to a loopback address`;
  return { code: 'name-on-loopback', name, servers, sentence };
}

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
  return { code: 'name-disagrees', name, servers: [], sentence };
}

/** Cached, because servers share equal answers. */
const listAddresses = memoize(
  ({ addresses }: NameResolution) => listed(addresses.toSorted(compareText)) || 'nothing',
);
