// The calls of operators to the coordinator. Each is recorded with its answer, for the laws.
import type { Coordination } from '../../coordinator/loop/coordination.ts';
import type { PlanAnswer } from '../../coordinator/loop/plan-requests.ts';
import { describeError, MortarError } from '../../shared/lib/errors.ts';
import type { PlanId } from '../../shared/model/names.ts';
import type { PlanRequest } from '../../shared/model/plan/goal.ts';
import type { Plan } from '../../shared/model/plan/plan.ts';
import type { History, Intent } from './history.ts';
import { Killed } from './process.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

type Answer = 'accepted' | 'refused' | 'none';

export interface Requests {
  ask(intent: Intent, call: (coordination: Coordination) => PlanAnswer | null): Answer;
  /** Returns null if the call failed. */
  propose(coordination: Coordination, request: PlanRequest): PlanAnswer | null;
  approve(plan: Plan): Answer;
  cancel(plan: PlanId): Answer;
}

export function createRequests(api: SimulatedCluster['api'], history: History): Requests {
  function ask(intent: Intent, call: (coordination: Coordination) => PlanAnswer | null): Answer {
    const found = api();
    if (found === null) return 'none';
    let answer: PlanAnswer | null;
    try {
      answer = call(found.coordination);
    } catch (error) {
      const isDead = error instanceof Killed || !found.process.isAlive();
      history.tell({ kind: 'asked', intent, answer: 'none', words: isDead ? '' : describeError(error) });
      return 'none';
    }
    const isRefused = answer?.kind === 'refused';
    const words = answer?.kind === 'refused' ? answer.reasons.join('; ') : '';
    history.tell({ kind: 'asked', intent, answer: isRefused ? 'refused' : 'accepted', words });
    return isRefused ? 'refused' : 'accepted';
  }

  return {
    ask,
    propose(coordination, request) {
      const answer = attempt(() => coordination.propose(coordination.preview(request), 'an operator'));
      if (answer?.kind === 'accepted') {
        const intent = { kind: 'plan', call: 'propose', plan: answer.record.plan.id } as const;
        history.tell({ kind: 'asked', intent, answer: 'accepted', words: '' });
      }
      return answer;
    },
    approve: ({ id, hash }) =>
      ask({ kind: 'plan', call: 'approve', plan: id, hash }, (to) => to.approve(id, hash, 'an operator')),
    cancel: (plan) =>
      ask({ kind: 'plan', call: 'cancel', plan }, (to) => to.cancel(plan, 'another operator')),
  };
}

/** Returns null if the coordinator died of the call or answered with an operating error. */
export function attempt<T>(call: () => T): T | null {
  try {
    return call();
  } catch (error) {
    if (error instanceof Killed || error instanceof MortarError) return null;
    throw error;
  }
}
