// How the online servers resolve names. A pool of a thousand servers reports a million answers, and nearly all answers to one name are
// equal. So decide by the distinct answers, and look up the servers only to name them.

import { isLoopbackAddress, normalizeAddress } from '../../../shared/lib/ip-address.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import { isSameJson } from '../../../shared/lib/same-json.ts';
import type { ServerName } from '../../../shared/model/names.ts';
import type { NameResolution } from '../../../shared/model/report/network.ts';
import { seen } from '../../../shared/model/report/section.ts';
import { type Cluster, type ClusterServer, onlineServers } from '../cluster/cluster.ts';
import { stableList } from '../cluster/stable-list.ts';

type Answers = readonly NameResolution[];

export interface ServerAnswer {
  readonly server: ServerName;
  readonly answer: NameResolution;
}

export interface ResolvedNames {
  /** The distinct answers to each name. */
  readonly distinct: ReadonlyMap<string, Answers>;
  /** The answer of each server that has one, sorted by server. */
  answersTo(name: string): ServerAnswer[];
}

/** Returns the same object until an answer changes, or a server goes online or offline. */
export const resolvedNames = memoize((cluster: Pick<Cluster, 'servers'>): ResolvedNames => {
  const answering = onlineServers(cluster).flatMap(({ name, state }) => {
    const answers = seen(state.report.sections.names);
    return answers === null ? [] : { name, answers };
  });
  return combine(stableList(answering.map(({ answers }) => answers)), ...answering.map(({ name }) => name));
});

/** `lists` has the answers of each of the `servers`. */
const combine = memoize(
  (lists: readonly Answers[], ...servers: readonly ServerName[]): ResolvedNames => ({
    distinct: distinctIn(lists),
    answersTo: (name) =>
      servers.flatMap((server, at) => {
        const answer = answersByName(lists[at] ?? []).get(name);
        return answer === undefined ? [] : { server, answer };
      }),
  }),
);

/** Compares each list with the longest one, which rarely changes. */
function distinctIn(lists: readonly Answers[]): ReadonlyMap<string, Answers> {
  const longest = lists.reduce((most, list) => (list.length > most.length ? list : most), []);
  const usual = answersByName(longest);
  const distinct = new Map<string, Answers>();
  for (const answers of new Set([longest, ...lists.map((list) => differing(list, usual))])) {
    for (const answer of answers) {
      const known = distinct.get(answer.name) ?? [];
      if (!known.some((each) => isSameJson(each, answer))) distinct.set(answer.name, [...known, answer]);
    }
  }
  return distinct;
}

const differing = memoize(
  (answers: Answers, usual: ReadonlyMap<string, NameResolution>): Answers =>
    answers.filter((answer) => !isSameJson(answer, usual.get(answer.name))),
);

/** The answers of one server. */
export const answersByName = memoize(
  (answers: Answers): ReadonlyMap<string, NameResolution> =>
    new Map(answers.map((answer) => [answer.name, answer])),
);

/** The addresses that all of these answers contain. */
export function commonAddresses([first, ...others]: Answers): string[] {
  return (
    first?.addresses.filter((address) => others.every(({ addresses }) => addresses.includes(address))) ?? []
  );
}

/** The addresses that any server finds for `host`, without the loopback. `host` may be an address itself. */
export function addressesOfHost({ distinct }: ResolvedNames, host: string): string[] {
  const literal = normalizeAddress(host);
  const all = literal === null ? (distinct.get(host) ?? []).flatMap(({ addresses }) => addresses) : [literal];
  return all.filter((address) => !isLoopbackAddress(address));
}

/** The names that resolve to a loopback address on `server`, by its last report. */
export function namesOnLoopback({ state }: ClusterServer): readonly string[] {
  return onLoopback(seen(state.report.sections.names) ?? []);
}

const onLoopback = memoize((answers: Answers): readonly string[] =>
  answers.filter(({ isLoopback }) => isLoopback).map(({ name }) => name),
);
