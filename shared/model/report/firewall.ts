// Firewall rules of any origin on a server that drop connections of Gluster.
import { type Static, Type } from 'typebox';
import { Port } from '../mesh/roster.ts';
import { Nullable, OneOf, otherwise, unknownProblem } from '../schema.ts';

/** Incoming, outgoing, and from the server to its own address, which uses the interface lo. */
export const ways = ['in', 'out', 'loopback'] as const;
export type Way = (typeof ways)[number];

/** Maximum numbers, to keep the list readable. */
export const mostBlocks = 16;
export const mostBlockedPorts = 8;
export const mostBlockedPeers = 8;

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
  /** Addresses of the other servers, or a selection of them. Empty for the loopback. */
  peers: Type.Array(Type.String({ maxLength: 64 }), { maxItems: mostBlockedPeers }),
});
export type FirewallBlock = Static<typeof FirewallBlock>;

export const Firewall = Type.Object({
  blocks: Type.Array(FirewallBlock, { maxItems: mostBlocks }),
  /** Why the rules are unreadable, in one sentence. Null if they are readable. */
  problem: Nullable(Type.String({ maxLength: 512 }), otherwise(unknownProblem)),
});
export type Firewall = Static<typeof Firewall>;
