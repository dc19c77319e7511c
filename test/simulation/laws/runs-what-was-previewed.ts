// Law 5: only the previewed plan runs, or it must be approved again. A plan never changes after its creation, and every order is a step of
// a plan that was approved by its hash.
import { hashPlan } from '../../../coordinator/core/plans/hash-plan.ts';
import { canonicalJson } from '../../../shared/lib/canonical-json.ts';
import type { Order } from '../../../shared/model/plan/order.ts';
import { type PlanRecord, stepsOf } from '../../../shared/model/plan/plan.ts';
import type { Step } from '../../../shared/model/plan/step.ts';
import type { Intent } from '../history.ts';
import type { LawMaker } from './law.ts';

export const runsWhatWasPreviewed: LawMaker = ({ plans }) => {
  const written = new Map<string, string>();
  const ordered = new Set<string>();
  /** Orders issued before the database was lost. No coordinator knows them, but they may still be obeyed. */
  const orphans = new Set<string>();
  /** limits-chores.ts judges these. */
  const chores = new Set<string>();
  return {
    number: '5',
    name: 'what runs is what was previewed and let run',
    judge(happening) {
      if (happening.kind === 'restored') {
        written.clear();
        for (const id of ordered) orphans.add(id);
      }
      if (happening.kind === 'chore') chores.add(happening.order.id);
      if ('order' in happening && chores.has(happening.order?.id ?? '')) return null;
      if (happening.kind === 'begun' && !ordered.has(happening.order.id)) {
        return `${happening.order.id} is obeyed, and was never saved`;
      }
      if (happening.kind === 'command' || happening.kind === 'directory') {
        const { order } = happening;
        return order === null || orphans.has(order.id) ? null : judgeOrder(order);
      }
      if (happening.kind === 'asked' && happening.answer === 'accepted')
        return judgeApproval(happening.intent);
      if (happening.kind !== 'saved') return null;
      for (const record of happening.change.plans) {
        const sentence = judgeRecord(record);
        if (sentence !== null) return sentence;
      }
      for (const order of happening.change.orders) {
        ordered.add(order.id);
        orphans.delete(order.id);
        const sentence = judgeOrder(order);
        if (sentence !== null) return sentence;
      }
      return null;
    },
  };

  function judgeApproval(intent: Intent): string | null {
    if (intent.kind !== 'plan' || intent.call !== 'approve') return null;
    const hash = plans.get(intent.plan)?.plan.hash;
    return intent.hash === hash
      ? null
      : `${intent.plan} was approved by the hash ${intent.hash}, and has ${hash}`;
  }

  function judgeRecord({ plan, status, approvedBy }: PlanRecord): string | null {
    const text = canonicalJson({ goal: plan.goal, steps: plan.steps, hash: plan.hash });
    const before = written.get(plan.id);
    written.set(plan.id, text);
    if (before !== undefined && before !== text) return `${plan.id} was changed after it was written`;
    if (plan.hash !== hashPlan(plan)) return `${plan.id} has the hash of another plan`;
    if (['running', 'paused', 'done', 'failed'].includes(status) && approvedBy === null) {
      return `${plan.id} is ${status}, without an approval`;
    }
    return null;
  }

  function judgeOrder(order: Order): string | null {
    const record = plans.get(order.plan);
    if (record === undefined) return `${order.id} is for a plan that was never saved`;
    // The steps that stop a plan's task follow from the plan and belong to it.
    const step = stepsOf(record)[order.stepIndex];
    if (step === undefined || deedOf(step, step, record) !== deedOf(order.step, step, record)) {
      return `${order.id} is not step ${order.stepIndex} of ${order.plan}`;
    }
    return record.approvedBy === null ? `${order.id} is for a plan without an approval` : null;
  }
};

/**
 * Returns the effect of a step. What is updated when it is ordered is left out: the volume's previous task, and for a retirement, beside which
 * its volumes may be expanded, the number of bricks. So is the ID of a peer or a volume that did not exist when the step was `planned`.
 */
function deedOf(step: Step, planned: Step, { plan: { goal } }: PlanRecord): string {
  const counts = goal.kind === 'retire' ? ['brickCount', 'brickCountBefore'] : [];
  const unknown = ['peer', 'volumeId'].filter((key) => Reflect.get(planned, key) === null);
  const late = [
    'taskIdBefore',
    'beginsAnew',
    'daemonsToStart',
    'isHealed',
    'move',
    'sparesOpenFiles',
    'mayGoUnheld',
    ...(goal.kind === 'grow' ? ['fixesLayout'] : []),
    ...counts,
    ...unknown,
  ];
  return canonicalJson(Object.fromEntries(Object.entries(step).filter(([key]) => !late.includes(key))));
}
