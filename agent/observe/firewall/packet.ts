// The first packet of a TCP connection, or one of VRRP, as firewall rules see it, and its known fields. PURE.
import type { Network } from '../../../shared/lib/ip-network.ts';
import { isObject, type Json } from './ruleset.ts';

const protocolNumbers = { tcp: 6, vrrp: 112 } as const;

export interface Packet {
  readonly protocol: keyof typeof protocolNumbers;
  /** A network stands for any of its addresses. */
  readonly source: Network;
  readonly target: Network;
  /** Null stands for any port. */
  readonly port: number | null;
  /** Whether it uses lo. If not, the interface is unknown. */
  readonly isLoopback: boolean;
  readonly direction: 'in' | 'out';
  /** Whether a rule may exempt it from connection tracking. */
  readonly mayBeUntracked?: boolean;
}

export type Field =
  | { readonly kind: 'address'; readonly network: Network }
  /** The field has any of these values. */
  | { readonly kind: 'words'; readonly words: readonly (string | number)[] }
  /** The packet has no such field, so no value matches. */
  | { readonly kind: 'absent' }
  /** An unknown interface other than lo. */
  | { readonly kind: 'not-lo' }
  | { readonly kind: 'unknown' };

const unknown: Field = { kind: 'unknown' };
const absent: Field = { kind: 'absent' };
const words = (...all: (string | number)[]): Field => ({ kind: 'words', words: all });

/** Returns the left side of a condition for `packet`. */
export function fieldOf(left: Json | undefined, packet: Packet): Field {
  if (!isObject(left)) return unknown;
  const { payload, meta, ct, fib } = left;
  if (isObject(payload)) return payloadOf(`${payload.protocol}`, `${payload.field}`, packet);
  if (isObject(meta)) return metaOf(`${meta.key}`, packet);
  if (isObject(fib) && fib.result === 'type' && `${fib.flags}` === 'daddr')
    return packet.direction === 'in' || packet.isLoopback ? words('local') : unknown;
  if (isObject(ct) && !packet.mayBeUntracked) {
    if (ct.key === 'state') return words('new');
    // No NAT applies to the packet, so no status flag is set.
    if (ct.key === 'status') return words();
    return ct.key === 'direction' ? words('original') : unknown;
  }
  const flags = Array.isArray(left['&']) ? left['&'] : null;
  const isOfFlags = isObject(flags?.[0]) && isObject(flags[0].payload) && flags[0].payload.field === 'flags';
  return isOfFlags ? (flagNames(flags?.[1]).includes('syn') ? words('syn') : absent) : unknown;
}

/** Returns the flags in an nft value: one word, a list, or several joined by "|". */
export function flagNames(value: Json | undefined): string[] {
  if (typeof value === 'string') return [value];
  if (isObject(value)) return flagNames(value['|'] ?? []);
  return Array.isArray(value) ? value.flatMap(flagNames) : [];
}

function payloadOf(protocol: string, field: string, packet: Packet): Field {
  const { family } = packet.source;
  if (protocol === 'ip' || protocol === 'ip6') {
    if ((protocol === 'ip' ? 4 : 6) !== family) return absent;
    if (field === 'saddr') return { kind: 'address', network: packet.source };
    if (field === 'daddr') return { kind: 'address', network: packet.target };
    return field === 'protocol' || field === 'nexthdr' ? protocolOf(packet) : unknown;
  }
  if (protocol !== 'tcp' && protocol !== 'th') {
    return ['udp', 'udplite', 'icmp', 'icmpv6', 'sctp', 'dccp', 'igmp', 'esp', 'ah'].includes(protocol)
      ? absent
      : unknown;
  }
  if (packet.protocol !== 'tcp') return absent;
  if (field === 'dport') return packet.port === null ? unknown : words(packet.port);
  return field === 'flags' ? words('syn', 2) : unknown;
}

function protocolOf({ protocol }: Packet): Field {
  return words(protocol, protocolNumbers[protocol]);
}

function metaOf(key: string, packet: Packet): Field {
  const { direction, isLoopback, source } = packet;
  switch (key) {
    case 'l4proto':
      return protocolOf(packet);
    case 'nfproto':
      return words(source.family === 4 ? 'ipv4' : 'ipv6', source.family === 4 ? 2 : 10);
    case 'protocol':
      return words(source.family === 4 ? 'ip' : 'ip6');
    case 'iif':
    case 'iifname':
      return direction === 'out' ? absent : isLoopback ? words('lo', 1) : { kind: 'not-lo' };
    case 'oif':
    case 'oifname':
      return direction === 'in' ? absent : isLoopback ? words('lo', 1) : { kind: 'not-lo' };
    default:
      return unknown;
  }
}
