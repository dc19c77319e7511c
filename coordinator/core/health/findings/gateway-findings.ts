// Findings about the way from clients to the gateways: firewall rules that drop their traffic, and who has the floating address.

import type { DeclaredNfs } from '../../../../shared/model/declared/declared-gateways.ts';
import { floatingHost } from '../../../../shared/model/declared/declared-nfs.ts';
import type { Finding } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { GatewayBlock } from '../../../../shared/model/report/firewall.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import type { Share } from '../../../../shared/model/share/share.ts';
import { type Cluster, onlineServers, serverNamed } from '../../cluster/cluster.ts';
import { listed, listNames } from '../../cluster/wording.ts';
import { describeBlock } from '../../pool/mesh/blocking-rules.ts';
import { findDead } from '../../pool/mesh/find-gone.ts';
import { makeFinding } from '../make-finding.ts';

/** The maximum number of rules in a sentence. */
const mostNamed = 2;

/** One for each service, such as `gluster1/nfs`. As for Gluster, only rules count that certainly drop the traffic. */
export function findBlockedServices({ server, sections }: Report): Finding[] {
  const certain = seen(sections.firewall)?.gatewayBlocks?.filter(({ isCertain }) => isCertain) ?? [];
  return [...Map.groupBy(certain, ({ service }) => service)].map(([service, blocks]) => {
    const words = blocks
      .slice(0, mostNamed)
      .map((block) => `${describeTraffic(block)}: ${describeBlock(block)}`);
    return makeFinding(
      'gateway-blocked',
      `${server}/${service}`,
      `a firewall on ${server} blocks ${words.join('; ')}`,
    );
  });
}

function describeTraffic({ service, ports, way, peers }: GatewayBlock): string {
  const what = service === 'vrrp' ? 'IP protocol 112' : `TCP port ${ports[0]}`;
  return `${service.toUpperCase()} (${what}) ${way === 'out' ? 'to' : 'from'} ${listed(peers)}`;
}

export function floatingAddressFindings(
  nfs: DeclaredNfs | undefined,
  shares: readonly Share[],
  cluster: Cluster,
): Finding[] {
  if (nfs?.address === undefined) return [];
  const address = floatingHost(nfs.address);
  const holders = onlineServers(cluster).filter(({ state }) =>
    seen(state.report.sections.addresses)?.includes(address),
  );
  if (holders.length > 1) {
    const sentence = `${listNames(holders)} have the floating NFS address ${address} at the same time`;
    return [makeFinding('nfs-address-duplicate', address, sentence)];
  }
  if (!shares.some((share) => share.nfs) || nfs.gateways.some((name) => mayHold(name, address, cluster)))
    return [];
  const SERVER = nfs.gateways.find((name) => serverNamed(cluster, name)?.isFresh) ?? nfs.gateways[0];
  const sentence = `no gateway (${listed(nfs.gateways)}) has the floating NFS address ${address}`;
  return [makeFinding('nfs-address-missing', address, sentence, { SERVER })];
}

/** A gateway whose agent is offline goes on serving, unless the machine is down. */
function mayHold(name: ServerName, address: string, cluster: Cluster): boolean {
  const server = serverNamed(cluster, name);
  if (server?.isFresh) return seen(server.state.report.sections.addresses)?.includes(address) ?? true;
  return !findDead(cluster.servers, cluster.now).has(name);
}
