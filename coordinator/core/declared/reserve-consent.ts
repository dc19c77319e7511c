// A declared storage.reserve rises only as a preview has shown, and only once: an operator may have lowered it because the volume is full.
import { dayMs } from '../../../shared/lib/time.ts';
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { Risk } from '../../../shared/model/plan/risk.ts';
import { plansNaming } from '../cluster/plan-index.ts';
import type { State } from '../cluster/state.ts';
import { endedSince } from '../goals/ended-since.ts';

/** Ended plans are forgotten, also the one that has used a consent. */
const consentMs = dayMs;

export function reserveRiskOf({ risks }: Plan): Risk | undefined {
  return risks.find(({ code }) => code === 'reserve-raised');
}

/** Why `plan` needs a new consent; null if it does not. */
export function whyReserveWaits(state: State, plan: Plan, now: number): string | null {
  const risk = reserveRiskOf(plan);
  if (risk === undefined) return null;
  const volume = volumeOf(plan.goal);
  const { consents = [], changedAt: since = 0 } = state.declaration ?? {};
  const isShown = consents.some(({ subject, raisesReserve }) => subject === volume && raisesReserve);
  const earlier = plansNaming(state, volume).filter((record) => reserveRiskOf(record.plan) !== undefined);
  const isUsed = endedSince(state, earlier, { since, now, timeOf: ({ endedAt }) => endedAt ?? 0 }).length > 0;
  return isShown && !isUsed && now - since < consentMs ? null : risk.sentence.replace(/\.$/, '');
}
