// Waits until a plan has ended, and sets the exit code: 0 if it is done, 2 if not.
import type { PlanView } from '../api/views/plan-view.ts';
import { ordinal } from '../columns/wording.ts';
import { planLine, planPath, progressOf } from './commands/plans.ts';
import { follow } from './follow.ts';
import type { Progress } from './progress-lines.ts';
import type { Run } from './run.ts';
import { printable } from './table.ts';

/** Shows the progress of the plan `id`, and the plan when it has ended. A proposed plan waits for its approval. */
export async function followPlan(
  run: Run,
  id: string,
  { renderResult }: { readonly renderResult?: ((plan: PlanView) => string) | undefined } = {},
): Promise<void> {
  let plan: PlanView | undefined;
  await follow(run, async () => {
    plan = await run.client.get(planPath(id), { limit: 1 });
    return ['done', 'failed', 'cancelled'].includes(plan.status) ? null : describeProgress(plan);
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

/** Returns the current phase of a plan, and how far it is. Neighbouring steps of the same kind are one phase. */
export function describeProgress(plan: PlanView): Progress {
  const { id, status, steps, job, stoppingSince, risks = [], caveats = [] } = plan;
  if (status === 'proposed') {
    // One line has no room for risks.
    const next =
      risks.length + caveats.length === 0
        ? ': mortar plan approve'
        : `; to see ${risks.length === 0 ? 'it' : 'its risks'}: mortar plan show`;
    return { phase: `waiting for approval${next} ${id}` };
  }
  const at = steps.findIndex(({ progress }) => progress.status !== 'done');
  const current = steps[at];
  // A repair then waits for the end of its finding.
  if (current === undefined && status === 'running') return { phase: plan.message ?? status };
  if (current === undefined || stoppingSince !== null) return { phase: `${id} is ${status}` };
  const place = `step ${ordinal(current.index)} of ${steps.length}`;
  const detail = `${place}: ${job === null ? current.description : progressOf(job)}`;
  if (status !== 'running')
    return { phase: `${status}, ${place}: ${plan.message ?? current.description}`, detail };
  const differs = ({ step }: typeof current) => step.kind !== current.step.kind;
  const start = steps.slice(0, at).findLastIndex(differs) + 1;
  const end = steps.findIndex((each, index) => index > at && differs(each));
  const [first = current, ...more] = steps.slice(start, end === -1 ? undefined : end);
  const phase =
    more.length === 0
      ? `${place}: ${first.description}`
      : `steps ${ordinal(first.index)} to ${ordinal(first.index + more.length)} of ${steps.length}: ${first.description}, and ${more.length} more like it`;
  return { phase, detail: detail === phase ? undefined : detail, reason: plan.message ?? undefined };
}
