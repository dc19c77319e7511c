// Finds the firewall rules that drop connections which Gluster needs on this server. PURE.

import { type Network, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import {
  type FirewallBlock,
  mostBlockedPeers,
  mostBlockedPorts,
  mostBlocks,
  type Way,
} from '../../../shared/model/report/firewall.ts';
import { type Drop, findDrop } from './judge-packet.ts';
import type { Packet } from './packet.ts';
import { chainKey, parseRuleset } from './ruleset.ts';

export interface Needs {
  /** Addresses at which other servers know this one. */
  readonly own: readonly string[];
  /** Addresses of the other servers. */
  readonly peers: readonly string[];
  /** Ports of its bricks. */
  readonly brickPorts: readonly number[];
}

/** A sample is enough, because rules usually treat peers alike. More would use too much CPU on the agents of a large pool. */
const mostPeers = 64;

/** Finds the blocks in the rules, given the JSON and the plain-text output of nft. Null if `json` is not a valid ruleset. */
export function findBlocks(json: string, listing: string, needs: Needs): FirewallBlock[] | null {
  const ruleset = parseRuleset(json);
  if (ruleset === null) return null;
  const textOf = readRuleTexts(listing);
  /** The dropped ports by rule, direction and peer. */
  const dropped = new Map<string, { drop: Drop; way: Way; peer: string | null; ports: number[] }>();
  for (const { way, peer, port, packets } of connections(needs)) {
    const drops = packets.flatMap((packet) => findDrop(packet, ruleset) ?? []);
    const drop = drops.find(({ isCertain }) => isCertain) ?? drops[0];
    if (drop === undefined) continue;
    const key = `${ruleKey(way, drop)} ${peer}`;
    const entry = dropped.get(key) ?? { drop, way, peer, ports: [] };
    entry.ports.push(port);
    dropped.set(key, entry);
  }
  // Peers with the same dropped ports are reported together.
  const groups = Map.groupBy(
    dropped.values(),
    ({ drop, way, ports }) => `${ruleKey(way, drop)} ${ports.join()}`,
  );
  const blocks = [...groups.values()].flatMap((group): FirewallBlock[] => {
    const [first] = group;
    if (first === undefined) return [];
    const { drop, way, ports } = first;
    const where = { table: drop.table.slice(0, 128), chain: drop.chain.slice(0, 128) };
    const rule = textOf(drop).slice(0, 300);
    const peers = group.flatMap(({ peer }) => peer ?? []).slice(0, mostBlockedPeers);
    return [
      { ...where, rule, isCertain: drop.isCertain, way, ports: ports.slice(0, mostBlockedPorts), peers },
    ];
  });
  // Certain blocks come first; within each group the order of the rules is kept.
  return blocks.sort((a, b) => Number(b.isCertain) - Number(a.isCertain)).slice(0, mostBlocks);
}

function ruleKey(way: Way, { table, chain, handle, isCertain }: Drop): string {
  return `${way} ${table} ${chain} ${handle} ${isCertain}`;
}

interface Connection {
  readonly way: Way;
  /** Null for the server's own address. */
  readonly peer: string | null;
  readonly port: number;
  /** The packet as the kernel sees it; over lo it sees the same packet twice. */
  readonly packets: readonly Packet[];
}

function connections({ own, peers, brickPorts }: Needs): Connection[] {
  const ports = [glusterdPort, ...brickPorts.slice(0, mostBlockedPorts - 1)];
  const ownNetworks = own.flatMap((address) => parseNetwork(address) ?? []);
  const loopback = ownNetworks.flatMap((network) =>
    ports.map((port) => connection('loopback', null, network, network, port)),
  );
  const outside = peers.slice(0, mostPeers).flatMap((peer) => {
    const other = parseNetwork(peer);
    const self = ownNetworks.find(({ family }) => family === other?.family);
    if (other === null || self === undefined) return [];
    const incoming = ports.map((port) => connection('in', peer, other, self, port));
    return [...incoming, connection('out', peer, self, other, glusterdPort)];
  });
  return [...loopback, ...outside];
}

function connection(
  way: Way,
  peer: string | null,
  source: Network,
  target: Network,
  port: number,
): Connection {
  const isLoopback = way === 'loopback';
  const directions: Packet['direction'][] = isLoopback ? ['out', 'in'] : [way];
  const packets = directions.map((direction) => ({ source, target, port, isLoopback, direction }));
  return { way, peer, port, packets };
}

/** Parses `listing`, the output of `nft -a list ruleset`. The result returns the rule of a drop, or the chain's line with its policy. */
function readRuleTexts(listing: string): (drop: Drop) => string {
  const texts = new Map<string, string>();
  let table = '';
  let chain = '';
  for (const line of listing.split('\n')) {
    const [, name] = /^table (\S+ \S+) \{/.exec(line) ?? [];
    if (name !== undefined) table = name;
    const [, own] = /^\tchain (\S+) \{/.exec(line) ?? [];
    if (own !== undefined) chain = own;
    const key = chainKey(table, chain);
    const [, rule, handle] = /^\t\t(.*) # handle (\d+)$/.exec(line) ?? [];
    if (rule !== undefined) texts.set(`${key} ${handle}`, rule);
    else if (/^\t\ttype .* hook /.test(line)) texts.set(key, line.trim());
  }
  return (drop) => {
    const key = chainKey(drop.table, drop.chain);
    if (drop.handle === null) return texts.get(key) ?? 'policy drop';
    return texts.get(`${key} ${drop.handle}`) ?? `handle ${drop.handle}`;
  };
}
