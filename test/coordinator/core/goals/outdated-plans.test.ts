// A proposal that was written for another declaration or policy than today's is not approved.
import { expect, test } from 'vitest';
import { approvePlan } from '../../../../coordinator/core/decisions/approve-plan.ts';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import type { DeclaredCluster } from '../../../../shared/model/declared/declared-cluster.ts';
import type { DeclaredVolume } from '../../../../shared/model/declared/declared-volumes.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import { defaultPolicy } from '../../../../shared/model/policy/policy.ts';
import {
  alikeServers,
  buildState,
  type ClusterSpec,
  morning,
  type StateSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { declare } from '../../../support/clusters/declare.ts';
import { declaring } from '../../../support/clusters/declaring.ts';

const vol1 = 'vol1' as VolumeName;
const bare: ClusterSpec = { servers: alikeServers(3, { b1: {} }), volumes: {} };
const disperse: ClusterSpec = {
  servers: alikeServers(5, { b1: { freePercent: 40 }, b2: {} }),
  volumes: {
    vol1: {
      kind: 'disperse',
      members: 3,
      redundancy: 1,
      bricks: ['gluster1:b1/vol1-1', 'gluster2:b1/vol1-1', 'gluster3:b1/vol1-1'],
      options: { 'cluster.lookup-optimize': 'off' },
    },
  },
};
const there: ClusterSpec = {
  ...bare,
  volumes: {
    vol1: { kind: 'distribute', bricks: ['gluster1:b1/x'], options: { 'server.root-squash': 'no' } },
  },
};

function declared(change: Partial<DeclaredVolume> | null, servers = 3): StateSpec {
  const machines = Array.from({ length: servers }, (_, at) => [`gluster${at + 1}`, `10.0.0.${at + 1}`]);
  const volume = { name: vol1, type: 'distribute', subvolumes: 1, tags: [], options: {}, ...change };
  const cluster: DeclaredCluster = declare(Object.fromEntries(machines));
  return declaring({ ...cluster, volumes: change === null ? [] : [volume] });
}

const withThrottle = (throttle: 'lazy' | null): StateSpec => ({
  policies: { vol1: { mode: 'off', longWork: { ...defaultPolicy.longWork, throttle } } },
});

test.each<[string, ClusterSpec, PlanRequest, StateSpec, StateSpec, RegExp]>([
  [
    'an option is declared with another value',
    there,
    { kind: 'set-options', volume: vol1 },
    declared({ options: { 'server.root-squash': 'on' } }),
    declared({ options: { 'performance.cache-size': '64MB' } }),
    /no longer declared like this/,
  ],
  [
    'a server is no longer declared',
    { ...bare, pools: [] },
    { kind: 'form-pool' },
    declared(null),
    declared(null, 2),
    /gluster3 is no longer declared/,
  ],
  [
    'the slots of a new volume need a tag',
    bare,
    { kind: 'create-volume', volume: vol1 },
    declared({}),
    declared({ tags: ['ssd'] }),
    /no longer declared like this/,
  ],
  [
    'files are to move at another speed while a server is retired',
    disperse,
    { kind: 'retire', server: 'gluster3' as ServerName },
    withThrottle(null),
    withThrottle('lazy'),
    /now says longWork.throttle lazy/,
  ],
])('%s', (_, cluster, request, before, after, why) => {
  const found = previewRequest(buildState(cluster, before), request, morning);
  if ('notFound' in found || found.plan === null) throw new Error('nothing was planned');
  const { id, hash } = found.plan;
  const plans = new Map([[id, proposePlan(found.plan, 'ann')]]);
  const approve = (spec: StateSpec) =>
    approvePlan({ ...buildState(cluster, spec), plans }, { id, hash, who: 'ann' }, morning);
  expect(approve(before)).toMatchObject({ ok: true });
  expect(approve(after)).toMatchObject({ ok: false, sentence: expect.stringMatching(why) });
});
