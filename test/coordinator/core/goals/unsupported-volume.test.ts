// A volume with a thin arbiter: whatever is asked for, the answer is one sentence and no plan.
import { expect, test } from 'vitest';
import { previewRequest } from '../../../../coordinator/core/goals/goal-rules.ts';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { ServerName, VolumeName } from '../../../../shared/model/names.ts';
import type { BrickName } from '../../../../shared/model/plan/brick-name.ts';
import type { PlanRequest } from '../../../../shared/model/plan/goal.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  type ClusterSpec,
  morning,
} from '../../../support/clusters/cluster-builder.ts';

const cluster: ClusterSpec = {
  servers: alikeServers(4, { b1: { freePercent: 3 }, b2: { sizeGiB: 1000 } }),
  volumes: {
    ta1: {
      ...{ kind: 'replicate', members: 2, bricks: ['gluster1:b1/x', 'gluster2:b1/x'] },
      unsupported: [{ what: 'a thin arbiter', host: 'gluster3' }],
    },
  },
};
const sentence = 'ta1 has a thin arbiter, which Mortar does not support: it makes no change to this volume';
const volume = 'ta1' as VolumeName;
const brick = { host: 'gluster1', path: '/bricks/b1/x' } as BrickName;

test.each<PlanRequest>([
  { kind: 'grow', volume },
  { kind: 'shrink', volume, subvolume: null },
  { kind: 'replace-brick', volume, brick, onto: null },
])('to $kind it is refused without a plan', (request) => {
  expect(previewRequest(buildState(cluster), request, morning)).toMatchObject({
    decision: { kind: 'blocked', sentence, reasons: [sentence], plan: null },
    plan: null,
  });
});

test('a server with one of its bricks, or with its thin arbiter, is not retired', () => {
  const retire = (server: string) =>
    previewRequest(buildState(cluster), { kind: 'retire', server: server as ServerName }, morning);
  expect(retire('gluster1')).toMatchObject({
    decision: { kind: 'blocked', reasons: [sentence] },
    plan: null,
  });
  expect(retire('gluster3')).toMatchObject({
    decision: { kind: 'blocked', reasons: ['ta1 has a thin arbiter on gluster3, and Mortar cannot move it'] },
  });
  expect(retire('gluster4')).toMatchObject({ decision: { kind: 'proposed' } });
});

test('it does not grow automatically, however full it is', () => {
  const { decisions, plans } = reconcile(buildState(cluster, { policies: { ta1: autoPolicy } }), morning);
  expect(decisions).toMatchObject([{ kind: 'off', sentence }]);
  expect(plans).toEqual([]);
});
