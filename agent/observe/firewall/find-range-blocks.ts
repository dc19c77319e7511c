// Finds the firewall rules that drop traffic to any port that a brick may get, on this host or on others. PURE. A verdict can only change at
// a number that the rules contain, so one port stands for all up to the next such number.
import { nearestAddress, parseNetwork } from '../../../shared/lib/ip-network.ts';
import { memoize } from '../../../shared/lib/memoize.ts';
import type { BrickRange } from '../../../shared/model/mesh/port-check.ts';
import {
  mostBlocks,
  mostCheckedPeers,
  mostRangePeers,
  type RangeBlock,
  type Way,
} from '../../../shared/model/report/firewall.ts';
import { dropOf, packetsOf, ruleKey, ruleOf } from './find-blocks.ts';
import type { Drop } from './judge-packet.ts';
import { isObject, type Json, type Ruleset } from './ruleset.ts';

/** The hosts that the coordinator has named. */
export interface AskedHosts {
  /** Addresses that must reach the bricks of this server. */
  readonly clients: readonly string[];
  /** The servers that this host must reach. */
  readonly targets: readonly {
    readonly host: string;
    readonly address: string;
    readonly range: BrickRange;
  }[];
}

export interface RangeNeeds extends AskedHosts {
  /** Null without a glusterd. */
  readonly range: BrickRange | null;
  /** Addresses at which other servers know this one, those of these servers, and all of this host. */
  readonly own: readonly string[];
  readonly peers: readonly string[];
  readonly local: readonly string[];
}

interface Path {
  readonly way: Way;
  readonly peer: string | null;
  readonly source: string | null;
  readonly target: string | null;
  readonly range: BrickRange;
}

/** Limits the work for rules with a huge list of ports. The rest of such a range is left to the probes. */
const mostParts = 256;

/** One block for each rule and direction, with the first ports that it drops. */
export function findRangeBlocks(ruleset: Ruleset, needs: RangeNeeds): RangeBlock[] {
  const closed = pathsOf(needs).flatMap((path) => {
    const found = firstDrop(path, ruleset);
    return found === null ? [] : { ...path, ...found };
  });
  return [...Map.groupBy(closed, ({ way, drop }) => ruleKey(way, drop)).values()]
    .flatMap((group) => {
      const peers = group.flatMap(({ peer }) => peer ?? []).slice(0, mostRangePeers);
      return group
        .slice(0, 1)
        .map(({ drop, way, ports }) => ({ ...ruleOf(drop, ruleset), way, ports, peers }));
    })
    .sort((a, b) => Number(b.isCertain) - Number(a.isCertain))
    .slice(0, mostBlocks);
}

function pathsOf({ range, own, peers, local, clients, targets }: RangeNeeds): Path[] {
  const outgoing = targets
    .filter(({ address }) => !local.includes(address))
    .map(({ host, address, range: theirs }): Path => {
      return {
        way: 'out',
        peer: host,
        source: nearestAddress(local, address),
        target: address,
        range: theirs,
      };
    });
  if (range === null) return outgoing;
  const incoming = [...new Set([...peers.slice(0, mostCheckedPeers), ...clients])].map(
    (peer): Path => ({ way: 'in', peer, source: peer, target: nearestAddress(own, peer), range }),
  );
  const loopback = own.map((at): Path => ({ way: 'loopback', peer: null, source: at, target: at, range }));
  return [...incoming, ...outgoing, ...loopback];
}

/** The first ports that are certainly dropped, else the first that may be. */
function firstDrop(path: Path, ruleset: Ruleset): { drop: Drop; ports: BrickRange } | null {
  const [source, target] = [parseNetwork(path.source ?? ''), parseNetwork(path.target ?? '')];
  if (source === null || target === null) return null;
  let found: { drop: Drop; ports: BrickRange } | null = null;
  for (const part of partsOf(path.range, ruleset)) {
    const drop = dropOf(packetsOf(path.way, source, target, part.first), ruleset);
    if (found?.drop.isCertain === true) {
      if (drop === null || ruleKey(path.way, drop) !== ruleKey(path.way, found.drop)) break;
      found.ports.last = part.last;
    } else if (drop !== null && (found === null || drop.isCertain)) found = { drop, ports: part };
  }
  return found;
}

function partsOf({ first, last }: BrickRange, ruleset: Ruleset): BrickRange[] {
  const starts = [first, ...edgesIn(ruleset).filter((port) => first < port && port <= last)];
  return starts
    .slice(0, mostParts)
    .map((port, at) => ({ first: port, last: (starts[at + 1] ?? last + 1) - 1 }));
}

/** Each number in the rules and the one after it, sorted. Those that are no ports only cost time. */
const edgesIn = memoize(({ chains, sets }: Ruleset): readonly number[] => {
  const edges = new Set<number>();
  const collect = (value: Json): void => {
    if (typeof value === 'number') edges.add(value).add(value + 1);
    else if (Array.isArray(value)) value.forEach(collect);
    else if (isObject(value)) Object.values(value).forEach(collect);
  };
  for (const { rules } of chains.values()) for (const { statements } of rules) collect(statements);
  for (const elements of sets.values()) collect(elements);
  return [...edges].sort((a, b) => a - b);
});
