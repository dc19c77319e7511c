// Cases of collect-findings.test.ts about rules of firewalls of any origin: those that surely drop what Gluster needs, and those
// that only may, which are named where the mesh finds a way blocked and nowhere else.
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import type { FirewallBlock } from '../../../../shared/model/report/firewall.ts';
import { buildState, onServer } from '../../../support/clusters/cluster-builder.ts';
import { type ChangeReading, meshViews, unreachable } from '../../../support/reports/mesh-views.ts';
import { clusterWith, found, seen } from './finding-cases.ts';

const names = ['gluster1', 'gluster2', 'gluster3'];
const rule: FirewallBlock = {
  ...{ table: 'inet trouble', chain: 'input', rule: 'ip saddr 10.0.0.2 tcp dport 24007 drop' },
  ...{ isCertain: true, way: 'in', ports: [24_007], peers: ['10.0.0.2'] },
};
const policy: FirewallBlock = {
  ...{ table: 'ip filter', chain: 'INPUT', rule: 'type filter hook input priority filter; policy drop;' },
  ...{ isCertain: false, way: 'loopback', ports: [24_007], peers: [] },
};

function withBlocks(blocks: FirewallBlock[], change: ChangeReading = () => ({})): State {
  return buildState(clusterWith(), {
    change: onServer('gluster1', () => ({ firewall: seen({ blocks, problem: null }) })),
    rest: { views: meshViews(names, change) },
  });
}

export const firewallCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['rules that may drop something, where nothing is blocked', () => found(withBlocks([policy])), []],
  [
    'a rule that drops what comes from one other server, with the finding of the mesh about it',
    () =>
      found(
        withBlocks([rule], (from, to) => (from === 'gluster2' && to === 'gluster1' ? unreachable(1) : {})),
      ),
    [
      [
        'path-blocked',
        'gluster1',
        'gluster2 cannot reach gluster1:24007, but 1 other server can: a firewall on gluster1, on gluster2 or between them drops the traffic; on gluster1 the rule "ip saddr 10.0.0.2 tcp dport 24007 drop" in chain input of table inet trouble drops it',
      ],
      [
        'firewall-drops',
        'gluster1',
        'a firewall on gluster1 blocks GlusterFS traffic: traffic from gluster2 to port 24007: the rule "ip saddr 10.0.0.2 tcp dport 24007 drop" in chain input of table inet trouble drops it',
      ],
    ],
  ],
  [
    'a policy that may drop what a server sends to itself, which it does not reach',
    () =>
      found(
        withBlocks([policy], (from, to) => (from === 'gluster1' && to === 'gluster1' ? unreachable() : {})),
      ),
    [
      [
        'own-address-blocked',
        'gluster1',
        'gluster1 cannot reach its own address 10.0.0.1:24007: a firewall on gluster1 drops traffic on the loopback interface (lo); on gluster1 the policy of chain INPUT of table ip filter may drop it',
      ],
    ],
  ],
  [
    'rules for all that a server needs',
    () =>
      found(
        withBlocks([
          { ...rule, way: 'out', peers: ['10.0.0.2', '10.0.0.3'] },
          { ...rule, way: 'loopback', peers: [], ports: [24_007, 50_000] },
          rule,
          { ...rule, peers: ['10.0.0.99'], ports: [50_000] },
        ]),
      ),
    [
      [
        'firewall-drops',
        'gluster1',
        `a firewall on gluster1 blocks GlusterFS traffic: ${[
          'traffic to port 24007 of gluster2 and gluster3',
          'traffic to its own address on ports 24007 and 50000, over lo',
          'traffic from gluster2 to port 24007',
        ]
          .map(
            (what) =>
              `${what}: the rule "ip saddr 10.0.0.2 tcp dport 24007 drop" in chain input of table inet trouble drops it`,
          )
          .join('; ')}; and 1 more`,
      ],
    ],
  ],
];
