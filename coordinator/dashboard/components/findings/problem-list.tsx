// The required actions, each with the buttons that resolve it.
import type { ListedFinding } from '../../../../shared/model/findings/finding.ts';
import { wordsBeforeCommand } from '../../../../shared/model/findings/remedy.ts';
import type { ListedPlan } from '../../../api/views/plan-view.ts';
import { useMay } from '../../client/caller.ts';
import { cardKeyOf, type Problem } from '../../client/problems.ts';
import { isCommandOffered } from '../../client/repairs.ts';
import { linkTo } from '../../client/route.ts';
import { Badge } from '../elements/badge.tsx';
import { Since } from '../elements/quantities.tsx';
import { Linked, Sentence } from '../elements/text.tsx';
import { PlanActions } from '../plans/plan-actions.tsx';
import { Consequences, Severity } from './finding-card.tsx';
import { Repairs } from './repairs.tsx';

export function ProblemList({ problems }: { problems: readonly Problem[] }) {
  const findings = problems.map(({ finding }) => finding);
  return (
    <>
      {problems.map(({ finding, plan }) =>
        finding === null ? (
          plan !== null && <Approval key={plan.id} plan={plan} />
        ) : (
          <OpenFinding key={cardKeyOf(finding, findings)} finding={finding} plan={plan} />
        ),
      )}
    </>
  );
}

function Approval({ plan }: { plan: ListedPlan }) {
  return (
    <article class="row problem">
      <Badge tone="warning">approval</Badge>
      <div>
        <p class="sentence">
          <a href={linkTo('plans', plan.id)}>{plan.purpose}</a>
        </p>
        <p class="remedy">
          <Linked text={plan.reasons[0] ?? ''} />
        </p>
        <PlanActions plan={plan} />
      </div>
    </article>
  );
}

function OpenFinding({ finding, plan }: { finding: ListedFinding; plan: ListedPlan | null }) {
  const { code, sentence, since, consequences, command } = finding;
  const isButton = useMay('operator') && isCommandOffered(finding);
  return (
    <article class="row problem">
      <Severity of={finding} />
      <div>
        <Sentence text={sentence} />
        <p class="remedy">
          <Since at={since} /> · <a href={linkTo('findings', null, { code })}>{code}</a>
        </p>
        {plan === null && (
          <p class="remedy">
            {wordsBeforeCommand(finding)}{' '}
            {command !== undefined && !isButton && (
              <>
                {command.where} <code>{command.text}</code>
              </>
            )}
          </p>
        )}
        <Consequences of={consequences} most={3} />
        <div class="actions">
          {plan !== null && <PlanActions plan={plan} />}
          <Repairs finding={finding} hasPlan={plan !== null} />
        </div>
      </div>
    </article>
  );
}
