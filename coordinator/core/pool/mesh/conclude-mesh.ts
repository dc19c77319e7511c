// Draws conclusions from the views of all servers, in sentences. Larger causes come first and include their consequences: a connection is
// not reported as blocked if a dead server, a changed address or a split network explains it.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { withRules } from './blocking-rules.ts';
import { type Evidence, gatherEvidence, withoutServers } from './evidence.ts';
import { findBlocks } from './find-blocks.ts';
import { findClosedBricks } from './find-closed-bricks.ts';
import { findGone } from './find-gone.ts';
import type { Misled } from './find-misled.ts';
import { findReaddressed } from './find-readdressed.ts';
import { findSplit } from './find-split.ts';
import { findUnresolved } from './find-unresolved.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';
import { relevantEvidence } from './relevant-evidence.ts';

export const concludeMesh = memoize((cluster: Cluster): readonly MeshConclusion[] => {
  const evidence = relevantEvidence(cluster);
  return evidence === null ? [] : concludeFrom(cluster, evidence);
});

export function concludeFrom(cluster: Cluster, all: Evidence): MeshConclusion[] {
  const gone = findGone(all);
  const readdressed = findReaddressed(cluster, all);
  const moved = new Set(readdressed.map(({ subject }) => subject));
  const evidence = withoutServers(all, moved);
  // An agent without readings has just started. After a reboot, the others have not probed its server again yet.
  const starting = new Set(
    cluster.servers.filter(({ view }) => view?.readings.size === 0).map(({ name }) => name),
  );
  const suspected = findSplit(evidence, starting);
  // Views that were not selected may connect the parts of a suspected split.
  const split =
    suspected.conclusions.length === 0
      ? suspected
      : findSplit(withoutServers(gatherEvidence(cluster), moved), starting);
  const isExplained = (observer: ServerName, target: ServerName): boolean => {
    const [one, other] = [split.partOf.get(observer), split.partOf.get(target)];
    return gone.dead.has(target) || (one !== undefined && other !== undefined && one !== other);
  };
  // While a server is offline without a conclusion yet, it is unknown whether the connection is blocked or the server is dead.
  const isOpen = (target: ServerName): boolean =>
    evidence.silentSince.has(target) &&
    !gone.conclusions.some(({ code, subject }) => code === 'server-off-bus' && subject === target);
  const conclusions = [
    ...gone.conclusions,
    ...readdressed,
    ...split.conclusions,
    ...findBlocks(
      cluster,
      evidence,
      (observer, target) => isExplained(observer, target) || isOpen(target) || starting.has(target),
    ),
    ...findClosedBricks(cluster, evidence),
    ...findUnresolved(cluster, evidence),
    ...evidence.misled.map(describeMisled),
  ];
  return conclusions.map((conclusion) => withRules(conclusion, cluster));
}

function describeMisled({ observer, name, host, address, expected, leadsTo }: Misled): MeshConclusion {
  const whose = leadsTo === null ? '' : ` (${leadsTo})`;
  const sentence = `on ${observer}, the name ${host} resolves to ${address}${whose} instead of ${expected}`;
  return { code: 'name-disagrees', subject: host, servers: [name, observer], sentence };
}
