// Asks each destructive step of a plan "what exists only here?", and compares the answer with the one that was shown. Only a worse answer
// is a difference: a retry finds less to lose than the first attempt.
import { memoize } from '../../../../shared/lib/memoize.ts';
import type { Plan } from '../../../../shared/model/plan/plan.ts';
import type { Loss, Stake } from '../../../../shared/model/plan/stake.ts';
import type { Step } from '../../../../shared/model/plan/step.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import type { State } from '../../cluster/state.ts';
import { listed } from '../../cluster/wording.ts';
import { harmOf } from './harm-table.ts';

/** The stakes of `steps`, none of which has run. */
export function findStakes(steps: readonly Step[], cluster: Cluster, state: State): Stake[] {
  return steps.flatMap(
    (step, at) =>
      harmOf(step).destroys?.stakes(step, { cluster, state, steps, pending: steps.slice(0, at) }) ?? [],
  );
}

export interface StakeChange {
  readonly sentence: string;
  /** Missing if a copy is gone, or if a writer is new. */
  readonly loss?: Loss;
}

/** In what `stakes` are worse than those that `plan` has shown. */
export function differencesFrom(plan: Plan, stakes: readonly Stake[]): StakeChange[] {
  const shown = bySubject(plan.stakes ?? []);
  return [...bySubject(stakes).values()].flatMap((stake) => compare(stake, shown.get(stake.subject)));
}

/** Why the proposal `plan` does not show what it would destroy now, in one sentence; null if it does. */
export function whyStakesChanged(plan: Plan, cluster: Cluster, state: State): string | null {
  const [difference] = differencesFrom(plan, findStakes(plan.steps, cluster, state));
  return difference === undefined ? null : describeDifference(difference);
}

export function describeDifference({ sentence }: StakeChange): string {
  return `more is at stake than the plan has shown: ${sentence}. Request a new plan`;
}

function compare({ subject, survivors, writers, losses }: Stake, shown: Stake | undefined): StakeChange[] {
  const gone = shown?.survivors.filter((name) => !survivors.includes(name)) ?? [];
  const opened = writers.filter((name) => !shown?.writers.includes(name));
  return [
    ...losses
      .filter((loss) => !shown?.losses.some((accepted) => covers(accepted, loss)))
      .map((loss) => ({ sentence: loss.sentence, loss })),
    ...(gone.length === 0
      ? []
      : [{ sentence: `no copy of ${subject} is known on ${listed(gone)} any more` }]),
    ...(opened.length === 0 ? [] : [{ sentence: `${subject} is now in use by ${listed(opened)}` }]),
  ];
}

function covers(accepted: Loss, loss: Loss): boolean {
  const fits = (amount: 'files' | 'bytes'): boolean =>
    (loss[amount] ?? Infinity) <= (accepted[amount] ?? Infinity);
  return accepted.code === loss.code && accepted.name === loss.name && fits('files') && fits('bytes');
}

/** Several steps can have the same subject. A copy then counts only if it remains after all of them. */
const bySubject = memoize((stakes: readonly Stake[]): ReadonlyMap<string, Stake> => {
  const merged = new Map<string, Stake>();
  for (const stake of stakes) {
    const { subject } = stake;
    const other = merged.get(subject);
    merged.set(
      subject,
      other === undefined
        ? stake
        : {
            subject,
            survivors: other.survivors.filter((name) => stake.survivors.includes(name)),
            writers: [...other.writers, ...stake.writers],
            losses: [...other.losses, ...stake.losses],
          },
    );
  }
  return merged;
});
