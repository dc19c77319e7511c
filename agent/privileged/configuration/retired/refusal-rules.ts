// Generates the nftables table that refuses GlusterFS traffic from and to retired servers. PURE. A reset gives clients an error at once,
// and keeps their mounts. With `auth.reject`, they would unmount themselves.
import { sha256Hex } from '../../../../shared/lib/hash.ts';
import { isIpv6Address } from '../../../../shared/lib/ip-address.ts';
import type { PortRange } from '../../gluster/glusterd-ports.ts';

export const refusalTable = 'inet mortar_retired';

/**
 * The ports of bricks overlap with those from which any program connects, so the responses of other services must pass: of SSH, and of a
 * coordinator on this host. Open connections of GlusterFS are recognized by these source ports, which no usual service has.
 */
const clientPorts = '512-1023, 32768-65535';

/** Returns the table as input for nft, and a `mark` that every version of nft prints unchanged. */
export function renderRefusal(
  addresses: readonly string[],
  ports: readonly PortRange[],
): { text: string; mark: string } {
  const ranges = ports.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`));
  const mark = sha256Hex(JSON.stringify([addresses, ranges]));
  const chain = (hook: string, device: string, side: string) => [
    `\tchain ${hook} {`,
    `\t\ttype filter hook ${hook} priority filter - 20; policy accept;`,
    // Connections of a host to its own addresses use lo.
    `\t\t${device} "lo" accept`,
    ...addresses.map(
      (address) => `\t\t${isIpv6Address(address) ? 'ip6' : 'ip'} ${side} ${address} jump retired`,
    ),
    '\t}',
  ];
  const lines = [
    `table ${refusalTable} {`,
    '\tchain retired {',
    `\t\ttcp flags & rst == rst accept comment "${mark}"`,
    ...ranges.flatMap((range) => [
      `\t\ttcp dport ${range} tcp flags & (syn | ack) == syn reject with tcp reset`,
      `\t\ttcp dport ${range} tcp sport { ${clientPorts} } reject with tcp reset`,
    ]),
    '\t}',
    ...chain('input', 'iif', 'saddr'),
    ...chain('output', 'oif', 'daddr'),
    '}',
  ];
  return { text: `${lines.join('\n')}\n`, mark };
}
