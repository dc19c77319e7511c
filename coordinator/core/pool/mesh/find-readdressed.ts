// Finds servers that no longer have the address at which GlusterFS looks for them. A server behind NAT never has it, so probes must fail
// too.
import { isLoopbackAddress, normalizeAddress } from '../../../../shared/lib/ip-address.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Cluster, ClusterServer } from '../../cluster/cluster.ts';
import { probedHost, type SeenReading } from '../../cluster/seen-view.ts';
import { listed } from '../../cluster/wording.ts';
import type { Evidence } from './evidence.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';

export function findReaddressed({ servers }: Cluster, evidence: Evidence): MeshConclusion[] {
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
