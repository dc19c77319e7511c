// What people ask for and then leave lying is bounded: the caller is told, and the lists show it.
import { expect, onTestFinished, test } from 'vitest';
import { planFindings } from '../../../../coordinator/core/health/findings/plan-findings.ts';
import { proposePlan } from '../../../../coordinator/core/plans/propose-plan.ts';
import { mostAskedProposals, whyTooManyProposals } from '../../../../coordinator/core/plans/stored-plans.ts';
import { viewCluster } from '../../../../coordinator/core/view/view-cluster.ts';
import type { PlanId } from '../../../../shared/model/names.ts';
import type { Plan, PlanRecord } from '../../../../shared/model/plan/plan.ts';
import { buildState, morning } from '../../../support/clusters/cluster-builder.ts';
import { brick, healthy, preview, third } from '../../../support/plans/replacement-cases.ts';
import { serveState } from '../../api/served-state.ts';

const good = preview(healthy, third).plan!;

/** The State with so many proposals that `who` asked for, the oldest first by number. */
function withOpen(count: number, who: string | null = 'ann') {
  const records = Array.from({ length: count }, (_, index): PlanRecord => {
    const id = `replace-${String(index).padStart(3, '0')}` as PlanId;
    const path = `/bricks/b1/other-${index}`;
    const plan: Plan = {
      ...good,
      id,
      writtenAt: morning + index,
      goal: { ...good.goal, kind: 'replace-brick', brick: brick('gluster3', path) } as never,
    };
    return proposePlan(plan, who);
  });
  return buildState(healthy, { rest: { plans: new Map(records.map((record) => [record.plan.id, record])) } });
}

const sentences = (count: number) => {
  const state = withOpen(count);
  return planFindings(state, viewCluster(state, morning), []).map(
    ({ code, subject }) => `${code} ${subject}`,
  );
};

test('one more than a hundred is refused, and the oldest is named', () => {
  expect(whyTooManyProposals(withOpen(mostAskedProposals - 1), good)).toBeNull();
  expect(whyTooManyProposals(withOpen(mostAskedProposals), good)).toBe(
    '100 proposals are pending approval, which is the maximum: approve or cancel some first, the oldest is replace-000',
  );
});

test('what Mortar proposed automatically does not count, nor what takes the place of another', () => {
  expect(whyTooManyProposals(withOpen(300, null), good)).toBeNull();
  const open = withOpen(mostAskedProposals);
  const [first] = open.plans.values();
  expect(whyTooManyProposals(open, first!.plan)).toBeNull();
});

test('it is a finding as long as it is so', () => {
  expect(sentences(mostAskedProposals - 1)).toEqual([]);
  expect(sentences(mostAskedProposals)).toEqual(['limit-hit proposals']);
});

test('the API refuses with the reason', async () => {
  const served = await serveState(withOpen(mostAskedProposals), { isActive: false });
  onTestFinished(() => served.api.close());
  const payload = { goal: 'replace-brick', brick: third, propose: true };
  const answer = await served.api.inject({ method: 'POST', url: '/v1/volumes/vol1/plans', payload });
  expect(answer.statusCode).toBe(409);
  expect(answer.json().detail).toMatch(/^100 proposals are pending approval/);
});
