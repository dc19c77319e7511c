// Finds blocked connections between two live servers. The servers that can and cannot connect show which of the two to check.
import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { counted } from '../../../../shared/lib/counted.ts';
import { glusterdPort } from '../../../../shared/model/mesh/roster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import { whyNoFirewall } from './blocking-rules.ts';
import type { Evidence } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';
import type { Witness } from './witness.ts';

/** If a server cannot reach this many others, and half of those it tries, the cause is on that server. */
const manyTargets = 3;

export function findBlocks(
  cluster: Cluster,
  evidence: Evidence,
  isExplained: (observer: ServerName, target: ServerName) => boolean,
): MeshConclusion[] {
  const ownBlocks = [...evidence.own].flatMap(([server, reading]) =>
    isInVain({ observer: server, reading }) ? [ownAddress(server, reading.address)] : [],
  );
  const isUnexplained = ({ observer, reading }: Witness): boolean => !isExplained(observer, reading.server);
  const failed = evidence.unreachable.filter(isUnexplained);
  if (failed.length === 0) return ownBlocks;
  const observers = new Set(failed.map(({ observer }) => observer));
  const targets = new Set(failed.map(({ reading }) => reading.server));
  const witnesses = [...evidence.about]
    .flatMap(([target, about]) =>
      targets.has(target) ? about : about.filter(({ observer }) => observers.has(observer)),
    )
    .filter(isUnexplained);
  const blind = findBlind(witnesses);
  const byTarget = Map.groupBy(
    witnesses.filter(({ observer }) => !blind.has(observer)),
    ({ reading }) => reading.server,
  );
  const isBlocked = (observer: ServerName, target: ServerName): boolean =>
    byTarget.get(target)?.some((witness) => witness.observer === observer && isInVain(witness)) === true;
  return [
    ...[...blind].map(([observer, missed]) => ownWayOut(cluster, observer, missed)),
    ...[...byTarget].flatMap(([target, about]) => blockOf(cluster, target, about, isBlocked)),
    ...ownBlocks,
  ];
}

function isInVain({ reading }: Witness): boolean {
  return reading.reach === 'unreachable';
}

/** Servers that cannot reach many servers that others can, with the unreachable ones. */
function findBlind(witnesses: readonly Witness[]): Map<ServerName, ServerName[]> {
  const reached = new Set(
    witnesses.filter(({ reading }) => reading.reach === 'answers').map(({ reading }) => reading.server),
  );
  const byObserver = Map.groupBy(witnesses, ({ observer }) => observer);
  const blind = new Map<ServerName, ServerName[]>();
  for (const [observer, all] of byObserver) {
    const inVain = all.filter((witness) => isInVain(witness) && reached.has(witness.reading.server));
    const targets = inVain.map(({ reading }) => reading.server);
    if (targets.length >= manyTargets && targets.length * 2 >= all.length) blind.set(observer, targets);
  }
  return new Map(sortedByText(blind, ([observer]) => observer));
}

function ownWayOut(cluster: Cluster, observer: ServerName, targets: readonly ServerName[]): MeshConclusion {
  const names = targets.length > 5 ? counted(targets.length, 'server') : listed(targets);
  const cause =
    whyNoFirewall(cluster, [observer]) ??
    `a firewall on ${observer}, or its switch, drops its outgoing traffic`;
  const sentence = `${observer} cannot reach ${names} on port ${glusterdPort}, but others can: ${cause}`;
  return { code: 'path-blocked', subject: observer, servers: [observer], sentence };
}

function blockOf(
  cluster: Cluster,
  target: ServerName,
  about: readonly Witness[],
  isBlocked: (observer: ServerName, target: ServerName) => boolean,
): MeshConclusion[] {
  const inVain = about.filter(isInVain);
  const [first] = inVain;
  if (first === undefined) return [];
  const observers = inVain.map(({ observer }) => observer);
  const conclude = (servers: ServerName[], sentence: string): MeshConclusion[] => [
    { code: 'path-blocked', subject: target, servers, sentence },
  ];
  const reachedBy = about.filter(({ reading }) => reading.reach === 'answers').length;
  const canOthers = reachedBy > 0 || inVain.some(({ reading }) => reading.helpers.reached > 0);
  if (!canOthers) {
    const cause = whyNoFirewall(cluster, [target]) ?? `a firewall on ${target} drops incoming traffic`;
    const sentence = `${target} is online, but no other server can reach its port ${glusterdPort} (tried by ${listed(observers)}): ${cause}`;
    return conclude([target, ...observers], sentence);
  }
  if (observers.length === 1 && isBlocked(target, first.observer)) {
    // Both servers report each other; one conclusion is enough.
    if (first.observer > target) return [];
    const both = `${first.observer} and ${target}`;
    const cause =
      whyNoFirewall(cluster, [first.observer, target]) ??
      'a firewall on one of them or between them drops the traffic';
    const sentence = `${both} cannot reach each other on port ${glusterdPort}, but others reach both: ${cause}`;
    return conclude([first.observer, target], sentence);
  }
  const others = reachedBy > 0 ? counted(reachedBy, 'other server') : 'others';
  const where = observers.length === 1 ? first.observer : 'these servers';
  const cause =
    whyNoFirewall(cluster, [target, ...observers]) ??
    `a firewall on ${target}, on ${where} or between them drops the traffic`;
  const sentence = `${listed(observers)} cannot reach ${target}:${glusterdPort}, but ${others} can: ${cause}`;
  return conclude([target, ...observers], sentence);
}

function ownAddress(server: ServerName, address: string | null): MeshConclusion {
  const where = address === null ? 'itself' : `its own address ${address}:${glusterdPort}`;
  const sentence = `${server} cannot reach ${where}: a firewall on ${server} drops traffic on the loopback interface (lo)`;
  return { code: 'own-address-blocked', subject: server, servers: [server], sentence };
}
