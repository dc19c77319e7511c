// The heal after a crash starts unasked only if it fits. Otherwise its repair names the risk.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../coordinator/core/reconcile.ts';
import type { Report } from '../../../../shared/model/report/report.ts';
import {
  alikeServers,
  buildState,
  morning,
  type VolumeSpec,
} from '../../../support/clusters/cluster-builder.ts';
import { fencedOn } from '../../../support/clusters/crashes.ts';
import { previewRepair } from '../../../support/plans/repairs.ts';

const bricks = [1, 2, 3].map((number) => `gluster${number}:b1/vol1-1`);
const replica: VolumeSpec = { kind: 'replicate', members: 3, bricks };
const disperse: VolumeSpec = { kind: 'disperse', members: 3, redundancy: 1, bricks };
const unmeasured: VolumeSpec = { ...disperse, options: { 'storage.reserve': 'much' } };

test.each<[string, VolumeSpec, number, number, string | null]>([
  ['has room for the fragments is healed', disperse, 90, 70, null],
  ['has too little room for them is proposed', disperse, 90, 20, 'free up space on gluster1:'],
  ['is full of fragments is proposed', disperse, 0, 50, 'free up space on gluster1:'],
  ['has unknown room is proposed', unmeasured, 90, 70, 'check the space on gluster1:'],
  ['is full of replicas is healed', replica, 0, 50, null],
])('a crash on a disk that %s', (_, vol1, freePercent, partnersFreePercent, advice) => {
  const servers = {
    ...alikeServers(3, { b1: { sizeGiB: 100, freePercent: partnersFreePercent } }),
    gluster1: { b1: { sizeGiB: 50, freePercent } },
  };
  const state = buildState(
    { servers, volumes: { vol1 } },
    { change: (report) => fencedOn('gluster1')({ ...report, ticket: 'a'.repeat(16) } as Report) },
  );
  const { chores, findings } = reconcile(state, morning);
  const marks = [...(chores?.values() ?? [])].filter(({ order }) => order.step.kind === 'mend-brick');
  const risks = previewRepair(state, 'brick-crashed', 'vol1').plan?.risks;
  if (advice === null) return expect({ marks: marks.length, risks }).toEqual({ marks: 1, risks: undefined });
  expect(marks).toEqual([]);
  expect(findings.find(({ code }) => code === 'brick-crashed')?.sentence).toContain(advice);
  expect(risks).toEqual([{ code: 'heal-fills-disk', sentence: expect.stringContaining(advice) }]);
});
