// Law 15: files only move for a plan that an operator has approved, or that started under a policy in which an operator has allowed moves.
// A default is no consent. Judged by the requests of operators and what servers begin, not by what a plan says about its approval.
import { volumeOf } from '../../../shared/model/plan/goal.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { hasChosenBalance } from '../write-policy.ts';
import type { LawMaker } from './law.ts';

/** A fix-layout has one more word, and moves nothing. */
const moving = /^volume (rebalance \S+|remove-brick .+) start\b/;

export const movesWithConsent: LawMaker = ({ stored }) => {
  const started = new Set<string>();
  const allowed = new Set<string>();
  return {
    number: '15',
    name: 'no file moves without an approval or an explicit policy',
    judge(happening) {
      if (happening.kind === 'asked' && happening.answer !== 'refused') {
        const { intent } = happening;
        if (intent.kind === 'plan' && intent.call === 'approve') allowed.add(intent.plan);
      }
      for (const { plan, startedAt } of happening.kind === 'saved' ? happening.change.plans : []) {
        // After a restore, the same plan can start a second time.
        const start = `${plan.id} ${startedAt}`;
        const volume = volumeOf(plan.goal);
        if (startedAt === null || volume === null || started.has(start)) continue;
        started.add(start);
        if (allowsMoves(stored().policies.get(volume))) allowed.add(plan.id);
      }
      if (happening.kind === 'begun' && happening.order.step.kind === 'rebalance') {
        const { server, order } = happening;
        return allowed.has(order.plan) ? null : `${server} moves files for ${order.id} without consent`;
      }
      if (happening.kind !== 'command' || happening.order === null || !moving.test(happening.args))
        return null;
      return `${happening.server} runs "${happening.args}" for ${happening.order.id}, which moves files without guards`;
    },
  };
};

function allowsMoves(policy: Policy | undefined): boolean {
  if (policy?.mode !== 'auto') return false;
  return policy.rebalance === 'data' || (hasChosenBalance(policy) && policy.balance.mode === 'auto');
}
