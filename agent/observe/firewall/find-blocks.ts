// Finds the firewall rules that drop traffic which Gluster or a gateway needs on this server. PURE.

import { type Network, nearestAddress, networkAround, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { glusterdPort } from '../../../shared/model/mesh/roster.ts';
import {
  type FirewallBlock,
  type GatewayBlock,
  type GatewayNeed,
  mostBlockedPeers,
  mostBlockedPorts,
  mostBlocks,
  mostCheckedPeers,
  type Way,
} from '../../../shared/model/report/firewall.ts';
import { type Drop, findDrop } from './judge-packet.ts';
import type { Packet } from './packet.ts';
import { type Ruleset, textKey } from './ruleset.ts';

export interface Needs {
  /** Addresses at which other servers know this one. */
  readonly own: readonly string[];
  /** Addresses of the other servers. */
  readonly peers: readonly string[];
  /** Ports of its bricks. */
  readonly brickPorts: readonly number[];
}

/** Finds the blocks of Gluster's connections. */
export function findBlocks(ruleset: Ruleset, needs: Needs): FirewallBlock[] {
  return certainFirst(blocksOf(connections(needs), ruleset));
}

export function findGatewayBlocks(ruleset: Ruleset, needs: readonly GatewayNeed[]): GatewayBlock[] {
  return certainFirst(
    needs.flatMap((need) =>
      blocksOf(gatewayConnections(need), ruleset).map((block) => ({ ...block, service: need.service })),
    ),
  );
}

/** Within each group, the order of the rules is kept. */
function certainFirst<T extends FirewallBlock>(blocks: readonly T[]): T[] {
  return blocks.toSorted((a, b) => Number(b.isCertain) - Number(a.isCertain)).slice(0, mostBlocks);
}

function blocksOf(needed: readonly Connection[], ruleset: Ruleset): FirewallBlock[] {
  /** The dropped ports by rule, direction and peer. */
  const dropped = new Map<string, { drop: Drop; way: Way; peer: string | null; ports: number[] }>();
  for (const { way, peer, port, packets } of needed) {
    const drop = dropOf(packets, ruleset);
    if (drop === null) continue;
    const key = `${ruleKey(way, drop)} ${peer}`;
    const entry = dropped.get(key) ?? { drop, way, peer, ports: [] };
    if (port !== null) entry.ports.push(port);
    dropped.set(key, entry);
  }
  // Peers with the same dropped ports are reported together.
  const groups = Map.groupBy(
    dropped.values(),
    ({ drop, way, ports }) => `${ruleKey(way, drop)} ${ports.join()}`,
  );
  return [...groups.values()].flatMap((group): FirewallBlock[] => {
    const [first] = group;
    if (first === undefined) return [];
    const { drop, way, ports } = first;
    const peers = group.flatMap(({ peer }) => peer ?? []).slice(0, mostBlockedPeers);
    return [{ ...ruleOf(drop, ruleset), way, ports: ports.slice(0, mostBlockedPorts), peers }];
  });
}

/** The rule that drops one of the `packets` of a connection, else the first that may. */
export function dropOf(packets: readonly Packet[], ruleset: Ruleset): Drop | null {
  const drops = packets.flatMap((packet) => findDrop(packet, ruleset) ?? []);
  return drops.find(({ isCertain }) => isCertain) ?? drops[0] ?? null;
}

export function ruleOf(drop: Drop, ruleset: Ruleset): Omit<FirewallBlock, 'way' | 'ports' | 'peers'> {
  const { table, chain, isCertain } = drop;
  const rule = textOf(drop, ruleset).slice(0, 300);
  return { table: table.slice(0, 128), chain: chain.slice(0, 128), rule, isCertain };
}

export function ruleKey(way: Way, { table, chain, handle, isCertain }: Drop): string {
  return `${way} ${table} ${chain} ${handle} ${isCertain}`;
}

interface Connection {
  readonly way: Way;
  /** Null for the server's own address. */
  readonly peer: string | null;
  /** Null for VRRP. */
  readonly port: number | null;
  /** The packet as the kernel sees it; over lo it sees the same packet twice. */
  readonly packets: readonly Packet[];
}

function connections({ own, peers, brickPorts }: Needs): Connection[] {
  const ports = [glusterdPort, ...brickPorts.slice(0, mostBlockedPorts - 1)];
  const ownNetworks = own.flatMap((address) => parseNetwork(address) ?? []);
  const loopback = ownNetworks.flatMap((network) =>
    ports.map((port) => connection('loopback', null, network, network, port)),
  );
  const outside = peers.slice(0, mostCheckedPeers).flatMap((peer) => {
    const other = parseNetwork(peer);
    const self = parseNetwork(nearestAddress(own, peer) ?? '');
    if (other === null || self === null) return [];
    const incoming = ports.map((port) => connection('in', peer, other, self, port));
    return [...incoming, connection('out', peer, self, other, glusterdPort)];
  });
  return [...loopback, ...outside];
}

function gatewayConnections({ service, port, own, peers }: GatewayNeed): Connection[] {
  const known = own === null ? null : parseNetwork(own);
  return peers.flatMap((peer) => {
    const other = parseNetwork(peer);
    if (other === null) return [];
    const self = known?.family === other.family ? known : networkAround(other, 0);
    const incoming = connection('in', peer, other, self, port);
    return service === 'vrrp' ? [incoming, connection('out', peer, self, other, port)] : [incoming];
  });
}

function connection(
  way: Way,
  peer: string | null,
  source: Network,
  target: Network,
  port: number | null,
): Connection {
  return { way, peer, port, packets: packetsOf(way, source, target, port) };
}

export function packetsOf(way: Way, source: Network, target: Network, port: number | null): Packet[] {
  const isLoopback = way === 'loopback';
  const directions: Packet['direction'][] = isLoopback ? ['out', 'in'] : [way];
  const protocol = port === null ? 'vrrp' : 'tcp';
  return directions.map((direction) => ({ protocol, source, target, port, isLoopback, direction }));
}

function textOf({ table, chain, handle }: Drop, { texts }: Ruleset): string {
  return texts.get(textKey(table, chain, handle)) ?? (handle === null ? 'policy drop' : `handle ${handle}`);
}
