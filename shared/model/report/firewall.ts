// Firewall rules of any origin on a server that drop traffic of Gluster or of a gateway.
import { type Static, Type } from 'typebox';
import { BrickRange } from '../mesh/port-check.ts';
import { Port } from '../mesh/roster.ts';
import { Nullable, OneOf, otherwise, unknownProblem } from '../schema.ts';

/** Incoming, outgoing, and from the server to its own address, which uses the interface lo. */
export const ways = ['in', 'out', 'loopback'] as const;
export type Way = (typeof ways)[number];

/** Maximum numbers, to keep the list readable. */
export const mostBlocks = 16;
export const mostBlockedPorts = 8;
export const mostBlockedPeers = 8;

/** A sample is enough, because rules usually treat peers alike. More would use too much CPU on the agents of a large pool. */
export const mostCheckedPeers = 64;

export const FirewallBlock = Type.Object({
  /** Family and name: `inet filter`. */
  table: Type.String({ maxLength: 128 }),
  chain: Type.String({ maxLength: 128 }),
  /** The rule as printed by nft, or the policy of the chain. */
  rule: Type.String({ maxLength: 300 }),
  /** False if the rule has conditions that cannot be evaluated, so it may not apply. */
  isCertain: Type.Boolean(),
  way: OneOf(ways),
  ports: Type.Array(Port, { maxItems: mostBlockedPorts }),
  /** Addresses or networks of the other hosts, or a selection of them. Empty for the loopback. */
  peers: Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostBlockedPeers }),
});
export type FirewallBlock = Static<typeof FirewallBlock>;

/** All hosts that a server judges, because a plan asks about some of them. */
export const mostRangePeers = 512;

/** A rule that drops traffic to ports that a brick may get. */
export const RangeBlock = Type.Object({
  ...FirewallBlock.properties,
  /** The first ports that it drops. */
  ports: BrickRange,
  /** Addresses for incoming traffic, and the hosts of an inquiry for outgoing traffic. */
  peers: Type.Array(Type.String({ maxLength: 253 }), { maxItems: mostRangePeers }),
});
export type RangeBlock = Static<typeof RangeBlock>;

/** With VRRP, the NFS gateways agree on which of them has the floating address. */
const GatewayService = OneOf(['nfs', 's3', 'vrrp'] as const);

export const GatewayNeed = Type.Object({
  service: GatewayService,
  /** VRRP has none. */
  port: Nullable(Port),
  /** The address by which the others reach the service. Null if it can be any of this host. */
  own: Nullable(Type.String({ maxLength: 64 })),
  /** Addresses and networks of the clients, or of the other gateways. */
  peers: Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostCheckedPeers }),
});
export type GatewayNeed = Static<typeof GatewayNeed>;

export const GatewayBlock = Type.Object({ ...FirewallBlock.properties, service: GatewayService });
export type GatewayBlock = Static<typeof GatewayBlock>;

export const Firewall = Type.Object({
  blocks: Type.Array(FirewallBlock, { maxItems: mostBlocks }),
  /** Apart from those of Gluster, which explain failed probes. Missing if there are none. */
  gatewayBlocks: Type.Optional(Type.Array(GatewayBlock, { maxItems: mostBlocks })),
  /** Missing if there are none. */
  rangeBlocks: Type.Optional(Type.Array(RangeBlock, { maxItems: mostBlocks })),
  /** Why the rules are unreadable, in one sentence. Null if they are readable. */
  problem: Nullable(Type.String({ maxLength: 512 }), otherwise(unknownProblem)),
});
export type Firewall = Static<typeof Firewall>;
