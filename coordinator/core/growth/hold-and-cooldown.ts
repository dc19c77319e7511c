// Waits before a growth or a rebalance: the hold time, the cooldown after the last one, the report of expanded filesystems, and the
// maintenance window. An emergency shortens the hold and may skip the cooldown once.
import { formatDuration } from '../../../shared/lib/duration.ts';
import { atTime, hourMs, minuteMs } from '../../../shared/lib/time.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import { nextOpening } from '../../../shared/model/policy/window.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import { type Cluster, filesystemAt } from '../cluster/cluster.ts';
import type { Crossings } from '../cluster/conclusion.ts';
import { emergencyHoldMs, type State } from '../cluster/state.ts';
import type { VolumeFacts } from '../plans/policy-of.ts';
import { endedGrowths, isFromClockAhead, plansOfKind, refusalMs } from './past-growths.ts';
import { endedRebalances, hasHelped, lastRefusedRebalance } from './past-rebalances.ts';

/** A wait: the clause after "the level is crossed; " in a sentence, and when it ends (ms since 1970). */
export interface Wait {
  readonly words: string;
  readonly endsAt: number;
}

export interface CrossedVolume extends VolumeFacts {
  /** ms since 1970. */
  readonly now: number;
  readonly crossings: Crossings;
}

/** The wait until the crossing has lasted for the hold time; null if it has. */
export function waitForHold({ policy, crossings, now }: CrossedVolume): Wait | null {
  const holdMs = policy.holdSeconds * 1000;
  const ordinary = (crossings.crossedSince ?? now) + holdMs;
  const urgent =
    crossings.emergencySince === null ? Number.POSITIVE_INFINITY : crossings.emergencySince + emergencyHoldMs;
  const endsAt = Math.min(ordinary, urgent);
  if (endsAt <= now) return null;
  const lasting = formatDuration(urgent < ordinary ? emergencyHoldMs : holdMs);
  return { words: `Mortar acts if this lasts until ${atTime(endsAt)} (hold time ${lasting})`, endsAt };
}

/**
 * The wait after the last growth, or after the last rebalance, whatever plan that belonged to; null if it is over, or if an emergency skips
 * it. Emergencies skip the one after a growth once, and the other as long as rebalances help, because a full subvolume fails writes.
 */
export function waitAfterLast(what: 'expansion' | 'rebalance', facts: CrossedVolume): Wait | null {
  const { state, policy, now } = facts;
  const { volume } = facts.volume;
  const { emergencySince } = facts.crossings;
  const isGrowth = what === 'expansion';
  const ended = isGrowth ? endedGrowths(state, volume) : endedRebalances(state, volume);
  const usualMs = 1000 * (isGrowth ? policy.cooldownSeconds : policy.balance.intervalSeconds);
  // A rebalance that failed, for example because a server restarted, has not shown that another one is useless.
  const isRetried = emergencySince !== null && !isGrowth && ended.at(-1)?.status === 'failed';
  const restMs = isRetried ? Math.min(usualMs, hourMs) : usualMs;
  const past = ended.filter(({ endedAt }) => !isFromClockAhead(endedAt ?? 0, now, usualMs));
  const last = past.at(-1);
  const endedAt = last?.endedAt ?? null;
  const endsAt = (endedAt ?? 0) + restMs;
  if (last === undefined || endedAt === null || endsAt <= now) return null;
  const words = `the cooldown after its last ${what}, which ended at ${atTime(endedAt)}, lasts until ${atTime(endsAt)}`;
  if (emergencySince === null) return { words, endsAt };
  if (wasDuringRest(past, restMs) && (isGrowth || !hasHelped(last))) {
    const why = `an emergency may skip only one cooldown, and the last ${what} already did`;
    return { words: `${words}: ${why}`, endsAt };
  }
  const passesAt = emergencySince + emergencyHoldMs;
  if (passesAt <= now) return null;
  return { words: `${words}; in this emergency until ${atTime(passesAt)}`, endsAt: passesAt };
}

/**
 * The wait after an operator has cancelled a rebalance; null if it is over. In an emergency it is short, because writes soon fail, but long
 * enough that the operator is not overruled at once.
 */
export function waitAfterRefusal({ state, volume, crossings, now }: CrossedVolume): Wait | null {
  const { emergencySince } = crossings;
  const refusal = lastRefusedRebalance(state, volume.volume, now);
  if (refusal === undefined) return null;
  const endedAt = refusal.endedAt ?? 0;
  const endsAt =
    emergencySince === null
      ? endedAt + refusalMs
      : Math.max(endedAt + hourMs, emergencySince + emergencyHoldMs);
  if (endsAt <= now) return null;
  const words = `${refusal.plan.id} was cancelled by ${refusal.cancelledBy}, and no rebalance is planned until ${atTime(endsAt)}`;
  return { words, endsAt };
}

/** A server reports the new size of a filesystem within a minute. After twice that time, the expansion has had no effect. */
const newSizeWithinMs = 2 * minuteMs;

/**
 * The wait until the servers report the filesystems that a plan has just expanded; null if they do. The plan ends with the outcomes of its
 * commands, and the old sizes would cause another growth. An emergency does not skip this wait, because it may be over, too.
 */
export function waitForNewSizes(state: State, cluster: Cluster, volume: Volume): Wait | null {
  for (const { plan, steps, endedAt } of plansOfKind(state, volume, 'grow')) {
    if (endedAt === null || Math.abs(cluster.now - endedAt) >= newSizeWithinMs) continue;
    for (const [index, step] of plan.steps.entries()) {
      if (step.kind !== 'grow-filesystem' || steps[index]?.status !== 'done') continue;
      const { server, mountPoint, sizeBytesBefore } = step;
      if (filesystemAt(cluster, server, mountPoint)?.sizeBytes !== sizeBytesBefore) continue;
      const words = `${server} has not reported the new size of ${mountPoint} yet`;
      return { words, endsAt: endedAt + newSizeWithinMs };
    }
  }
  return null;
}

/** A brick frees the space of a moved file in the background, and the next beat reports it. */
const freedWithinMs = 5_000;

/** The wait until the servers report the space that a rebalance has freed; null if it is over. The old figures would cause another plan. */
export function waitForFreedSpace({ state, volume, now }: CrossedVolume): Wait | null {
  const endedAt = endedRebalances(state, volume.volume).at(-1)?.endedAt ?? null;
  if (endedAt === null || Math.abs(now - endedAt) >= freedWithinMs) return null;
  return { words: 'waiting for the free space after its rebalance', endsAt: endedAt + freedWithinMs };
}

/** The wait for the maintenance window; null if it is open or none is set. */
export function waitForWindow({ window }: Pick<Policy, 'window'>, now: number): Wait | null {
  const endsAt = window === null ? null : nextOpening(window, now);
  if (endsAt === null) return null;
  return { words: `waiting for its maintenance window, which opens at ${atTime(endsAt)}`, endsAt };
}

/**
 * Whether the last plan in `ended` began during the wait after the one before it. Then an emergency has already skipped a cooldown, and the
 * next plan must wait. The plans show this, so nothing has to be stored.
 */
function wasDuringRest(ended: readonly PlanRecord[], restMs: number): boolean {
  const startedAt = ended.at(-1)?.startedAt ?? null;
  const before = ended.at(-2)?.endedAt ?? null;
  return startedAt !== null && before !== null && startedAt < before + restMs;
}
