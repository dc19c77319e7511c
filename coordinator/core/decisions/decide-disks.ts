// Decides whether the disk provider creates or enlarges disks for a volume that needs space and has no free slot. The mode of the volume's
// policy applies as for bricks: `auto` runs the plan, `plan` proposes it.

import { atTime, hourMs } from '../../../shared/lib/time.ts';
import { isAllowedBy } from '../chores/stops.ts';
import { lastDiskFailure, plansOfKind, refusalsAmong } from '../growth/past-growths.ts';
import { planDisks, planEnlargement } from '../growth/plan-disks.ts';
import type { Growth } from '../growth/size-growth.ts';
import { type Answer, waitAfterCancel } from './question.ts';

/** The time before a failed attempt is repeated. A provider without space or money rarely recovers faster. */
const afterFailureMs = hourMs;

/** What a disk provider changes about `noRoom`, the answer to a growth without a free slot. */
export function decideDisks(growth: Growth, noRoom: Answer): Answer {
  const { state, cluster, policy, trigger } = growth;
  const { volume } = growth.volume;
  const { reasons = [] } = noRoom;
  const found = planDisks(growth, reasons[0] ?? 'no slot can take a brick');
  if (found === null) return noRoom;
  const without = (why: string, wakeAt: number | null = null): Answer => {
    const reason = `no disk is created: ${why}`;
    return { ...noRoom, sentence: `${noRoom.sentence}; ${reason}`, reasons: [...reasons, reason], wakeAt };
  };
  const noSlot = `${trigger}, and no slot is free`;
  if (found.kind !== 'planned') {
    if (found.kind === 'refused') return without(found.sentence);
    return { ...noRoom, kind: 'waiting', sentence: `${noSlot}: ${found.sentence}`, reasons: [] };
  }
  const { plan } = found;
  const isKnown = state.plans.get(plan.id)?.status === 'proposed';
  const [refusal] = refusalsAmong(plansOfKind(state, volume, 'add-disks'), cluster.now);
  if (refusal?.plan.hash === plan.hash && !isKnown) {
    const { words, endsAt } = waitAfterCancel(refusal, volume);
    return without(`${refusal.plan.id} ${words}`, endsAt);
  }
  const isEnlarging = plan.goal.isEnlarging ?? false;
  const failure = lastDiskFailure(state, volume, { now: cluster.now, withinMs: afterFailureMs, isEnlarging });
  if (failure !== undefined && !isKnown) {
    const endsAt = (failure.endedAt ?? 0) + afterFailureMs;
    return without(
      `${failure.plan.id} failed: ${failure.message}; next attempt at ${atTime(endsAt)}`,
      endsAt,
    );
  }
  const isAuto = isAllowedBy('expand', policy);
  const [verb, what] = isEnlarging ? ['enlarge', 'its disks'] : ['create', 'disks for it'];
  const deed = isAuto ? `${verb}s ${what}` : `would ${verb} ${what} and is pending approval`;
  const sentence = `${noSlot}: ${plan.id} ${deed}`;
  return { ...noRoom, kind: isAuto ? 'growing' : 'proposed', sentence, reasons: plan.reasons, plan };
}

/** The decision to enlarge the disks of a subvolume whose files outgrow it; null if that is impossible, or an operator has refused it. */
export function decideEnlargement(growth: Growth): Answer | null {
  const { state, cluster, volume, policy, trigger } = growth;
  const found = planEnlargement(growth);
  if (found === null || found.kind === 'refused') return null;
  if (found.kind !== 'planned') return { kind: 'waiting', sentence: `${trigger}; ${found.sentence}` };
  const { plan } = found;
  const [refusal] = refusalsAmong(plansOfKind(state, volume.volume, 'add-disks'), cluster.now);
  if (refusal?.plan.hash === plan.hash && state.plans.get(plan.id)?.status !== 'proposed') return null;
  const isAuto = isAllowedBy('expand', policy);
  const sentence = isAuto
    ? `${trigger}: ${plan.id} enlarges the disks of that subvolume`
    : `${trigger}; the plan to enlarge the disks of that subvolume is pending approval: ${plan.id}`;
  return { kind: isAuto ? 'growing' : 'proposed', sentence, reasons: plan.reasons, plan };
}
