// A server gets no brick that could not start there for lack of a port.
import { expect, test } from 'vitest';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { NewBrick } from '../../../../shared/model/plan/brick-name.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { decide } from '../../../support/plans/decided-growth.ts';
import { freePorts } from '../../../support/reports/section-changes.ts';

const spec: ClusterSpec = {
  servers: alikeServers(4, { b1: { freePercent: 12 }, b2: {} }),
  volumes: { vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) } },
};

test('an expansion uses the other servers', () => {
  const { decision } = decide(spec, {}, { change: onServer('gluster2', freePorts(0)) });
  expect(decision.kind).toBe('proposed');
  const own = decision.candidates.find(({ server, slot }) => server === 'gluster2' && slot === '/bricks/b2');
  expect(own).toMatchObject({ verdict: 'refused', reason: expect.stringContaining('has no free port') });
});

test('without other servers, the decision names the ports', () => {
  const servers = alikeServers(3, { b1: { freePercent: 12 }, b2: {} });
  const { decision } = decide({ ...spec, servers }, {}, { change: onServer('gluster2', freePorts(0)) });
  expect(decision.sentence).toContain('only gluster1 and gluster3 have one; gluster2 has no free port');
});

test('the ports are not named if there is no slot either', () => {
  const servers = alikeServers(3, { b1: { freePercent: 12 } });
  const { decision } = decide({ ...spec, servers }, {}, { change: onServer('gluster2', freePorts(0)) });
  expect(decision.sentence).toMatch(/no server has one$/);
});

test.each([0, 1, 2])('a server with %i free ports gets as many bricks of two new subvolumes', (free) => {
  const servers = alikeServers(4, { b1: { freePercent: 6 }, b2: { freePercent: 6 }, b3: {}, b4: {} });
  const bricks = [1, 2].flatMap((set) => [1, 2, 3].map((n) => `gluster${n}:b${set}/vol1-${set}`));
  const volumes = { vol1: { ...spec.volumes.vol1!, bricks } };
  const { decision } = decide({ servers, volumes }, {}, { change: onServer('gluster2', freePorts(free)) });
  const chosen = decision.candidates.filter(({ verdict }) => verdict === 'chosen');
  expect([chosen.length, chosen.filter(({ server }) => server === 'gluster2').length]).toEqual([6, free]);
});

test.each([
  [0, 0, []],
  [0, 1, ['gluster2 has no free port for new bricks']],
  [1, 2, ['gluster2 has only 1 free port for new bricks']],
  [2, 2, []],
])('with %i free ports, the obstacles to %i bricks are %j', (free, length, obstacles) => {
  const cluster = viewCluster(buildState(spec, { change: onServer('gluster2', freePorts(free)) }), morning);
  const adding = Array.from(
    { length },
    (_, n) => ({ host: 'gluster2', path: `/bricks/b2/${n}` }) as NewBrick,
  );
  const closed = closedGates({ cluster, volume: cluster.volumes[0]!, adding });
  expect(closed.map((sentence) => sentence.split(':')[0])).toEqual(obstacles);
});
