// The actions for a plan, depending on its status. Its risks are right above the approval.
import { type AccessRole, isDeletion } from '../../../../shared/model/access-roles.ts';
import type { PlanSummary, PlanView } from '../../../api/views/plan-view.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Linked } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { Risks } from './risks.tsx';

interface PlanActionsProps {
  readonly plan: PlanSummary;
  /** Why the plan cannot be approved now; null if it can. It is loaded if it is missing. */
  readonly obstacle?: PlanView['obstacle'];
}

export function PlanActions({ plan, obstacle }: PlanActionsProps) {
  const { id, status, purpose } = plan;
  const path = `/v1/plans/${encodeURIComponent(id)}`;
  return (
    <>
      {(status === 'proposed' || isShown(plan)) && <Risks of={plan.risks} />}
      <p class="actions">
        {status === 'proposed' &&
          (obstacle === undefined ? (
            <ApproveListed plan={plan} path={path} />
          ) : (
            <Approve plan={plan} path={path} obstacle={obstacle} />
          ))}
        {status === 'running' && <Action path={`${path}/pause`}>Pause</Action>}
        {status === 'paused' && (
          <Action path={`${path}/resume`} needs={roleFor(plan)} weight="main">
            Resume
          </Action>
        )}
        {['proposed', 'running', 'paused'].includes(status) && (
          <Action path={`${path}/cancel`} question={`Cancel “${purpose}”?`}>
            Cancel plan
          </Action>
        )}
        {!isShown(plan) && <a href={linkTo('plans', id)}>View plan</a>}
      </p>
    </>
  );
}

interface ApproveProps {
  readonly plan: PlanSummary;
  readonly path: string;
}

function ApproveListed({ plan, path }: ApproveProps) {
  const obstacle = useAnswer(questions.obstacle(plan.id)).value?.obstacle ?? null;
  return <Approve plan={plan} path={path} obstacle={obstacle} />;
}

/** An approval includes the hash of the plan, so no other version can be approved by mistake. */
function Approve({ plan, path, obstacle }: ApproveProps & { readonly obstacle: string | null }) {
  if (obstacle !== null) {
    // Other screens have the obstacle in a finding or in the expansion status.
    const why = isShown(plan) ? `: ${obstacle}` : '';
    return (
      <span title={obstacle}>
        <Linked text={`The plan cannot be approved now${why}`} />
      </span>
    );
  }
  return (
    <Action path={`${path}/approve`} body={{ hash: plan.hash }} needs={roleFor(plan)} weight="main">
      Approve
    </Action>
  );
}

function roleFor({ goal }: PlanSummary): AccessRole {
  return isDeletion(goal) ? 'admin' : 'operator';
}

function isShown({ id }: PlanSummary): boolean {
  return location.hash === linkTo('plans', id);
}
