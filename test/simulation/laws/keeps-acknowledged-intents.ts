// Law 9: no acknowledged intent is lost. Requests that the API accepted are in the database at each start of a coordinator and at the end.
// Requests without a response may be there or not.

import type { StoredIntents } from '../../../coordinator/store/store.ts';
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import type { PlanRecord, PlanStatus } from '../../../shared/model/plan/plan.ts';
import type { Intent } from '../history.ts';
import type { LawMaker } from './law.ts';

type PlanCall = Extract<Intent, { kind: 'plan' }>['call'];

/** The possible statuses of a plan after the last accepted call. */
const statusesAfter: { readonly [K in PlanCall]: readonly PlanStatus[] } = {
  propose: ['proposed', 'running', 'paused', 'stopping', 'done', 'failed', 'cancelled'],
  approve: ['running', 'paused', 'stopping', 'done', 'failed', 'cancelled'],
  // A removal that has started is stopped first, which may fail.
  cancel: ['stopping', 'failed', 'cancelled'],
  pause: ['paused', 'stopping', 'done', 'failed', 'cancelled'],
  resume: ['running', 'paused', 'stopping', 'done', 'failed', 'cancelled'],
};

export const keepsAcknowledgedIntents: LawMaker = ({ stored, truth }) => {
  /** All values that are possible now, by subject. */
  const policies = new Map<string, string[]>();
  const plans = new Map<string, PlanCall[]>();
  let freezes: boolean[] = [];

  const exists = (volume: string): boolean =>
    truth.members().some((server) => truth.volumesOf(server).some(({ name }) => name === volume));

  const judge = () => {
    const found = stored();
    for (const [volume, allowed] of policies) {
      const policy = found.policies.get(volume as never);
      // A policy ends with its volume (law 20).
      if (policy === undefined && !exists(volume)) continue;
      if (policy === undefined || !allowed.includes(canonicalJson(policy))) {
        return `the policy of ${volume} that was accepted is not there any more`;
      }
    }
    if (freezes.length > 0 && !freezes.includes(found.intent.isFrozen)) {
      return `the cluster was ${freezes[0] === true ? 'frozen' : 'thawed'}, and is not any more`;
    }
    for (const [id, calls] of plans) {
      const sentence = judgePlan(id, found.plans.get(id as never), calls);
      if (sentence !== null) return sentence;
    }
    return null;
  };

  return {
    number: '9',
    name: 'no acknowledged intent is lost',
    judge(happening) {
      if (happening.kind === 'restored') begin(happening.intents);
      if (happening.kind === 'epoch') return judge();
      if (happening.kind === 'asked' && happening.answer !== 'refused') {
        take(happening.intent, happening.answer === 'accepted');
      }
      return null;
    },
    judgeEnd: judge,
  };

  /** After a restore the state is that of the backup, frozen. Requests accepted after the backup are lost with the database. */
  function begin({ policies: kept }: StoredIntents): void {
    policies.clear();
    plans.clear();
    for (const [volume, policy] of kept) policies.set(volume, [canonicalJson(policy)]);
    freezes = [true];
  }

  function take(intent: Intent, isAccepted: boolean): void {
    switch (intent.kind) {
      case 'policy': {
        const before = isAccepted ? [] : (policies.get(intent.volume) ?? null);
        if (before !== null) policies.set(intent.volume, [...before, canonicalJson(intent.policy)]);
        return;
      }
      case 'cluster':
        if (isAccepted) freezes = [intent.wish.isFrozen];
        else if (freezes.length > 0) freezes.push(intent.wish.isFrozen);
        return;
      case 'defaults':
      case 'retire':
        return;
      case 'plan': {
        const before = isAccepted ? [] : (plans.get(intent.plan) ?? null);
        if (before !== null) plans.set(intent.plan, [...before, intent.call]);
      }
    }
  }
};

function judgePlan(id: string, record: PlanRecord | undefined, calls: readonly PlanCall[]): string | null {
  if (record === undefined) return `${id}, for which "${calls[0]}" was accepted, is not there any more`;
  if (calls.some((call) => statusesAfter[call].includes(record.status))) return null;
  return `"${calls[0]}" of ${id} was accepted, and it is ${record.status}`;
}
