// What keeps a server from working in a pool on IPv6.
import { isIpv6Address } from '../../../shared/lib/ip-address.ts';
import { aboutIpv6 } from '../../../shared/model/findings/catalogue/ipv6.ts';
import { writeRemedy } from '../../../shared/model/findings/remedy.ts';
import { isAtLeast11 } from '../../../shared/model/report/gluster-version.ts';
import { whyIpv6Missing } from '../../../shared/model/report/missing-ipv6.ts';
import type { ClusterServer } from '../cluster/cluster.ts';

/** Why one of `servers` cannot take part in a probe of `host`, with the remedy; null if all can. */
export function whyNoIpv6Probe(servers: readonly ClusterServer[], host: string): string | null {
  for (const { name, state } of servers) {
    const sentence = whyIpv6Missing(name, state.report.sections, host);
    if (sentence !== null)
      return `${sentence}. ${writeRemedy({ ...aboutIpv6['glusterd-without-ipv6'], on: name }).remedy}`;
  }
  return null;
}

/** Whether a brick called `host` cannot start on `server`. */
export function needsHostName(host: string, server: ClusterServer | null | undefined): boolean {
  return isIpv6Address(host) && isAtLeast11(server?.gluster?.version ?? '');
}
