// An approved heal is for the crashes that its plan names. It must not block the repair of a later one.
import { expect, test } from 'vitest';
import { reconcile } from '../../../../../coordinator/core/reconcile.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import {
  alikeServers,
  autoPolicy,
  buildState,
  morning,
} from '../../../../support/clusters/cluster-builder.ts';
import { crashOn, fencedOn } from '../../../../support/clusters/crashes.ts';
import { approveRepair, previewRepair, withFindings } from '../../../../support/plans/repairs.ts';

const bricks = [1, 2, 3].map((number) => `gluster${number}:b1/vol1-1`);

function stateWith(changes: ((report: Report) => Report)[], plans: PlanRecord[] = []) {
  const state = buildState(
    { servers: alikeServers(3, { b1: {} }), volumes: { vol1: { kind: 'replicate', members: 3, bricks } } },
    {
      change: (report) => changes.reduce((changed, each) => each(changed), report),
      policies: { vol1: { ...autoPolicy, mode: 'off' } },
    },
  );
  return withFindings({ ...state, plans: new Map(plans.map((each) => [each.plan.id, each])) });
}

function approved(): PlanRecord {
  const state = stateWith([fencedOn('gluster1')]);
  const record = approveRepair(state, previewRepair(state, 'brick-crashed', 'vol1'));
  const steps = record.steps.map((step) => ({
    ...step,
    status: 'done' as const,
    attempts: 1,
    endedAt: morning,
  }));
  return { ...record, steps };
}

test.each([
  ['the same brick', [fencedOn('gluster1', { id: 'again' })]],
  ['another brick of its set', [fencedOn('gluster1', { isApproved: true }), crashOn('gluster2')]],
])('it fails when %s crashes, and a new repair is possible', (_, crashes) => {
  const record = approved();
  const ended = reconcile(stateWith(crashes, [record]), morning).plans.filter(
    ({ plan }) => plan.id === record.plan.id,
  );
  expect(ended).toMatchObject([
    { status: 'failed', message: expect.stringContaining('crashed after the approval') },
  ]);
  expect(previewRepair(stateWith(crashes, ended), 'brick-crashed', 'vol1').decision.kind).toBe('proposed');
});

test.each([{}, { isApproved: true }])('it waits for the crash that it names: %j', (crash) => {
  const record = approved();
  expect(reconcile(stateWith([fencedOn('gluster1', crash)], [record]), morning).plans).toMatchObject([
    { status: 'running' },
  ]);
});
