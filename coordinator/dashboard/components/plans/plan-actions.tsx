// The actions for a plan, depending on its status. Its risks are right above the approval.
import { useState } from 'preact/hooks';
import { type AccessRole, isDeletion } from '../../../../shared/model/access-roles.ts';
import type { PlanSummary } from '../../../api/views/plan-view.ts';
import { useMay } from '../../client/caller.ts';
import { linkTo } from '../../client/route.ts';
import { Linked } from '../elements/text.tsx';
import { Action } from '../forms/action.tsx';
import { Risks } from './risks.tsx';
import { Stakes } from './stakes.tsx';

export function PlanActions({ plan }: { plan: PlanSummary }) {
  const { id, status, purpose, effect, obstacle } = plan;
  const path = `/v1/plans/${encodeURIComponent(id)}` as const;
  const isProposed = status === 'proposed';
  return (
    <>
      {isShown(plan) && <Stakes of={plan.stakes} />}
      {isProposed && !isShown(plan) && (
        <p class="remedy">
          Plan: {purpose}
          {effect !== null && `; it ${effect}`}
        </p>
      )}
      {(isProposed || isShown(plan)) && <Risks of={plan.risks} caveats={plan.caveats} />}
      {obstacle !== null && !isShown(plan) && (
        <p class="caveat">
          <Linked text={plan.standing.reason ?? ''} />
        </p>
      )}
      <p class="actions">
        {isProposed && obstacle === null && <ApproveButton plan={plan} />}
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

/** More names are in the risks above. */
const mostNamed = 3;

/**
 * An approval includes the hash of the plan, so no other version can be approved by mistake. A plan with a loss is approved only on its own
 * screen, which shows its stakes, and only after the loss was accepted.
 */
function ApproveButton({ plan }: { plan: PlanSummary }) {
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
