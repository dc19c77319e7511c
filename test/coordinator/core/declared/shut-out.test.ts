// Who loses Gluster with a new declaration of the firewall, by who is connected and who is in the pool.
import { expect, test } from 'vitest';
import { findShutOut } from '../../../../coordinator/core/declared/shut-out.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import {
  alikeServers,
  buildState,
  morning,
  onServer,
  type StateSpec,
  seenValue,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { cluster as withVolume } from '../../../support/plans/decided-growth.ts';
import { failed } from '../../../support/reports/section-changes.ts';

/** Three servers in one pool, to the first of which a machine beside them is connected. */
const cluster = viewCluster(
  buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: {} },
    {
      change: (report) => {
        const connected = report.server === 'gluster1' ? ['10.0.0.2', '10.0.0.3', '10.0.7.7'] : [];
        const port = { protocol: 'tcp' as const, address: '0.0.0.0', port: 24_007, pid: 1, connected };
        const ports = [...seenValue(report.sections.ports), { ...port, process: 'glusterd' }];
        const section = { kind: 'seen' as const, seenAt: morning, value: ports };
        return { ...report, sections: { ...report.sections, ports: section } };
      },
    },
  ),
  morning,
);
const two = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2' });
const all = declare({ gluster1: '10.0.0.1', gluster2: '10.0.0.2', gluster3: '10.0.0.3' });
const walled = (declared: DeclaredCluster, ...allow: string[]): DeclaredCluster => ({
  ...declared,
  firewall: { manage: true, allow, nats_on: [], nats_port: 4222 },
});
const member =
  'gluster3 (10.0.0.3) is in the pool and would be blocked: declare it, or add its address to firewall.allow';
const client = '10.0.7.7 is connected to Gluster on gluster1, and will be blocked the next time it connects';

test.each<[string, DeclaredCluster | null, DeclaredCluster, string[], string[]]>([
  ['without a firewall', null, two, [], []],
  ['a client that is not declared', null, walled(all), [], [client]],
  ['a member of the pool that is not declared', all, walled(two, '10.0.7.0/24'), [member], []],
  ['both, allowed by their networks', null, walled(two, '10.0.0.0/16'), [], []],
  ['a client whose network is left out', walled(all, '10.0.7.0/24'), walled(all), [], [client]],
  [
    'a member that is declared with another address',
    null,
    walled(declare({ gluster1: '10.0.0.1', gluster2: '10.5.0.2', gluster3: '10.5.0.3' }), '10.0.7.0/24'),
    [],
    [],
  ],
  ['who was shut out before', walled(all), walled(all, '10.9.9.9'), [], []],
  [
    'a client of a server that is declared only now',
    walled(declare({ gluster2: '10.0.0.2' })),
    walled(all),
    [],
    [client],
  ],
])('%s', (_, before, after, problems, changes) => {
  const found = findShutOut(before, after, cluster);
  expect(found.problems.map(({ sentence }) => sentence)).toEqual(problems);
  expect(found.changes.map(({ sentence }) => sentence)).toEqual(changes);
});

test.each<[string, StateSpec]>([
  ['is offline', { silentMs: { gluster1: 600_000 } }],
  ['cannot resolve names', { change: onServer('gluster1', () => ({ names: failed })) }],
  ['cannot read its ports', { change: onServer('gluster1', () => ({ ports: failed })) }],
  ['has bricks, but no running glusterd', { change: onServer('gluster1', () => ({ gluster: failed })) }],
])('only stricter rules cause a warning about a server that %s', (_, spec) => {
  const view = viewCluster(buildState(withVolume(50), spec), morning);
  const warnings = (before: DeclaredCluster) =>
    findShutOut(before, walled(two, '10.0.7.7'), view).changes.map(({ sentence }) => sentence);
  const warning =
    'no data about the peers or clients of gluster1: those that are neither declared nor in firewall.allow will be blocked';
  expect([two, walled(two, '10.0.7.0/24'), walled(two)].map(warnings)).toEqual([[warning], [warning], []]);
});
