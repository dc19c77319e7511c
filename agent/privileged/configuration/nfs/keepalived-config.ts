// Generates the configuration of keepalived, which gives the floating address to one of the gateways. PURE.
import { isWithinNetwork, networkAround, parseNetwork } from '../../../../shared/lib/ip-network.ts';
import type { FloatingContent } from '../../../../shared/model/configuration/nfs-content.ts';

const mark =
  '# Written by Mortar: the address of the NFS gateways in cluster.toml. See: mortar config SERVER\n';

/** An address of this machine with its network interface. */
export interface OwnAddress {
  readonly interface: string;
  readonly address: string;
}

/** Whether Mortar wrote the configuration `text`, even if it was edited since. */
export function isOwnKeepalived(text: string): boolean {
  return text.startsWith('# Written by Mortar:');
}

/** Returns the addresses in the output of `ip -json address`. */
export function parseAddresses(json: string): OwnAddress[] {
  const links = JSON.parse(json) as { ifname?: string; addr_info?: { local?: string }[] }[];
  return links.flatMap(({ ifname, addr_info = [] }) =>
    addr_info.flatMap(({ local }) =>
      ifname === undefined || local === undefined ? [] : [{ interface: ifname, address: local }],
    ),
  );
}

/**
 * Returns the configuration, or why there is none. The gateways talk to each other by their own addresses. The check is an NFS request, so a
 * gateway whose service hangs loses the address, too. A gateway that returns does not take the address back, which would interrupt clients
 * once more. A service that has ended fails the check at once; a busy one gets time, because the other gateways may be as busy.
 */
export function renderKeepalived(
  { address, own, peers, priority }: FloatingContent,
  addresses: readonly OwnAddress[],
): { readonly text: string } | { readonly problem: string } {
  const [floating = '', length = ''] = address.split('/');
  const host = parseNetwork(floating);
  const network = host === null ? null : networkAround(host, Number(length));
  const isInside = (text: string) => {
    const one = parseNetwork(text);
    return network !== null && one !== null && isWithinNetwork(one, network);
  };
  const ownLink = addresses.find((each) => each.address === own)?.interface;
  const link = addresses.find((each) => each.address !== floating && isInside(each.address))?.interface;
  if (ownLink === undefined) return { problem: `no network interface has the declared address ${own}` };
  if (link === undefined)
    return { problem: `no network interface has an address in the network of ${address}` };
  return {
    text: `${mark}global_defs {
  script_user root
  enable_script_security
}
vrrp_script nfs_responds {
  script "/usr/sbin/rpcinfo -a 127.0.0.1.8.1 -T tcp 100003 4"
  interval 1
  timeout 10
  fall 2
  rise 2
}
vrrp_instance mortar_nfs {
  state BACKUP
  nopreempt
  interface ${ownLink}
  virtual_router_id 49
  priority ${priority}
  advert_int 1
  unicast_src_ip ${own}
  unicast_peer {
${peers.map((peer) => `    ${peer}\n`).join('')}  }
  virtual_ipaddress {
    ${address} dev ${link}
  }
  track_script {
    nfs_responds
  }
}
`,
  };
}
