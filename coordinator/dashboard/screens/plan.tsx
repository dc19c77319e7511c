// One plan: its changes with their reasons, the progress of each step, and its events.

import { isDeletion } from '../../../shared/model/access-roles.ts';
import type { PlanView } from '../../api/views/plan-view.ts';
import { questions } from '../client/questions.ts';
import { linkTo } from '../client/route.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Answered } from '../components/elements/answered.tsx';
import { State } from '../components/elements/badge.tsx';
import { Section, Title } from '../components/elements/headings.tsx';
import { Listing } from '../components/elements/listing.tsx';
import { Ago, Duration, Since } from '../components/elements/quantities.tsx';
import { Reasons, Sentence } from '../components/elements/text.tsx';
import { BalanceTable } from '../components/plans/balance-table.tsx';
import { Candidates } from '../components/plans/candidates.tsx';
import { DetailTables } from '../components/plans/detail-tables.tsx';
import { JournalLines } from '../components/plans/journal-lines.tsx';
import { PlanActions } from '../components/plans/plan-actions.tsx';
import { PlanEffect } from '../components/plans/plan-effect.tsx';
import { JobFacts, Progress } from '../components/plans/progress.tsx';

export function PlanScreen({ name }: { name: string }) {
  return (
    <Answered to={useAnswer(questions.plan(name))} name={name}>
      {(plan) => (
        <>
          <Title text={plan.purpose}>
            <State of={plan.standing} />
          </Title>
          <p class="facts">
            {plan.volume !== null && <a href={linkTo('volumes', plan.volume)}>{plan.volume}</a>}
            <span>
              created <Ago at={plan.writtenAt} />
            </span>
            {plan.approvedBy !== null && <span>approved by {plan.approvedBy}</span>}
          </p>
          <Sentence text={plan.standing.reason} />
          <PlanActions plan={plan} />
          <Section title="Reasons">
            <Reasons of={plan.reasons} />
            <DetailTables of={plan.details} />
          </Section>
          {!isDeletion(plan.goal) && (
            <Section title="Changes">
              {plan.balance === null ? <PlanEffect {...plan} /> : <BalanceTable balance={plan.balance} />}
            </Section>
          )}
          <Section
            title="Steps"
            aside={<small>{`${plan.progress.done} of ${plan.progress.total} done`}</small>}
          >
            <LongWork job={plan.job} />
            <StepLines steps={plan.steps} />
          </Section>
          {plan.candidates.length > 0 && (
            <Section title="Slots">
              <Candidates candidates={plan.candidates} />
            </Section>
          )}
          <Section title="Events">
            <Listing
              question={questions.journal}
              filters={{ plan: name, limit: 50 }}
              nothing="No events yet."
            >
              {(entries) => <JournalLines entries={entries} isOfPlan />}
            </Listing>
          </Section>
        </>
      )}
    </Answered>
  );
}

function LongWork({ job }: Pick<PlanView, 'job'>) {
  if (job === null) return null;
  return (
    <div class="card">
      <p class="facts">
        <strong>{job.kind}</strong>
        {job.share !== null && <span>{Math.round(job.share * 100)}%</span>}
        <JobFacts job={job} />
      </p>
      <Progress share={job.share} label={`Progress of ${job.kind}`} />
    </div>
  );
}

type Step = PlanView['steps'][number];

function StepLines({ steps }: Pick<PlanView, 'steps'>) {
  return (
    <ol class="steps">
      {steps.map(({ index, description, progress, standing: { word, severity, reason } }) => (
        <li key={index} class={severity}>
          <span>
            {description}
            {reason !== null && severity !== 'good' && <small> {reason}</small>}
          </span>
          <span class="when">
            {progress.status !== 'waiting' && word} {severity !== 'quiet' && <When progress={progress} />}
          </span>
        </li>
      ))}
    </ol>
  );
}

function When({ progress: { status, firstOrderedAt, orderedAt, endedAt } }: Pick<Step, 'progress'>) {
  const beganAt = firstOrderedAt ?? orderedAt;
  if (endedAt !== null && beganAt !== null) return <Duration ms={endedAt - beganAt} />;
  return status === 'ordered' && beganAt !== null ? <Since at={beganAt} /> : null;
}
