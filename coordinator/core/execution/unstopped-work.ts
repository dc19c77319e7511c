// What a paused plan still does, and which offline servers hold a plan up. A pause changes the status at once, but people must
// not be told "paused" before the work has stopped.
import { isUnderWay, type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import { describeStep } from '../../../shared/model/plan/step.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { State } from '../cluster/state.ts';
import { listNames } from '../cluster/wording.ts';
import { mayRunUntil } from './latest-possible-end.ts';
import { stepAsOrdered } from './step-as-ordered.ts';
import { ownServer } from './step-rule.ts';
import { ruleOf } from './step-rules.ts';

/** The work of the paused `record` that goes on, as a clause; null if all has stopped. An offline server may still be moving files. */
export function unstoppedWork(state: State, cluster: Cluster, record: PlanRecord): string | null {
  const movers = cluster.servers.filter(({ gluster }) =>
    gluster?.moves?.some(({ id, status }) => status === 'running' && id.startsWith(`${record.plan.id}.`)),
  );
  const online = movers.filter(({ isFresh }) => isFresh);
  if (online.length > 0) return `files are still moving on ${listNames(online)}`;
  if (movers.length > 0) return `no recent data from ${listNames(movers)}, where files may still be moving`;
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

/** The offline servers without which the ordered step of `record` shows no progress, as a clause; null if there are none. */
export function whyUnseen(state: State, cluster: Cluster, record: PlanRecord): string | null {
  if (!isUnderWay(record.status)) return null;
  // A plan that is stopping leaves its own step ordered.
  const at = record.steps.findLastIndex(({ status }) => status === 'ordered');
  const [planned, progress] = [stepsOf(record)[at], record.steps[at]];
  if (planned === undefined || progress === undefined) return null;
  const step = stepAsOrdered(planned, progress, record, state, cluster);
  const rule = ruleOf(step);
  const needed =
    rule.observe(step, cluster, progress).kind === 'unknown' ? rule.witnesses(step, cluster) : [];
  const offline = [...new Set([...ownServer(step, cluster), ...needed])].filter(({ isFresh }) => !isFresh);
  return offline.length === 0 ? null : `${listNames(offline)} ${offline.length === 1 ? 'is' : 'are'} offline`;
}
