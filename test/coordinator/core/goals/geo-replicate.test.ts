// The plan that geo-replicates a volume: which steps a new, stopped or incomplete session needs, and what an expansion adds.
import { describe, expect, test } from 'vitest';
import type { State } from '../../../../coordinator/core/cluster/state.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import type { HostName, ServerName, VolumeName } from '../../../../shared/model/names.ts';
import { describeStep } from '../../../../shared/model/plan/step.ts';
import type { WorkerState } from '../../../../shared/model/report/replication.ts';
import { uuidOf } from '../../../support/clusters/build-gluster.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';
import { withWorkers } from '../../../support/reports/geo-replicated.ts';

const target = { user: 'root', host: 'backup1' as HostName, volume: 'copy' as VolumeName };
const films = 'films' as VolumeName;

/** `films` with a brick on each of two servers; gluster3 has a free slot. The workers are in `states`, or there is no session. */
function stateWith(states: WorkerState[] | null, freePercent = 50): State {
  const cluster: ClusterSpec = {
    servers: { ...alikeServers(2, { b1: { freePercent } }), gluster3: { b1: { freePercent: 90 } } },
    volumes: { films: { kind: 'distribute', bricks: ['gluster1:b1/films', 'gluster2:b1/films'] } },
  };
  const change = withWorkers((server) => {
    const state = states?.[Number(server.at(-1)) - 1];
    return state === undefined ? null : { creator: uuidOf(cluster, 'gluster2'), state };
  });
  return buildState(cluster, { change });
}

function stepsIn(state: State, from: ServerName | null = null): string[] {
  const found = previewRequest(state, { kind: 'geo-replicate', volume: films, target, from }, morning);
  if ('notFound' in found) return [found.notFound];
  return found.plan?.steps.map(describeStep) ?? [found.decision.sentence];
}

const create = (server: string) =>
  `let ${server} log in to root@backup1, and create the geo-replication session of films with root@backup1::copy`;
const start = 'start the geo-replication of films to root@backup1::copy';

describe('the steps', () => {
  test('create and start a new session, from the wanted server', () => {
    expect(stepsIn(stateWith(null))).toEqual([create('gluster1'), start]);
    expect(stepsIn(stateWith(null), 'gluster2' as ServerName)).toEqual([create('gluster2'), start]);
  });

  test('add a missing server from the one that created the session', () => {
    expect(stepsIn(stateWith(['active', 'missing']))).toEqual([create('gluster2'), start]);
  });

  test('only start a session that was stopped', () => {
    expect(stepsIn(stateWith(['stopped', 'stopped']))).toEqual([start]);
  });

  test('are none if the session works', () => {
    expect(stepsIn(stateWith(['active', 'active']))).toEqual([
      'films is already geo-replicated to root@backup1::copy',
    ]);
  });
});

describe('a target in the own pool', () => {
  const previewTo = (host: string, volume = films) => {
    const own = { ...target, host: host as HostName, volume };
    const request = { kind: 'geo-replicate', volume: films, target: own, from: null } as const;
    return previewRequest(stateWith(null), request, morning);
  };

  test.each(['gluster1', 'GLUSTER2', 'gluster3', '10.0.0.2', 'localhost', '127.0.1.1', '0:0::1'])(
    'is refused if it is the volume itself, by the name %s',
    (host) => {
      const sentence = expect.stringContaining(`root@${host}::films is films itself`);
      expect(previewTo(host)).toMatchObject({ plan: null, decision: { kind: 'blocked', sentence } });
    },
  );

  test('may be another volume, and one of another pool may have the same name', () => {
    const proposed = { decision: { kind: 'proposed' } };
    expect([previewTo('gluster1', target.volume), previewTo('backup1')]).toMatchObject([proposed, proposed]);
  });
});

test('a server of another pool cannot log in for the volume', () => {
  expect(stepsIn(stateWith(null), 'other' as ServerName)).toEqual(['other is not in the pool of films']);
});

test('an expansion to another server adds it to the session at the end, as the other cluster may be unreachable', () => {
  const grow = (states: WorkerState[] | null) => {
    const found = previewRequest(stateWith(states, 10), { kind: 'grow', volume: films }, morning);
    if ('notFound' in found) return [found.notFound];
    return found.plan?.steps.map(({ kind }) => kind) ?? found.decision.reasons;
  };
  const [before, after] = [
    ['make-brick-directory', 'add-brick'],
    ['set-option', 'fix-layout', 'prove-expansion'],
  ];
  expect(grow(null)).toEqual([...before, ...after]);
  expect(grow(['active', 'active'])).toEqual([...before, ...after, 'create-session', 'start-session']);
  expect(grow(['stopped', 'stopped'])).toEqual([...before, ...after]);
});
