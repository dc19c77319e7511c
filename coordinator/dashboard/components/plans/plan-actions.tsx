// The actions for a plan, depending on its status. Its risks are right above the approval.
import { useState } from 'preact/hooks';
import { type AccessRole, isDeletion } from '../../../../shared/model/access-roles.ts';
import type { PlanSummary, PlanView } from '../../../api/views/plan-view.ts';
import { useMay } from '../../client/caller.ts';
import { questions } from '../../client/questions.ts';
import { linkTo } from '../../client/route.ts';
import { useAnswer } from '../../client/use-answer.ts';
import { Linked, Sentence } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { Risks } from './risks.tsx';
import { Stakes } from './stakes.tsx';

interface PlanActionsProps {
  readonly plan: PlanSummary;
  /** Why the plan cannot be approved now; null if it can. It is loaded if it is missing. */
  readonly obstacle?: PlanView['obstacle'];
}

export function PlanActions({ plan, obstacle }: PlanActionsProps) {
  const { id, status, purpose } = plan;
  const path = `/v1/plans/${encodeURIComponent(id)}` as const;
  return (
    <>
      {status === 'proposed' && <Proposal plan={plan} />}
      {isShown(plan) && <Stakes of={plan.stakes} />}
      {(status === 'proposed' || isShown(plan)) && <Risks of={plan.risks} />}
      <p class="actions">
        {status === 'proposed' &&
          (obstacle === undefined ? (
            <ApproveListed plan={plan} />
          ) : (
            <Approve plan={plan} obstacle={obstacle} />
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

/** What an approval approves, and what the plan will still wait for. */
export function Proposal({ plan }: { plan: PlanSummary }) {
  const { purpose, effect, waits } = plan;
  return (
    <>
      {!isShown(plan) && (
        <p class="remedy">
          Plan: {purpose}
          {effect !== null && `; it ${effect}`}
        </p>
      )}
      <Waits of={waits} />
    </>
  );
}

export function Waits({ of }: { of: readonly string[] }) {
  return (
    <>
      {of.map((wait) => (
        <Sentence key={wait} text={`After the approval, ${wait}.`} />
      ))}
    </>
  );
}

interface ApproveProps {
  readonly plan: PlanSummary;
}

function ApproveListed({ plan }: ApproveProps) {
  const obstacle = useAnswer(questions.obstacle(plan.id)).value?.obstacle ?? null;
  return <Approve plan={plan} obstacle={obstacle} />;
}

function Approve({ plan, obstacle }: ApproveProps & { readonly obstacle: string | null }) {
  if (obstacle !== null) {
    // Other screens have the obstacle in a finding or in the expansion status.
    const why = isShown(plan) ? `: ${obstacle}` : '';
    return (
      <span title={obstacle}>
        <Linked text={`The plan cannot be approved now${why}`} />
      </span>
    );
  }
  return <ApproveButton plan={plan} />;
}

/** More names are in the risks above. */
const mostNamed = 3;

/**
 * An approval includes the hash of the plan, so no other version can be approved by mistake. A plan with a loss is approved only on its own
 * screen, which shows its stakes, and only after the loss was accepted.
 */
export function ApproveButton({ plan }: { plan: PlanSummary }) {
  const { id, hash, stakes = [] } = plan;
  const [accepted, accept] = useState<string | null>(null);
  const names = [...new Set(stakes.flatMap(({ losses }) => losses.map(({ name }) => name)))];
  const approval = {
    path: `/v1/plans/${encodeURIComponent(id)}/approve` as const,
    body: { hash },
    needs: roleFor(plan),
  };
  if (!useMay(approval.needs)) return null;
  if (names.length === 0)
    return (
      <Action {...approval} weight="main">
        Approve
      </Action>
    );
  if (!isShown(plan))
    return (
      <a class="button" href={linkTo('plans', id)}>
        Review the loss …
      </a>
    );
  const rest = names.length - mostNamed;
  const version = `${id} ${hash}`;
  return (
    <>
      <label class="consent">
        <input
          type="checkbox"
          checked={accepted === version}
          onChange={({ currentTarget }) => accept(currentTarget.checked ? version : null)}
        />{' '}
        I accept the loss of data in {names.slice(0, mostNamed).join(', ')}
        {rest > 0 && ` and ${rest} more`}
      </label>
      <Action {...approval} weight="grave" isDisabled={accepted !== version}>
        Approve
      </Action>
    </>
  );
}

function roleFor({ goal }: PlanSummary): AccessRole {
  return isDeletion(goal) ? 'admin' : 'operator';
}

function isShown({ id }: PlanSummary): boolean {
  return location.hash === linkTo('plans', id);
}
