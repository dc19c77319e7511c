// Draws conclusions from the views of all servers, in sentences. Larger causes come first and include their consequences: a connection is
// not reported as blocked if a dead server, a changed address or a split network explains it.

import { sortedByText } from '../../../../shared/lib/compare-text.ts';
import { isLoopbackAddress, normalizeAddress } from '../../../../shared/lib/ip-address.ts';
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { serverNamed } from '../../cluster/cluster.ts';
import { probedHost, type SeenReading } from '../../cluster/seen-view.ts';
import { listed } from '../../cluster/wording.ts';
import { withRules } from './blocking-rules.ts';
import { type Evidence, gatherEvidence, withoutServers } from './evidence.ts';
import { findBlocks } from './find-blocks.ts';
import { findClosedBricks } from './find-closed-bricks.ts';
import { findGone } from './find-gone.ts';
import type { Misled } from './find-misled.ts';
import { findSplit } from './find-split.ts';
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

/**
 * Finds servers that no longer have the address at which GlusterFS looks for them. A server behind NAT never has it, so probes must fail
 * too.
 */
function findReaddressed({ servers }: Cluster, evidence: Evidence): MeshConclusion[] {
  return servers.flatMap((server): MeshConclusion[] => {
    const { name, isFresh, state } = server;
    const addresses = seen(state.report.sections.addresses);
    if (addresses === null || !isFresh || !evidence.heard.has(name) || !evidence.hosts.has(name)) return [];
    const reading = probeOfLostAddress(server, addresses, evidence);
    if (reading === undefined) return [];
    const host = probedHost(reading);
    const used = host === reading.address ? host : `${reading.address} (${host})`;
    const sentence = `${name} now has ${listed(addresses, 8) || 'no address'}, but its peers and bricks use ${used}`;
    return [{ code: 'address-changed', subject: name, servers: [name], sentence }];
  });
}

function probeOfLostAddress(
  { name, gluster }: ClusterServer,
  addresses: readonly string[],
  { own, about }: Evidence,
): SeenReading | undefined {
  const isLost = ({ address }: SeenReading): boolean =>
    address !== null &&
    !isLoopbackAddress(address) &&
    !addresses.includes(normalizeAddress(address) ?? address);
  // A refusal while glusterd runs comes from another host that has taken the address.
  const hasFailed = ({ reach, result }: SeenReading): boolean =>
    reach === 'unreachable' || (result === 'refused' && gluster !== null);
  const ofItself = own.get(name);
  if (ofItself !== undefined && hasFailed(ofItself) && isLost(ofItself)) return ofItself;
  const ofOthers = (about.get(name) ?? []).map(({ reading }) => reading);
  return ofOthers.every((reading) => reading.result !== 'open' && isLost(reading))
    ? ofOthers.find(hasFailed)
    : undefined;
}

/** Finds names that GlusterFS needs on a host which cannot resolve them. */
function findUnresolved(cluster: Cluster, { unresolved, hosts }: Evidence): MeshConclusion[] {
  const usesGluster = (name: ServerName): boolean =>
    hosts.has(name) || (seen(serverNamed(cluster, name)?.state.report.sections.mounts)?.length ?? 0) > 0;
  const needed = unresolved.filter(
    ({ observer, reading }) =>
      usesGluster(observer) && hosts.get(reading.server)?.includes(probedHost(reading)),
  );
  const byHost = Map.groupBy(needed, ({ reading }) => probedHost(reading));
  return sortedByText(byHost, ([host]) => host).map(([host, witnesses]) => {
    const observers = witnesses.map(({ observer }) => observer);
    const owners = [...new Set(witnesses.map(({ reading }) => reading.server))];
    const sentence = `${listed(observers)} cannot resolve ${host}, the name by which GlusterFS reaches ${listed(owners)}`;
    return { code: 'name-unresolved', subject: host, servers: [...owners, ...observers], sentence };
  });
}
