// Pauses and resumes a plan. A paused plan gives no orders, but the result of an order in flight is still recorded. Its change may be half
// done, so it prevents the same changes of its volumes as before (concurrent-plans.ts).

import type { FindingName } from '../../../shared/model/findings/finding.ts';
import type { Maintenance } from '../../../shared/model/maintenance.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { State } from '../cluster/state.ts';
import { describeFreeze, describeMaintenance } from '../gates/pool-gates.ts';
import { changePlan, type PlanChange } from '../plans/change-plan.ts';

export function pausePlan(state: State, id: PlanId, who: string): PlanChange {
  return changePlan(state, id, (record) =>
    record.status === 'running'
      ? { ...record, status: 'paused', message: `paused by ${who}` }
      : `is ${record.status}, and only a running plan can be paused`,
  );
}

export function resumePlan(state: State, id: PlanId): PlanChange {
  return changePlan(state, id, (record) => {
    if (record.status !== 'paused') return `is ${record.status}, and only a paused plan can be resumed`;
    return { ...record, status: 'running', message: null };
  });
}

/** Why the plan gives no orders now; null if it may. Work in progress continues. */
export function whyPaused({ intent }: State, record: PlanRecord): string | null {
  if (record.status === 'paused') return record.message ?? 'paused';
  if (intent.isFrozen) return describeFreeze(intent);
  const { maintenance } = intent;
  if (maintenance === undefined) return null;
  const { goal, steps } = record.plan;
  // Formatting a disk on another server is the only change that does not need the rest of the pool.
  const isApart = goal.kind === 'prepare-disk' && goal.server !== maintenance.server;
  const isWanted =
    goal.kind === 'repair' && record.approvedBy !== 'policy' && bringsBack(maintenance, goal, steps);
  return isApart || isWanted ? null : describeMaintenance(maintenance);
}

const startingSteps: ReadonlySet<Step['kind']> = new Set(['mount-disk', 'start-glusterd', 'force-start']);

/** Whether a repair only starts what the server of a maintenance lacks, or replaces its dead disk. Its outage may have gone unseen. */
export function bringsBack(
  { server }: Maintenance,
  { code, subject }: FindingName,
  steps: readonly Step[],
): boolean {
  if (code === 'disk-failed') return subject.startsWith(`${server}:`);
  return steps.every((step) => step.server === server && startingSteps.has(step.kind));
}
