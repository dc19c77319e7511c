// Finds a glusterd that needs IPv6 and is not set up for it. GlusterFS only says "Transport endpoint is not connected".
import { isIpv6Address, whyUnreachable } from '../../lib/ip-address.ts';
import { glusterdPort } from '../mesh/roster.ts';
import type { Sections } from './report.ts';
import { seen } from './section.ts';

/** One sentence; null if glusterd listens on IPv6 or not at all, or if IPv4 is enough. `probed` is the host of a peer to be. */
export function whyIpv6Missing(server: string, sections: Sections, probed?: string): string | null {
  const own = seen(sections.addresses) ?? [];
  if (!own.some(isIpv6Address) || !listensOnlyOnIpv4(sections)) return null;
  const host = own.every(isIpv6Address) ? server : hostWithoutIpv4(sections, probed);
  return host === undefined
    ? null
    : `glusterd on ${server} uses only IPv4, but ${host} is reached only by IPv6`;
}

function listensOnlyOnIpv4({ ports }: Sections): boolean {
  const sockets = (seen(ports) ?? []).filter(({ port }) => port === glusterdPort);
  return sockets.length > 0 && sockets.every(({ protocol }) => protocol === 'tcp');
}

function hostWithoutIpv4({ gluster, names }: Sections, probed: string | undefined): string | undefined {
  const resolved = new Map(seen(names)?.map(({ name, addresses }) => [name, addresses]));
  const lacksIpv4 = (hosts: readonly string[]): boolean => {
    const all = hosts.flatMap((host) => resolved.get(host) ?? host);
    const usable = all.filter((address) => whyUnreachable(address) === null);
    return usable.length > 0 && usable.every(isIpv6Address);
  };
  if (probed !== undefined && lacksIpv4([probed])) return probed;
  return seen(gluster)?.peers.find(({ hostNames }) => lacksIpv4(hostNames))?.hostNames[0];
}
