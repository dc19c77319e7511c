// What a plan will wait for after its approval. It asks the code that advances plans, so the answer cannot differ from what then happens.
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { withRecords } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { whyPortsClosed } from '../reach/port-gate.ts';
import { advancePlan } from './advance-plan.ts';
import { windowWaitOf } from './advance-step.ts';
import { isChangingPool, plansInTurn, whyAfterOthers } from './concurrent-plans.ts';

/** One sentence for each obstacle of `record` if it ran now. Of later steps, only what the earlier ones cannot change is known. */
export function foreseeWaits(before: State, cluster: Cluster, record: PlanRecord): string[] {
  const { plan } = record;
  const running: PlanRecord = { ...record, status: 'running', startedAt: record.startedAt ?? cluster.now };
  const state = { ...before, plans: withRecords(before.plans, [running]) };
  const turns = plansInTurn(state, cluster);
  const ahead = turns.slice(0, turns.indexOf(running)).find((other) => isChangingPool(state, cluster, other));
  const { record: next, orders } = advancePlan(state, cluster, running, cluster.now);
  const current = next.steps.findIndex(({ status }) => status !== 'done');
  const waits = stepsOf(next).map((step, index) => {
    const progress = next.steps[index];
    if (progress?.status !== 'waiting') return null;
    const closed = whyPortsClosed(step, cluster);
    return (
      (index === current && orders.length === 0 ? progress.message : null) ??
      whyAfterOthers(state, running, index) ??
      (closed && `waiting: ${closed}`) ??
      windowWaitOf(state, step, plan, cluster.now)?.message ??
      null
    );
  });
  return [
    ...(ahead === undefined ? [] : [`it will be waiting for ${ahead.plan.id}, which is changing the pool`]),
    ...waits.flatMap((wait, index) =>
      wait === null || waits.indexOf(wait) < index ? [] : `step ${index + 1} will be ${wait}`,
    ),
  ];
}
