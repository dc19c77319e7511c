// What a paused plan still does. Its status changes at once, but people must not be told "paused" before its work has stopped.
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listNames } from '../cluster/wording.ts';
import { mayRunUntil } from './latest-possible-end.ts';
import { stepAsOrdered } from './step-as-ordered.ts';
import { ruleOf } from './step-rules.ts';

/** The work of the paused `record` that goes on, as a clause; null if all has stopped. An offline server may still be moving files. */
export function unstoppedWork(state: State, cluster: Cluster, record: PlanRecord): string | null {
  const movers = cluster.servers.filter(({ gluster }) =>
    gluster?.moves?.some(({ id, status }) => status === 'running' && id.startsWith(`${record.plan.id}.`)),
  );
  if (movers.length > 0) return `files are still moving on ${listNames(movers)}`;
  const busy = stepsOf(record).find((planned, index) => {
    const progress = record.steps[index];
    if (progress?.status !== 'ordered') return false;
    if (mayRunUntil(state, [progress], cluster.now) !== null) return true;
    const step = stepAsOrdered(planned, progress, record, state, cluster);
    // A stopped move counts as running, because a repeated order continues it.
    return !('move' in step) && ruleOf(step).observe(step, cluster, progress).kind === 'running';
  });
  return busy === undefined ? null : `this step cannot be paused, and runs to its end: ${describeStep(busy)}`;
}
