// Adds the firewall rules that explain a blocked connection, as the server's agent has read them. Rules that certainly drop the traffic
// come first. A rule that may drop it is marked as such, and named only if a connection is really blocked.
import type { FindingCode } from '../../../../shared/model/findings/finding.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { FirewallBlock, Way } from '../../../../shared/model/report/firewall.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { type Cluster, serverNamed } from '../../cluster/cluster.ts';
import { listed } from '../../cluster/wording.ts';
import type { MeshConclusion } from './mesh-conclusion.ts';

/** The maximum number of rules in a sentence. */
const mostNamed = 2;

/** The directions in which the affected server, and the others, may drop the traffic. No rule explains other conclusions. */
const waysByCode: Partial<Record<FindingCode, { own: readonly Way[]; others: readonly Way[] }>> = {
  'path-blocked': { own: ['in', 'out'], others: ['in', 'out'] },
  'network-split': { own: ['in', 'out'], others: [] },
  'brick-port-blocked': { own: ['in', 'loopback'], others: ['out'] },
  'own-address-blocked': { own: ['loopback'], others: [] },
};

/** `conclusion` with the rules that explain it at the end of its sentence, if any are known. */
export function withRules(conclusion: MeshConclusion, cluster: Cluster): MeshConclusion {
  const ways = waysByCode[conclusion.code];
  if (ways === undefined) return conclusion;
  const { subject, servers } = conclusion;
  const named = servers.flatMap((server) =>
    (seen(serverNamed(cluster, server)?.state.report.sections.firewall)?.blocks ?? [])
      .filter(({ way }) => (server === subject ? ways.own : ways.others).includes(way))
      .map((block) => ({ server, block })),
  );
  const certain = named.filter(({ block }) => block.isCertain);
  const shown = (certain.length > 0 ? certain : named).slice(0, mostNamed);
  const words = shown.map(({ server, block }) => `on ${server} ${describeBlock(block)}`);
  return words.length === 0
    ? conclusion
    : { ...conclusion, sentence: `${conclusion.sentence}; ${words.join('; ')}` };
}

/** What to say in place of blaming the firewalls of `suspects`. Null unless all their rules were read, and none may drop the traffic. */
export function whyNoFirewall(cluster: Cluster, suspects: readonly ServerName[]): string | null {
  const isClear = suspects.every((name) => {
    const firewall = seen(serverNamed(cluster, name)?.state.report.sections.firewall);
    return firewall?.problem === null && firewall.blocks.every(({ way }) => way === 'loopback');
  });
  return isClear
    ? `no blocking rule was found on ${listed(suspects)}, so check the network between the hosts`
    : null;
}

/** The rule of `block` and its location: `the rule "…" in chain input of table inet filter drops it`. */
export function describeBlock({ rule, chain, table, isCertain }: Omit<FirewallBlock, 'ports'>): string {
  const what = / hook .*policy drop/.test(rule)
    ? `the policy of chain ${chain}`
    : `the rule "${rule}" in chain ${chain}`;
  return `${what} of table ${table} ${isCertain ? 'drops' : 'may drop'} it`;
}
