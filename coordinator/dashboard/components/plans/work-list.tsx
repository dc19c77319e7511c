// Plans in progress, with the time left.
import type { ListedPlan } from '../../../api/views/plan-view.ts';
import { linkTo } from '../../client/route.ts';
import { State } from '../elements/badge.tsx';
import { PlanActions } from './plan-actions.tsx';
import { JobFacts, Progress } from './progress.tsx';

export function WorkList({ plans }: { plans: readonly ListedPlan[] }) {
  return (
    <>
      {plans.map((plan) => (
        <article class="row" key={plan.id}>
          <p class="sentence">
            <a href={linkTo('plans', plan.id)}>{plan.purpose}</a>{' '}
            <State of={plan.standing} isExplained={plan.standing.reason !== null} />
          </p>
          <WorkDone plan={plan} />
          <PlanActions plan={plan} />
        </article>
      ))}
    </>
  );
}

/** Shows `step 4 of 5 · 164 GiB of 265 GiB · 9.3 GiB/s · 18 m left`. */
function WorkDone({ plan: { purpose, progress, job } }: { plan: ListedPlan }) {
  const share = job?.share ?? null;
  return (
    <>
      <Progress
        share={share ?? progress.done / progress.total}
        label={share === null ? `Steps of ${purpose}` : `Progress of ${purpose}`}
      />
      <p class="facts fine">
        <span>
          steps done: {progress.done} of {progress.total}
        </span>
        {job !== null && <JobFacts job={job} />}
      </p>
    </>
  );
}
