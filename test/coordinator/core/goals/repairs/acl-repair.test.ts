// The agents work on after the steps of this repair, and only their reports end it.
import { expect, test } from 'vitest';
import { hourMs } from '../../../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../../../shared/model/plan/plan.ts';
import type { Report } from '../../../../../shared/model/report/report.ts';
import type { StateSpec } from '../../../../support/clusters/cluster-builder.ts';
import { approveRepair, previewRepair } from '../../../../support/plans/repairs.ts';
import { activate, createPool, stateOf } from '../../../../support/plans/simulated-pool.ts';
import { all, bricks } from '../../health/cause-states.ts';
import { clusterWith } from '../../health/finding-cases.ts';

const found = { count: 2, examples: ['hr', 'hr/pay'] };
const wrong = { change: bricks('gluster2', { inheritedAcls: found }) };
const repairing = { change: bricks('gluster2', { inheritedAcls: { ...found, isRepairing: true } }) };

/** The bricks of `wrong` alone were read before the step. */
function readNow(report: Report): Report {
  const section = { ...report.sections.bricks, seenAt: report.sentAt };
  return { ...report, sections: { ...report.sections, bricks: section } };
}

function startRepair(): (ms: number, spec?: StateSpec) => PlanRecord {
  const pool = createPool(clusterWith());
  const state = stateOf(pool, wrong);
  const record = approveRepair(state, previewRepair(state, 'acls-differ', 'vol1', {}, pool.now), pool.now);
  expect(record.plan.steps).toMatchObject([{ kind: 'restore-acls', server: 'gluster2' }]);
  pool.memory = { ...pool.memory, plans: new Map(pool.memory.plans).set(record.plan.id, record) };
  function pass(ms: number, spec: StateSpec = {}): PlanRecord {
    pool.now += ms;
    activate(pool, spec);
    return pool.memory.plans.get(record.plan.id)!;
  }
  pass(1000, wrong);
  expect(pass(1000, wrong)).toMatchObject({ status: 'running', steps: [{ status: 'done' }] });
  return pass;
}

test('waits as long as an agent works', () => {
  const pass = startRepair();
  expect(pass(5 * hourMs, repairing).status).toBe('running');
  expect(pass(1000).status).toBe('done');
});

test('fails when an agent has stopped and directories are left', () => {
  const pass = startRepair();
  expect(pass(1000, wrong).status).toBe('running');
  expect(pass(1000, { change: all(wrong.change, readNow) })).toMatchObject({
    status: 'failed',
    message: expect.stringContaining('hr still has'),
  });
});

test('cannot be approved while a brick is down', () => {
  const pool = createPool(clusterWith());
  const state = stateOf(pool, { change: all(wrong.change, bricks('gluster3', { isUp: false })) });
  const preview = previewRepair(state, 'acls-differ', 'vol1', {}, pool.now);
  expect(() => approveRepair(state, preview, pool.now)).toThrow('gluster3');
});
