// Decides whether the disk provider creates or enlarges disks for a volume that needs space and has no free slot. The mode of the volume's
// policy applies as for bricks: `auto` runs the plan, `plan` proposes it.
import { hourMs } from '../../../shared/lib/time.ts';
import { atTime } from '../cluster/wording.ts';
import { lastDiskFailure, lastRefusal, refusalMs } from '../growth/past-growths.ts';
import { planDisks } from '../growth/plan-disks.ts';
import type { GrowthPlan, planGrowth } from '../growth/plan-growth.ts';
import { type Answer, describeCrossing, type Question } from './question.ts';

/** The time before a failed attempt is repeated. A provider without space or money rarely recovers faster. */
const afterFailureMs = hourMs;

/** The answer to a growth that has no room; null without a disk provider. */
export function decideDisks(
  question: Question,
  wanted: Parameters<typeof planGrowth>[2],
  { reasons, candidates, limits, changed }: Exclude<GrowthPlan, { kind: 'planned' }>,
): Answer | null {
  const { state, cluster, volume, policy } = question;
  const noRoom = reasons[0] ?? 'no slot can take a brick';
  const found = planDisks(state, cluster, wanted, noRoom);
  if (found === null) return null;
  const crossing = describeCrossing(question);
  const common = { candidates, limits, changed };
  const without = (why: string, wakeAt: number | null = null): Answer => ({
    ...{ ...common, kind: 'no-room', reasons: [...reasons, `no disk is created: ${why}`], wakeAt },
    sentence: `${crossing}, but there is no room to expand it: ${noRoom}; no disk is created: ${why}`,
  });
  if (found.kind !== 'planned') {
    const sentence = `${crossing}, and no slot is free: ${found.sentence}`;
    return found.kind === 'refused' ? without(found.sentence) : { ...common, kind: 'waiting', sentence };
  }
  const { plan } = found;
  const isKnown = state.plans.get(plan.id)?.status === 'proposed';
  const refusal = lastRefusal(state, volume.volume, cluster.now, 'add-disks');
  if (refusal !== undefined && refusal.plan.hash === plan.hash && !isKnown) {
    const endsAt = (refusal.endedAt ?? 0) + refusalMs;
    const why = `${refusal.plan.id} was cancelled by ${refusal.cancelledBy} and is not proposed again until ${atTime(endsAt)}. To propose it now: mortar grow ${volume.volume.name}`;
    return without(why, endsAt);
  }
  const isEnlarging = plan.goal.isEnlarging ?? false;
  const failure = lastDiskFailure(state, volume.volume, {
    now: cluster.now,
    withinMs: afterFailureMs,
    isEnlarging,
  });
  if (failure !== undefined && !isKnown) {
    const endsAt = (failure.endedAt ?? 0) + afterFailureMs;
    return without(
      `${failure.plan.id} failed: ${failure.message}; next attempt at ${atTime(endsAt)}`,
      endsAt,
    );
  }
  const isAuto = policy.mode === 'auto';
  const [verb, what] = isEnlarging ? ['enlarge', 'its disks'] : ['create', 'disks for it'];
  const deed = isAuto ? `${verb}s ${what}` : `would ${verb} ${what} and is pending approval`;
  return {
    ...{ ...common, kind: isAuto ? 'growing' : 'proposed', reasons: plan.reasons, plan },
    sentence: `${crossing}, and no slot is free: ${plan.id} ${deed}`,
  };
}
