// Clients that are connected to only some bricks, and connections that merely look like that.
import { expect, test } from 'vitest';
import { cutOffLimitMs, missedBricks } from '../../../../coordinator/core/clients/cut-off-clients.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { mostConnected } from '../../../../shared/model/report/network.ts';
import {
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { emptyLiveState } from '../../../support/clusters/empty-live-state.ts';
import { healthy } from '../../../support/plans/replacement-cases.ts';
import { beatOf } from '../../../support/reports/beat-of.ts';
import { connectedTo, ports } from '../../../support/reports/section-changes.ts';
import { all, bricks, type Change } from '../health/cause-states.ts';
import { seen } from '../health/finding-cases.ts';

const [one, other] = ['192.0.2.1', '192.0.2.2'];
const cutOff = connectedTo([one], [one], []);
const many = Array.from({ length: mostConnected }, (_, at) => `198.51.100.${at}`);
const container = '172.17.0.2';
const withBridges = ['gluster1', 'gluster2'].map((name) =>
  onServer(name, () => ({ addresses: seen(['172.17.0.1']) })),
);
const ofServer = onServer('gluster4', () => ({ addresses: seen([one]) }));

function missedIn(change: Change, spec: ClusterSpec = healthy): string[] {
  const cluster = viewCluster(buildState(spec, { change }), morning);
  return [...missedBricks(cluster, cluster.volumes[0]!)].map(
    ([client, missed]) => `${client} ${missed.map(({ host }) => host)}`,
  );
}

test.each<[string, Change, string[]]>([
  ['a client misses a brick', connectedTo([one, other], [one, other], [other]), [`${one} gluster3`]],
  ['all are connected', connectedTo([one], [one], [one]), []],
  ['a client has two addresses', connectedTo([one], [one], [other]), []],
  ['an address is seen on only one server', connectedTo([one], [], []), []],
  ['the same beside a client with two addresses', connectedTo([one, container], [one], [other]), []],
  [
    'containers on two servers have the same address',
    all(connectedTo([container], [container], []), ...withBridges),
    [],
  ],
  ['the address belongs to a server', all(cutOff, ofServer), []],
  ['the brick is down', all(cutOff, bricks('gluster3', { isUp: false })), []],
  ['an agent reports no connections', connectedTo([one], [one]), []],
  ['a list was cut short', all(connectedTo(many, many, [one, ...many.slice(0, -1)]), ofServer), []],
])('%s', (_, change, missed) => {
  expect(missedIn(change)).toEqual(missed);
});

test('with brick multiplexing, the clients of another volume are not missed', () => {
  const vol2 = { kind: 'distribute' as const, bricks: ['gluster1:b2/vol2', 'gluster2:b2/vol2'] };
  const port = 50_000;
  const shared = ['gluster1', 'gluster2'].flatMap((name) => [
    bricks(name, { port }),
    onServer(
      name,
      ports(() => ({ port })),
    ),
  ]);
  expect(missedIn(all(cutOff, ...shared), { ...healthy, volumes: { ...healthy.volumes, vol2 } })).toEqual([]);
});

test('the servers that the client depends on must stay online', () => {
  const state = buildState(healthy, { change: cutOff });
  const cluster = viewCluster(state, morning);
  const lost = [
    `clients would lose access to subvolume 1 of vol1: ${one} cannot reach gluster3:/bricks/b1/vol1-1`,
  ];
  expect(cluster.servers.map((server) => foreseeOutage(state, cluster, server).obstacles)).toEqual([
    lost,
    lost,
    [],
    [],
  ]);
});

test.each<[string, Change, boolean]>([
  ['lasts', cutOff, true],
  ['is interrupted', connectedTo([], [], []), false],
  ['passes to another client and back', connectedTo([other], [other], []), false],
])('the finding if the state %s', (_, between, isFound) => {
  const live = emptyLiveState();
  const found = [cutOff, between, cutOff].map((change, at) => {
    const now = morning + (at * cutOffLimitMs) / 2;
    for (const server of buildState(healthy, { now, change }).servers.values()) {
      const report = { ...server.report, sequence: 2 * at + 1 };
      live.takeReport(report, now);
      live.takeBeat(beatOf(report), now);
    }
    const result = reconcile(live.view(), now);
    live.adopt(result);
    return result.findings.some(({ code }) => code === 'client-cut-off');
  });
  expect(found).toEqual([false, false, isFound]);
});
