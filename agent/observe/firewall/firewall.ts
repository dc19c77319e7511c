// Reports firewall rules that drop traffic of Gluster or of a gateway. The privileged process only prints the rules. They are parsed here,
// where a parser bug cannot do damage.

import { isLoopbackAddress } from '../../../shared/lib/ip-address.ts';
import { keepLast } from '../../../shared/lib/memoize.ts';
import type { Firewall, GatewayNeed } from '../../../shared/model/report/firewall.ts';
import type { Sections } from '../../../shared/model/report/report.ts';
import { hasFailed, seen } from '../../../shared/model/report/section.ts';
import { type Look, type Observer, rootLimitMs } from '../observer.ts';
import { brickRangeIn, storageAddresses } from '../used-hosts.ts';
import { findBlocks, findGatewayBlocks, type Needs } from './find-blocks.ts';
import { type AskedHosts, findRangeBlocks, type RangeNeeds } from './find-range-blocks.ts';
import { parseRuleset } from './ruleset.ts';

const noHosts: AskedHosts = { clients: [], targets: [] };
const open: Firewall = { blocks: [], problem: null };

/** Creates the observer. The required connections depend on the other `sections`, and on the hosts that the coordinator has `asked` about. */
export function observeFirewall(
  look: Look,
  sections: () => Sections,
  asked = (): AskedHosts => noHosts,
): Observer<'firewall'> {
  /** Follows the packets only if the rules or the required connections (as JSON) have changed. */
  const blocksIn = keepLast((json: string, listing: string, needs: string) =>
    judgeRules(json, listing, JSON.parse(needs) as AllNeeds),
  );

  async function judge(): Promise<Firewall> {
    const { json, listing, problem, gateway = [] } = await look('firewall');
    if (problem !== null) return { blocks: [], problem };
    if (json === '') return open;
    const gluster = needsOf(sections());
    const { own, peers } = gluster;
    const local = seen(sections().addresses) ?? own;
    const range = { ...asked(), own, peers, local, range: brickRangeIn(sections()) ?? null };
    const needs: AllNeeds = { gluster, range, gateway: fromOutside(gateway, sections()) };
    return blocksIn(withoutCounts(json), listing, JSON.stringify(needs));
  }

  /** A client reads its rules once for each inquiry, and need not have nft. */
  const judgeClient = keepLast(async ({ targets }: AskedHosts): Promise<Firewall> => {
    const { rangeBlocks } = targets.length === 0 ? open : await judge().catch(() => open);
    return { ...open, ...(rangeBlocks && { rangeBlocks }) };
  });

  return {
    limitMs: rootLimitMs,
    look() {
      const { gluster } = sections();
      return gluster.kind === 'failed' && !hasFailed(gluster) ? judgeClient(asked()) : judge();
    },
  };
}

interface AllNeeds {
  readonly gluster: Needs;
  readonly range: RangeNeeds;
  readonly gateway: readonly GatewayNeed[];
}

function judgeRules(json: string, listing: string, { gluster, range, gateway }: AllNeeds): Firewall {
  const ruleset = parseRuleset(json, listing);
  if (ruleset === null) return { blocks: [], problem: 'nft printed rules in an unknown format' };
  const gatewayBlocks = findGatewayBlocks(ruleset, gateway);
  const rangeBlocks = findRangeBlocks(ruleset, range);
  return {
    blocks: findBlocks(ruleset, gluster),
    ...(rangeBlocks.length > 0 && { rangeBlocks }),
    ...(gatewayBlocks.length > 0 && { gatewayBlocks }),
    problem: null,
  };
}

/** A gateway can be a client of its own shares, over lo. */
function fromOutside(needs: readonly GatewayNeed[], { addresses }: Sections): GatewayNeed[] {
  const isOther = (peer: string): boolean => !isLoopbackAddress(peer) && !seen(addresses)?.includes(peer);
  return needs.map((need) => ({ ...need, peers: need.peers.filter(isOther) }));
}

/** Counters and the remaining times of bans differ at each look. In JSON, `--stateless` would keep the times, and hide quotas. */
function withoutCounts(json: string): string {
  return json.replaceAll(/"(packets|bytes|expires|used)": \d+/g, '"$1": 0');
}

function needsOf(sections: Sections): Needs {
  const bricks = (seen(sections.ports) ?? []).filter(({ process }) => process === 'glusterfsd');
  const brickPorts = [...new Set(bricks.map(({ port }) => port))].sort((a, b) => a - b);
  return { ...storageAddresses(sections), brickPorts };
}
