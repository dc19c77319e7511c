// Findings about the network: the conclusions of the mesh, names that resolve incorrectly, and firewall rules that drop traffic of Gluster.
// They only inform: no change depends on them alone.

import { normalizeAddress } from '../../../../shared/lib/ip-address.ts';
import { machinesOf } from '../../../../shared/model/declared/declared-cluster.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { FirewallBlock } from '../../../../shared/model/report/firewall.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { type Cluster, onlineServers, serverNamed } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { describeBlock } from '../../pool/mesh/blocking-rules.ts';
import { concludeMesh } from '../../pool/mesh/conclude-mesh.ts';
import { findNameProblems } from '../../pool/name-problems.ts';
import { answersByName } from '../../pool/resolved-names.ts';
import { makeFinding } from '../make-finding.ts';
import { loopbackFindings } from './loopback-findings.ts';

/**
 * Adds the findings of the mesh to `findings`, without those that the mesh explains better: offline servers with a known cause, and names
 * that resolve to a known wrong machine, or not at all.
 */
export function withMesh(findings: readonly Finding[], cluster: Cluster): Finding[] {
  // An agent that restarts, or waits for a busy disk, misses a few beats. That harms no volume, so it is no alarm while its data is fresh.
  const mesh = concludeMesh(cluster).filter(
    ({ code, subject }) => code !== 'server-off-bus' || !serverNamed(cluster, subject)?.isFresh,
  );
  const explained = new Set<string>(
    mesh
      .filter(({ code }) => code === 'server-dead' || code === 'server-off-bus' || code === 'network-split')
      .flatMap(({ servers }) => servers),
  );
  const misleading = new Set(
    mesh.flatMap(({ code, subject }) =>
      code === 'name-disagrees' || code === 'name-unresolved' ? subject : [],
    ),
  );
  const isExplained = ({ code, subject }: Finding): boolean =>
    (code === 'server-silent' && explained.has(subject)) ||
    (code === 'name-disagrees' && misleading.has(subject));
  return [
    ...findings.filter((finding) => !isExplained(finding)),
    ...mesh.map(({ code, subject, sentence }) => makeFinding(code, subject, sentence, { SERVER: subject })),
  ];
}

export function nameFindings(cluster: Cluster): Finding[] {
  const disagreeing = findNameProblems(cluster).filter(({ code }) => code === 'name-disagrees');
  return [
    ...disagreeing.map(({ code, name, sentence }) => makeFinding(code, name, sentence)),
    ...loopbackFindings(cluster),
  ];
}

/** The maximum number of rules in a sentence; the report has all of them. */
const mostNamed = 3;

/**
 * Only rules that certainly drop traffic, or every healthy server with complex rules would get a finding. The mesh names the others if a
 * connection is blocked.
 */
export function firewallFindings(state: State, cluster: Cluster): Finding[] {
  const dropping = onlineServers(cluster).flatMap(({ name, state: { report } }) => {
    const certain = seen(report.sections.firewall)?.blocks.filter(({ isCertain }) => isCertain) ?? [];
    return certain.length === 0 ? [] : { name, certain };
  });
  if (dropping.length === 0) return [];
  const names = namesByAddress(cluster, state.declaration);
  return dropping.map(({ name, certain }) => {
    const words = certain
      .slice(0, mostNamed)
      .map((block) => `${describeTraffic(block, names)}: ${describeBlock(block)}`);
    const more = certain.length > words.length ? `; and ${certain.length - words.length} more` : '';
    const sentence = `a firewall on ${name} blocks GlusterFS traffic: ${words.join('; ')}${more}`;
    return makeFinding('firewall-drops', name, sentence);
  });
}

function describeTraffic({ way, ports, peers }: FirewallBlock, names: ReadonlyMap<string, string>): string {
  const to = `port${ports.length === 1 ? '' : 's'} ${listed(ports.map(String))}`;
  const others = listed(peers.map((peer) => names.get(normalizeAddress(peer) ?? peer) ?? peer));
  switch (way) {
    case 'loopback':
      return `traffic to its own address on ${to}, over lo`;
    case 'in':
      return `traffic from ${others} to ${to}`;
    case 'out':
      return `traffic to ${to} of ${others}`;
  }
}

function namesByAddress(
  { servers }: Cluster,
  declaration: State['declaration'],
): ReadonlyMap<string, string> {
  const own = servers.flatMap(
    ({ name, state }) => answersByName(seen(state.report.sections.names) ?? []).get(name) ?? [],
  );
  const resolved = own.flatMap(({ name, addresses }) => addresses.map((address) => ({ name, address })));
  const declared = declaration === null ? [] : machinesOf(declaration.cluster);
  return new Map(
    [...resolved, ...declared].map(({ name, address }) => [normalizeAddress(address) ?? address, name]),
  );
}
