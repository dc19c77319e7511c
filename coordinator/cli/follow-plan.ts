// Waits until a plan has ended, and sets the exit code: 0 if it is done, 2 if not.
import type { PlanView } from '../api/views/plan-view.ts';
import { planLine, planPath, progressOf } from './commands/plans.ts';
import { follow, type Progress } from './follow.ts';
import type { Run } from './run.ts';
import { printable } from './table.ts';
import { ordinal } from './wording.ts';

/** Shows the progress of the plan `id`, and the plan when it has ended. A proposed plan waits for its approval. */
export async function followPlan(
  run: Run,
  id: string,
  { renderResult }: { readonly renderResult?: ((plan: PlanView) => string) | undefined } = {},
): Promise<void> {
  let plan: PlanView | undefined;
  await follow(run, async () => {
    plan = await run.client.get(planPath(id), { limit: 1 });
    return { ...describeProgress(plan), isOver: ['done', 'failed', 'cancelled'].includes(plan.status) };
  });
  if (plan === undefined) return;
  // The result is in the journal, which the polls leave out.
  const result = renderResult?.(await run.client.get(planPath(id), { limit: 500 })) ?? '';
  run.show(
    plan,
    (ended) => planLine(ended) + (ended.message === null ? '' : `  ${printable(ended.message)}\n`) + result,
  );
  if (plan.status !== 'done') run.terminal.exitWith(2);
}

/** Returns the current step of a plan, and how far it is. */
export function describeProgress(plan: PlanView): Omit<Progress, 'isOver'> {
  const { id, status, steps, job, stoppingSince, risks = [] } = plan;
  if (status === 'proposed') {
    // One line has no room for risks.
    const next = risks.length === 0 ? ': mortar plan approve' : '; to see its risks: mortar plan show';
    return { step: `waiting for approval${next} ${id}`, detail: '' };
  }
  const current = steps.find(({ progress }) => progress.status !== 'done');
  // A repair then waits for the end of its finding.
  if (current === undefined && status === 'running') return { step: plan.message ?? status, detail: '' };
  if (current === undefined || stoppingSince !== null) return { step: `${id} is ${status}`, detail: '' };
  const place = `step ${ordinal(current.index)} of ${steps.length}`;
  const step = status === 'running' ? place : `${status}, ${place}`;
  if (status === 'paused' && job === null && plan.message !== null) return { step, detail: plan.message };
  return { step, detail: job === null ? current.description : progressOf(job) };
}
