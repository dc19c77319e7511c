// Proposes or starts the repairs that need no request. Mortar does not insist: after an operator has cancelled such a plan, or after it has
// failed, the finding is left to operators for a while.

import { repairsFinding } from '../../../shared/model/plan/goal.ts';
import { isUnderWay, type PlanRecord } from '../../../shared/model/plan/plan.ts';
import { unaskedTable } from '../chores/unasked-table.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { type LastTurns, takeTurns } from '../cluster/take-turns.ts';
import type { RepairContext } from '../goals/repairs/repair.ts';
import { previewRepair } from '../goals/repairs/repair-goal.ts';
import { repairOf } from '../goals/repairs/repair-table.ts';
import { proposePlan } from '../plans/propose-plan.ts';
import { startPlan } from './approve-plan.ts';

interface DecidedRepairs {
  /** At most one in each activation, because the next one must know which slots it takes. */
  readonly record: PlanRecord | null;
  readonly turns: LastTurns<null>;
}

/** A draft can place several bricks. */
const mostDrafts = 3;

export function decideRepairs(state: State, cluster: Cluster): DecidedRepairs {
  const tasks = (state.findings ?? []).flatMap((finding) => {
    const context = { state, cluster, finding, choices: {} };
    const wish = repairOf(finding)?.unattended?.(context) ?? null;
    return wish === null ? [] : { key: `${finding.code} ${finding.subject}`, inputs: [wish], wish, context };
  });
  const turns = takeTurns(tasks, state.repairTurns, cluster.now, mostDrafts);
  let record: PlanRecord | null = null;
  for (const task of tasks.filter(turns.has)) {
    record ??= decideRepair(task.context, task.wish);
    turns.finish(task, null, null);
  }
  return { record, turns: turns.end().turns };
}

function decideRepair(context: RepairContext, wish: 'propose' | 'start'): PlanRecord | null {
  const { state, cluster, finding } = context;
  const earlier = state.plans.values().filter(({ plan }) => repairsFinding(plan.goal, finding));
  const restMs = repairOf(finding)?.restMs ?? unaskedTable['replace-disk'].rests.failed;
  if (earlier.some((record) => settles(record, cluster.now, restMs))) return null;
  const { plan, decision } = previewRepair({ ...context, isUnasked: wish === 'start' });
  if (plan === null || decision.kind !== 'proposed') return null;
  if (wish === 'start') return startPlan(proposePlan(plan), 'policy', cluster.now);
  return state.plans.has(plan.id) ? null : proposePlan(plan);
}

/** Whether the plan leaves nothing for Mortar to decide. */
function settles(
  { status, askedBy, cancelledBy, endedAt }: PlanRecord,
  now: number,
  restMs: number,
): boolean {
  if (status === 'proposed') return askedBy != null;
  if (status === 'done' || (status === 'cancelled' && cancelledBy == null)) return false;
  return isUnderWay(status) || Math.abs(now - (endedAt ?? 0)) < restMs;
}
