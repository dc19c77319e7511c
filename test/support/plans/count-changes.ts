// Counts the changes that are in flight together. Brick directories on different servers count as one.
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';

export function countChanges(orders: readonly { readonly step: Step }[]): number {
  const servers = orders.flatMap(({ step }) => (step.kind === 'make-brick-directory' ? step.server : []));
  return orders.length - Math.max(0, new Set(servers).size - 1);
}

/** The ordered steps of a plan in progress. Once it is stopping, only the steps that stop it count. */
export function orderedSteps(record: PlanRecord): { readonly step: Step }[] {
  const first = record.status === 'stopping' ? record.plan.steps.length : 0;
  return stepsOf(record).flatMap((step, index) =>
    index >= first && record.steps[index]?.status === 'ordered' ? { step } : [],
  );
}
