// What has changed between two looks at a cluster, by topic.
import { expect, test } from 'vitest';
import type { State } from '../../../coordinator/core/cluster/state.ts';
import { viewCluster } from '../../../coordinator/core/view/view-cluster.ts';
import type { Current } from '../../../coordinator/loop/current.ts';
import { changedTopics, topicParts } from '../../../coordinator/loop/topic-parts.ts';
import type { ServerName, VolumeName } from '../../../shared/model/names.ts';
import { alikeServers, buildState, morning, policyWith } from '../../support/clusters/cluster-builder.ts';
import { approved, uneven } from '../../support/plans/rebalance-in-flight.ts';
import { run } from '../../support/plans/removal-in-flight.ts';
import { finishRebalances, stateOf } from '../../support/plans/simulated-pool.ts';
import { changeMoves } from '../../support/reports/moves.ts';

const state = buildState({ servers: alikeServers(3, { b1: {} }), volumes: {} });
const gluster1 = state.servers.get('gluster1' as ServerName)!;

function look(at: State = state, now = morning, concluded: Partial<Current> = {}) {
  const current = { state: at, cluster: viewCluster(at, now), findings: [], decisions: [], now };
  return topicParts({ ...current, ...concluded }, 1);
}

const withServer = (change: Partial<typeof gluster1>): State => ({
  ...state,
  servers: new Map([...state.servers, [gluster1.name, { ...gluster1, ...change }]]),
});

test.each([
  ['nothing', look(), []],
  ['a beat', look(withServer({ beatAt: morning })), ['servers', 'volumes']],
  [
    'a report',
    look(withServer({ report: { ...gluster1.report } })),
    ['health', 'servers', 'volumes', 'configuration'],
  ],
  ['silence', look(state, morning + 11_000), ['health', 'servers', 'volumes', 'mesh', 'configuration']],
  ['a policy', look({ ...state, policies: new Map([['vol1' as VolumeName, policyWith({})]]) }), ['volumes']],
  [
    'a finding',
    look(state, morning, { findings: [{ code: 'server-dead' }] as unknown as Current['findings'] }),
    ['health', 'findings'],
  ],
  ['a line in the journal', topicParts(currentNow(), 2), ['journal']],
])('%s', (_, after, topics) => {
  expect(changedTopics(look(), after)).toEqual(topics);
});

test('a plan is another one as soon as its long work has come further, though its record stays as it is', () => {
  const pool = approved(uneven);
  run(pool, 5);
  finishRebalances(pool);
  run(pool, 3);
  const after = (files: number) => {
    changeMoves(pool.cluster, { files });
    return look(stateOf(pool), pool.now);
  };
  expect(changedTopics(after(3), after(3))).not.toContain('plans');
  expect(changedTopics(after(3), after(4))).toContain('plans');
});

function currentNow(): Current {
  return { state, cluster: viewCluster(state, morning), findings: [], decisions: [], now: morning };
}
