// Cases of collect-findings.test.ts about pushed configurations, and the state that they begin from: three servers that have taken
// what is declared for them.

import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { contentFor } from '../../../../coordinator/core/configuration/compile-bundles.ts';
import type {
  ConfigurationState,
  FirewallState,
  HostsState,
} from '../../../../shared/model/configuration/configuration-state.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { ServerName } from '../../../../shared/model/names.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import { buildState, morning, seenValue } from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { clusterWith, found, seen } from './finding-cases.ts';

const declared = declare({ gluster1: '10.0.0.1 alpha', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
const { hash } = contentFor(declared, 'gluster1');
const names = ['gluster1', 'gluster2', 'gluster3'] as ServerName[];
const applied: HostsState = {
  state: 'applied',
  problem: null,
  difference: [],
  repaired: null,
  conflicts: [],
};

/** What gluster2 says beside that it has what is declared; null for an agent that knows of no configuration. */
export function configured(
  says: Partial<HostsState>,
  change: {
    taken?: Partial<ConfigurationState>;
    behindMs?: number;
    /** Instead of one with names alone. */
    cluster?: DeclaredCluster;
    resolves?: Record<string, string[]>;
  } = {},
): State {
  const changed = (report: Report): Report => {
    const isChanged = report.server === 'gluster2';
    const value = {
      ...{ generation: 1, hash, parts: { hosts: { ...applied, ...(isChanged ? says : {}) } } },
      ...(isChanged ? change.taken : {}),
    };
    const resolutions = seenValue(report.sections.names).map((each) => {
      const addresses = isChanged ? change.resolves?.[each.name] : undefined;
      return addresses === undefined ? each : { ...each, addresses };
    });
    const alpha = {
      ...resolutions[0]!,
      name: 'alpha',
      ...(isChanged && change.resolves?.alpha ? { addresses: change.resolves.alpha } : {}),
    };
    const sections = { ...report.sections, names: seen([...resolutions, alpha]), configuration: seen(value) };
    return { ...report, sections };
  };
  const since = morning - (change.behindMs ?? 0);
  return buildState(clusterWith(), {
    change: changed,
    rest: {
      declaration: { cluster: change.cluster ?? declared, changedAt: 0 },
      configurations: new Map(names.map((server) => [server, { server, generation: 1, hash }])),
      behindSince: new Map(change.behindMs === undefined ? [] : [['gluster2' as ServerName, since]]),
    },
  });
}

const { conflicts: _, ...said } = applied;
const quiet: FirewallState = { ...said, unconfirmed: null, reverted: null };
const difference = ['- 10.0.0.2 gluster2', '+ 10.9.9.9 gluster2'];
const line = (name: string, address: string, own: string) => ({ line: 2, name, address, declared: own });

export const configurationCases: [string, () => [string, string, string][], [string, string, string][]][] = [
  ['a configuration that is as declared', () => found(configured({})), []],
  [
    'an address that its machine has lost',
    () => {
      const state = configured({});
      const [own, last] = [state.servers.get('gluster2' as ServerName), seen(['10.0.0.9'])];
      if (own !== undefined) Object.assign(own.report.sections, { addresses: last });
      return found(state);
    },
    [['address-not-own', 'gluster2', 'gluster2 does not have the address 10.0.0.2; it has 10.0.0.9']],
  ],
  [
    'a block that an operator has changed',
    () => found(configured({ state: 'drifted', difference })),
    [
      [
        'configuration-drift',
        'gluster2',
        'Mortar’s block in /etc/hosts on gluster2 was changed by hand (removed: 10.0.0.2 gluster2 and added: 10.9.9.9 gluster2)',
      ],
    ],
  ],
  [
    'a block that an operator had changed, and that was put back',
    () => found(configured({ repaired: { at: morning - 60_000, difference: ['+ 10.9.9.9 x'] } })),
    [
      [
        'configuration-drift',
        'gluster2',
        'Mortar’s block in /etc/hosts on gluster2 was changed by hand (added: 10.9.9.9 x), and restored at 2026-11-21 09:59:00Z',
      ],
    ],
  ],
  [
    'a file that cannot be written',
    () => found(configured({ state: 'refused', problem: '/etc/hosts is a symbolic link' })),
    [
      [
        'configuration-refused',
        'gluster2',
        'Mortar’s block in /etc/hosts on gluster2 cannot be written: /etc/hosts is a symbolic link',
      ],
    ],
  ],
  [
    'a server that is behind for longer than a few pushes take',
    () => found(configured({}, { taken: { generation: 0, hash: null, parts: {} }, behindMs: 30_001 })),
    [
      [
        'configuration-behind',
        'gluster2',
        'gluster2 has not applied generation 1 of its configuration: it has none',
      ],
    ],
  ],
  [
    'a server that is behind for a moment',
    () => found(configured({}, { taken: { generation: 0, hash: null, parts: {} }, behindMs: 30_000 })),
    [],
  ],
  [
    'the alias of one machine that a line gives the address of another',
    () =>
      found(
        configured(
          { conflicts: [line('alpha', '10.0.0.2', '10.0.0.1')] },
          { resolves: { alpha: ['10.0.0.1', '10.0.0.2'] } },
        ),
      ),
    [
      [
        'hosts-conflict',
        'gluster2/alpha',
        'on gluster2, the name alpha, an alias of gluster1, is declared as 10.0.0.1, but line 2 of /etc/hosts gives it 10.0.0.2, the address of gluster2; it resolves to 10.0.0.1 and 10.0.0.2',
      ],
    ],
  ],
  [
    'a name that two lines give other addresses',
    () =>
      found(
        configured({
          conflicts: [line('gluster2', '127.0.1.1', '10.0.0.2'), line('gluster2', '10.7.7.7', '10.0.0.2')],
        }),
      ),
    [
      [
        'hosts-conflict',
        'gluster2/gluster2',
        'on gluster2, the name gluster2 is declared as 10.0.0.2, but line 2 of /etc/hosts gives it 10.7.7.7; it resolves to 10.0.0.2',
      ],
    ],
  ],
  [
    'a resolver that does not ask the table of hosts',
    () => found(configured({}, { resolves: { gluster3: ['10.0.0.3', '10.8.8.8'] } })),
    [
      [
        'name-not-as-declared',
        'gluster2/gluster3',
        'on gluster2, the name gluster3 is declared as 10.0.0.3, but resolves to 10.0.0.3 and 10.8.8.8, although /etc/hosts is right',
      ],
    ],
  ],
  [
    'rules that were not confirmed',
    () =>
      found(
        configured(
          {},
          {
            taken: {
              parts: {
                hosts: applied,
                firewall: {
                  ...quiet,
                  ...{ state: 'refused', problem: 'the rules of generation 1 were taken back' },
                  reverted: { generation: 1, at: morning - 60_000, sentence: 'not confirmed' },
                },
              },
            },
          },
        ),
      ),
    [
      [
        'firewall-reverted',
        'gluster2',
        'gluster2 reverted its new firewall rules (generation 1) at 2026-11-21 09:59:00Z: not confirmed',
      ],
    ],
  ],
  [
    'rules that are declared no more, and cannot be taken away',
    () =>
      found(
        configured(
          {},
          {
            taken: {
              parts: {
                hosts: applied,
                firewall: { ...quiet, state: 'refused', problem: 'nft has not taken the rules: busy' },
              },
            },
          },
        ),
      ),
    [
      [
        'configuration-refused',
        'gluster2',
        'Mortar’s table of nftables on gluster2 cannot be written: nft has not taken the rules: busy',
      ],
    ],
  ],
  [
    'a gateway with an NFS-Ganesha that crashes',
    () => found(withGanesha('6.5')),
    [
      [
        'nfs-gateway-unstable',
        'gluster2',
        'NFS-Ganesha 6.5 on gluster2 can crash when a client lists a directory',
      ],
    ],
  ],
  ['a gateway with another one', () => found(withGanesha('4.3')), []],
];

function withGanesha(version: string): State {
  return configured({}, { taken: { parts: { hosts: applied, nfs: { ...applied, missing: [], version } } } });
}
