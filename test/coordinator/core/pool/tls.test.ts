// Nothing may make clients connect again while a server of their volume accepts no TLS connections.
import { expect, test } from 'vitest';
import { setOptionRule } from '../../../../coordinator/core/execution/rules/setting-rules.ts';
import { closedGates } from '../../../../coordinator/core/gates/volume-gates.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { glusterFindings } from '../../../../coordinator/core/health/findings/gluster-findings.ts';
import { foreseeOutage } from '../../../../coordinator/core/maintenance/foresee-outage.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { NewBrick } from '../../../../shared/model/plan/brick-name.ts';
import type { TlsProblem } from '../../../../shared/model/report/gluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  onServer,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';
import { decide } from '../../../support/plans/decided-growth.ts';
import { gluster, tlsProblem } from '../../../support/reports/section-changes.ts';

const spec: ClusterSpec = {
  servers: alikeServers(4, { b1: { freePercent: 12 }, b2: {} }),
  volumes: { vol1: { kind: 'replicate', members: 3, bricks: [1, 2, 3].map((n) => `gluster${n}:b1/vol1-1`) } },
};
const fails = (server: string) => `new TLS connections to ${server} fail: a.pem is missing`;

function withProblem(server: string, problem: Partial<TlsProblem> = {}) {
  const change = onServer(
    server,
    gluster(() => ({ tlsProblems: [tlsProblem(problem)] })),
  );
  const state = buildState(spec, { change });
  return { state, cluster: viewCluster(state, morning), decision: decide(spec, {}, { change }).decision };
}

test.each<[Partial<TlsProblem>, string, string[]]>([
  [{}, 'blocked', [fails('gluster2')]],
  [{ volumes: [], isOfGlusterd: true }, 'blocked', [fails('gluster2')]],
  [{ volumes: [] }, 'proposed', []],
  [{ isUsable: true }, 'proposed', []],
])('with %j on a server of the volume, its expansion is %s', (problem, kind, obstacles) => {
  const { state, cluster, decision } = withProblem('gluster2', problem);
  expect(decision.kind).toBe(kind);
  for (const server of cluster.servers.slice(0, 3))
    expect(foreseeOutage(state, cluster, server).obstacles).toEqual(obstacles);
});

test('a server without bricks gets none, and no finding', () => {
  const { state, cluster, decision } = withProblem('gluster4');
  expect(glusterFindings(state, cluster)).toEqual([]);
  expect(decision.kind).toBe('proposed');
  const own = decision.candidates.filter(({ server }) => server === 'gluster4');
  expect(own.map(({ reason }) => reason)).toEqual([fails('gluster4'), fails('gluster4')]);
  const adding = [{ host: 'gluster4', path: '/bricks/b2/vol1-2' }] as NewBrick[];
  expect(closedGates({ cluster, volume: cluster.volumes[0]!, adding })).toEqual([fails('gluster4')]);
});

test.each([
  ['performance.write-behind', fails('gluster2')],
  ['ssl.cipher-list', fails('gluster2')],
  ['ssl.own-cert', null],
  ['server.ssl', null],
])('the obstacle to setting %s is %j', (option, obstacle) => {
  const { cluster } = withProblem('gluster2');
  const { name: volume, id: volumeId } = cluster.volumes[0]!.volume;
  const step = {
    kind: 'set-option',
    server: cluster.servers[0]!.name,
    volume,
    volumeId,
    option,
    value: 'off',
  } as const;
  expect(setOptionRule.whyNotYet(step, cluster)).toBe(obstacle);
});

test('a declaration that repairs TLS does that before it sets other options', () => {
  const { state, cluster } = withProblem('gluster2');
  const { name } = cluster.volumes[0]!.volume;
  const options = { 'performance.write-behind': 'off', 'ssl.own-cert': '/etc/b.pem' };
  const volumes = [{ name, type: 'replica 3', subvolumes: 1, tags: [], options }];
  const { rest } = declaring({ ...declare({ gluster1: '10.0.0.1' }), volumes });
  expect(previewRequest({ ...state, ...rest }, { kind: 'set-options', volume: name }, morning)).toMatchObject(
    {
      decision: { kind: 'proposed' },
      plan: { steps: [{ option: 'ssl.own-cert' }, { option: 'performance.write-behind' }] },
    },
  );
});
