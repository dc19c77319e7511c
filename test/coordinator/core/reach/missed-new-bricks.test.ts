// Which clients count as not connected to new bricks, and when that is a finding.
import { expect, test } from 'vitest';
import { cutOffLimitMs, followCutOff } from '../../../../coordinator/core/clients/cut-off-clients.ts';
import { portFindings } from '../../../../coordinator/core/health/findings/port-findings.ts';
import { whyNewBricksMissed } from '../../../../coordinator/core/reach/missed-new-bricks.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import { alikeServers, buildState, morning, onServer } from '../../../support/clusters/cluster-builder.ts';
import { fixLayout, poolAt, recordOf } from '../../../support/plans/plan-in-flight.ts';
import { stateOf } from '../../../support/plans/simulated-pool.ts';
import { withClient } from '../../../support/reports/client-machine.ts';
import { connectedTo, ports } from '../../../support/reports/section-changes.ts';
import { seenAt } from '../../../support/reports/seen-at.ts';
import { all } from '../health/cause-states.ts';

const address = '192.0.2.1';
const inNetwork = onServer('gluster2', () => ({ addresses: seenAt(morning)(['10.0.0.2']) }));

test.each([
  [[address], [], 'web has not connected to the new brick gluster2:/bricks/b1/vol1-2 of vol1'],
  [['10.0.0.9'], [], '10.0.0.9 has not connected to the new brick gluster2:/bricks/b1/vol1-2 of vol1'],
  [[address], [address], null],
  [[address], ['198.51.100.1'], null],
  [['172.17.0.2'], [], null],
])('a volume that had one server, with %j on the old brick and %j on the new one', (old, added, sentence) => {
  const bricks = ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-2'];
  const state = buildState(
    { servers: alikeServers(2, { b1: {} }), volumes: { vol1: { kind: 'distribute', members: 1, bricks } } },
    { change: all(connectedTo(old, added), inNetwork) },
  );
  const sections = { addresses: seenAt(morning)([address]) };
  const cluster = viewCluster(withClient(state, 'web', { sections }), morning);
  expect(whyNewBricksMissed(cluster, cluster.volumes[0]!, 1)).toBe(sentence);
});

test('after a cancelled expansion, a client that is just mounting is no finding', () => {
  const { pool } = poolAt(fixLayout);
  const record = { ...recordOf(pool), status: 'cancelled', endedAt: pool.now } as const;
  let brick = 0;
  const missing = onServer(
    'gluster2',
    ports(() => ({ connected: brick++ === 0 ? [address] : [] })),
  );
  const rest = { plans: new Map([[record.plan.id, record]]) };
  const state = stateOf(pool, { change: all(connectedTo([address]), missing), rest });
  const cluster = viewCluster(state, pool.now);
  const codesAfter = (ms: number) => {
    const cutOffSince = followCutOff({}, { ...cluster, now: pool.now - ms });
    return portFindings({ ...state, cutOffSince }, cluster).map(({ code }) => code);
  };
  expect([codesAfter(20_000), codesAfter(cutOffLimitMs)]).toEqual([[], ['new-bricks-unreached']]);
});
