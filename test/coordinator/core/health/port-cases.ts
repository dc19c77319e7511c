// Cases of collect-findings.test.ts about closed ranges of brick ports, and clients that miss new bricks.
import { buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { fixLayout, poolAt } from '../../../support/plans/plan-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { type Checked, checking, closedRange } from '../../../support/reports/port-checks.ts';
import { connectedTo, ports } from '../../../support/reports/section-changes.ts';
import { all } from './cause-states.ts';
import { clusterWith, type findingCases, found } from './finding-cases.ts';

const after = (checked: Checked) => () =>
  found(buildState(clusterWith(), { change: checking({ askedAt: morning, ...checked }) }));
const warning = 'new or restarted bricks may be unreachable';

export const portCases: typeof findingCases = [
  [
    'a rule that closes a part of the range, and explains the probes',
    after({ rules: { gluster2: closedRange }, failed: [60_999, 'timeout'] }),
    [
      [
        'brick-range-closed',
        'gluster2',
        `${warning}: traffic from gluster1 to the brick ports 50000-60999 of gluster2 is blocked: on gluster2 the rule "tcp dport 50000-60999 drop" in chain in of table inet own drops it`,
      ],
    ],
  ],
  [
    'a firewall between the hosts',
    after({ held: 60_999, failed: [60_999, 'refused'] }),
    [
      [
        'brick-range-closed',
        'gluster2',
        `${warning}: gluster1 cannot reach port 60999 of gluster2 (rejected); no rule of the hosts was found, so check the firewalls between them`,
      ],
    ],
  ],
  ['a check during an outage', after({ failed: [24_007, 'timeout'] }), []],
  [
    'a client that has not followed an expansion',
    () => {
      const client = ['192.0.2.1'];
      let brick = 0;
      const missing = onServer(
        'gluster2',
        ports(() => ({ connected: brick++ === 0 ? client : [] })),
      );
      const state = stateOf(poolAt(fixLayout).pool, { change: all(connectedTo(client), missing) });
      return found(state).filter(([code]) => code === 'new-bricks-unreached');
    },
    [
      [
        'new-bricks-unreached',
        'vol1',
        '192.0.2.1 has not connected to the new brick gluster2:/bricks/b2/vol1-2 of vol1',
      ],
    ],
  ],
];
