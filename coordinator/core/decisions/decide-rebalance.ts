// Moves files off a subvolume that needs space while others have some. The plan is proposed, or runs automatically if the policy allows it.

import { balanceWindowOf, type Policy } from '../../../shared/model/policy/policy.ts';
import { isAllowedBy } from '../chores/stops.ts';
import { differencesOf } from '../cluster/scrubs.ts';
import { isRetirement } from '../execution/concurrent-plans.ts';
import { closedHealGate } from '../gates/volume-gates.ts';
import { planRebalance } from '../goals/plan-rebalance.ts';
import { checkRebalance } from '../goals/rebalance-goal.ts';
import { waitAfterLast, waitAfterRefusal, waitForWindow } from '../growth/hold-and-cooldown.ts';
import { judgeBalance } from '../growth/judge-balance.ts';
import { crossedLevels } from '../growth/level.ts';
import { hasGrownSinceRebalance, openRebalance } from '../growth/past-rebalances.ts';
import { assess } from '../hazards/assess.ts';
import { describeViolation } from '../plans/checks/violation.ts';
import { runningPlans } from '../plans/stored-plans.ts';
import { type Answer, blocked, describeCrossing, type Question, waiting } from './question.ts';

export const noDeviceGrown = 'no filesystem can be expanded in place';

/** The reasons of a rebalance for which no filesystem can grow and, because of `why`, no bricks are added. */
export function withoutBricks(why: string): string[] {
  return [noDeviceGrown, `no new bricks: ${why}`];
}

/** The decision to rebalance the volume, or to wait. `alternatives` say why it is not expanded instead. */
export function decideRebalance(question: Question, alternatives: readonly string[]): Answer {
  const { state, cluster, volume, policy, crossings, now } = question;
  const { name, id } = volume.volume;
  const crossing = describeCrossing(question);
  const isAuto = isAllowedBy('rebalance', policy);
  const open = openRebalance(state, volume.volume)?.plan;
  const wait =
    (hasGrownSinceRebalance(state, volume) ? null : waitAfterLast('rebalance', question)) ??
    (open === undefined ? waitAfterRefusal(question) : null) ??
    (isAuto ? waitForWindow({ window: balanceWindowOf(policy) }, now) : null);
  const held: Answer | null =
    policy.balance.mode === 'off'
      ? { kind: 'off', sentence: `${crossing}; its policy plans no rebalance (balance.mode=off)` }
      : waiting(question, wait);
  const waits = assess(question).waits('move');
  // While a move has to wait, the suggested command would be refused.
  if (held !== null && waits.length === 0) {
    const sentence = `${held.sentence}. To propose it now: mortar volume rebalance ${name}`;
    return { ...held, sentence, isRebalanceUseful: true };
  }
  // A move keeps whichever copy it reads.
  const differing = isAuto && differencesOf(state, volume).length > 0 ? [`copies in ${name} differ`] : [];
  const [repair] = [...closedHealGate({ cluster, volume }), ...waits, ...differing];
  if (repair !== undefined) return blocked(question, 'its files cannot be moved now', [repair]);
  // Several volumes at once would load the same disks and networks. A retirement takes days, which a full subvolume cannot wait.
  const other = runningPlans(state).find((record) => !isRetirement(record));
  if (isAuto && crossings.emergencySince === null && other !== undefined) {
    return { kind: 'waiting', sentence: `${crossing}; its rebalance starts when ${other.plan.id} has ended` };
  }
  const goal = {
    kind: 'rebalance',
    volume: name,
    volumeId: id,
    isLayoutOnly: false,
    throttle: null,
  } as const;
  // A speed that an operator asked for needs an approval.
  const mayKeep = open !== undefined && !(isAuto && open.goal.throttle !== null);
  const [change] = open === undefined ? [] : checkRebalance(open, question);
  const reasons = [crossing, ...alternatives];
  const plan = mayKeep && change === undefined ? open : planRebalance(question, goal, reasons);
  const [violation] = checkRebalance(plan, question).map(describeViolation);
  if (violation !== undefined) return blocked(question, 'cannot be rebalanced', [violation]);
  return {
    kind: isAuto ? 'changing' : 'proposed',
    sentence: isAuto
      ? `${crossing}: ${plan.id} rebalances it`
      : `${crossing}; the plan to rebalance it is pending approval: ${plan.id}`,
    reasons: plan.reasons,
    plan,
    needsApproval: !isAuto,
    ...(change && { changed: change.sentence }),
  };
}

/** If `growth` gives the volume no space, a rebalance at least uses the existing space. */
export function withRelief(question: Question, growth: Answer): Answer {
  const isUrgent = question.crossings.emergencySince !== null;
  const isHeldBack =
    growth.kind === 'no-room' || growth.kind === 'blocked' || (isUrgent && growth.kind === 'waiting');
  const relief = isHeldBack ? reliefOf(question) : null;
  if (relief === null) return growth;
  const rebalance = decideRebalance(relief, whyNotGrown(question, growth));
  if (rebalance.plan !== undefined) {
    if (question.policy.balance.mode === 'auto') return { ...growth, ...rebalance };
    // The proposal may never be approved, so it must not hide what prevents the expansion.
    const reasons = [...(growth.reasons ?? []), rebalance.sentence];
    return { ...growth, ...rebalance, kind: growth.kind, sentence: growth.sentence, reasons };
  }
  const wakeAt = growth.wakeAt ?? rebalance.wakeAt ?? null;
  // What prevents both is said once.
  if (rebalance.isRebalanceUseful !== true) return { ...growth, wakeAt };
  const reasons = [...(growth.reasons ?? []), rebalance.sentence];
  return { ...growth, reasons, isRebalanceUseful: true, wakeAt };
}

function whyNotGrown(question: Question, { kind, sentence, reasons }: Answer): string[] {
  if (kind !== 'waiting') return withoutBricks(reasons?.[0] ?? sentence);
  // It may be a growth in place that waits. The rebalance names the crossing itself.
  return [`no expansion now: ${sentence.replace(`${describeCrossing(question)}; `, '')}`];
}

/**
 * The question whether to move files off the fullest subvolume; null if that would not relieve it. The growth may be wanted for inodes or
 * shares, while space is low, too.
 */
function reliefOf(question: Question): Question | null {
  const { volume, policy, balancing, headrooms } = question;
  if (balancing.whyNot === null) return question;
  const level = crossedLevels(volume, policy).find(({ by }) => by === 'percent' || by === 'bytes');
  if (level === undefined) return null;
  // An operator may request what the policy does not plan.
  const allowing: Policy = { ...policy, balance: { ...policy.balance, mode: 'plan' } };
  const relief = judgeBalance({ ...question, policy: allowing }, level, headrooms);
  return relief.whyNot === null ? { ...question, level, balancing: relief } : null;
}
