// All plans, newest first.
import { planWords } from '../../../shared/model/plan/plan-statuses.ts';
import type { ListedPlan } from '../../api/views/plan-view.ts';
import { planFields } from '../../columns/plans.ts';
import { questions } from '../client/questions.ts';
import { linkTo, useFilters } from '../client/route.ts';
import { Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Duration } from '../components/elements/quantities.tsx';
import { Table } from '../components/elements/table.tsx';
import { Linked } from '../components/elements/text.tsx';
import { ChoiceFilter } from '../components/forms/filter.tsx';
import { PlanActions } from '../components/plans/plan-actions.tsx';
import { Progress } from '../components/plans/progress.tsx';

export function PlansScreen() {
  const [{ status = '' }] = useFilters();
  return (
    <>
      <Title text="Plans">
        <ChoiceFilter
          name="status"
          label="Status"
          choices={{ ...planWords, waiting: 'waiting', pausing: 'pausing' }}
        />
      </Title>
      <Listing
        key={status}
        question={questions.plans}
        filters={{ status }}
        file={['plans', planFields]}
        nothing={status === '' ? <NoPlans /> : 'No plans match the filter.'}
      >
        {(plans) => <PlanTable plans={plans} />}
      </Listing>
    </>
  );
}

function NoPlans() {
  return (
    <>
      No plans. Mortar creates one when a volume must expand. To plan a change now, open a{' '}
      <a href={linkTo('volumes')}>volume</a>.
    </>
  );
}

function PlanTable({ plans }: { plans: readonly ListedPlan[] }) {
  return (
    <Table
      caption="Plans, newest first"
      items={plans}
      keyOf={({ id }) => id}
      fields={planFields}
      looks={{
        plan: false,
        purpose: { title: 'Plan', cell: ({ id, purpose }) => <a href={linkTo('plans', id)}>{purpose}</a> },
        steps: {
          isNumber: false,
          cell: ({ purpose, progress: { done, total }, job }) => (
            <>
              {done} of {total}
              {job?.timeLeftMs != null && (
                <small>
                  , <Duration ms={job.timeLeftMs} /> left
                </small>
              )}
              <Progress share={done / total} label={`Steps of ${purpose}`} />
            </>
          ),
        },
        growth: false,
        message: {
          title: 'Reason',
          // The actions show the obstacle.
          cell: ({ standing, reasons, obstacle }) => (
            <Linked text={(obstacle === null && standing.reason) || (reasons[0] ?? '')} />
          ),
        },
      }}
      action={(plan) => plan.status === 'proposed' && <PlanActions plan={plan} />}
    />
  );
}
