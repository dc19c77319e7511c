// Changes that operators make to a plan. Each returns the record to save, or the reason why nothing changes.
import type { PlanId } from '../../../shared/model/names.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { State } from '../cluster/state.ts';

export type PlanChange =
  | { readonly ok: true; readonly record: PlanRecord }
  | { readonly ok: false; readonly code: 'not-found' | 'conflict'; readonly sentence: string };

/** Applies `change` to the plan `id`. `change` returns the new record, or a reason that continues a sentence beginning with the id. */
export function changePlan(
  { plans }: State,
  id: PlanId,
  change: (record: PlanRecord) => PlanRecord | string,
): PlanChange {
  const record = plans.get(id);
  if (record === undefined) return { ok: false, code: 'not-found', sentence: `there is no plan ${id}` };
  const changed = change(record);
  return typeof changed === 'string'
    ? { ok: false, code: 'conflict', sentence: `${id} ${changed}` }
    : { ok: true, record: changed };
}
