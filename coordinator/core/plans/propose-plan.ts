// Creates the record of a plan that is not approved yet.
import type { Plan, PlanRecord, StepProgress } from '../../../shared/model/plan/plan.ts';

/** The progress of a step that was never ordered. */
export const untouchedStep: StepProgress = {
  status: 'waiting',
  attempts: 0,
  orderId: null,
  orderedAt: null,
  deadline: null,
  retryAt: null,
  endedAt: null,
  message: null,
};

/**
 * The maximum number of rejected slots in a record. A preview lists all of them, but a record is written with each step and kept for years.
 * With 1,000 servers it would take 5 MB.
 */
export const mostNotChosen = 100;

/** A record that waits for approval; `askedBy` is the operator who requested it, or null. */
export function proposePlan(plan: Plan, askedBy: string | null = null): PlanRecord {
  return {
    plan: plan.candidates.length <= mostNotChosen ? plan : withFewCandidates(plan),
    status: 'proposed',
    approvedBy: null,
    startedAt: null,
    endedAt: null,
    askedBy,
    message: null,
    steps: plan.steps.map(() => ({ ...untouchedStep })),
  };
}

function withFewCandidates(plan: Plan): Plan {
  const others = plan.candidates.filter(({ verdict }) => verdict !== 'chosen').slice(0, mostNotChosen);
  const kept = new Set(others);
  const candidates = plan.candidates.filter((each) => each.verdict === 'chosen' || kept.has(each));
  return { ...plan, candidates };
}
