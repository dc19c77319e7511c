// The input of the decision about a volume's space, and the answer to each of its questions.

import { atTime } from '../../../shared/lib/time.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import type { Candidate, Plan, PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { DecisionKind } from '../../../shared/model/policy/decision.ts';
import type { Volume } from '../../../shared/model/volume/volume.ts';
import type { Cluster, ClusterVolume } from '../cluster/cluster.ts';
import type { CrossedVolume, Wait } from '../growth/hold-and-cooldown.ts';
import type { Balancing } from '../growth/judge-balance.ts';
import { refusalMs } from '../growth/past-growths.ts';
import type { Weighed } from '../growth/weigh-levels.ts';

/** What is known of the volume itself. */
export interface VolumeQuestion extends CrossedVolume, Weighed {
  /** The volume by its reporting bricks, if these show its level while others are missing. Only `volume` shows whether it may change. */
  readonly judged: ClusterVolume;
  /** Why the level is known from only some of the bricks, or not at all, so that nothing may be changed; null if all of them report. */
  readonly whyIncomplete: string | null;
  /** The effect of a rebalance on the crossed threshold. */
  readonly balancing: Balancing;
}

export interface Question extends VolumeQuestion {
  readonly cluster: Cluster;
  readonly isExplained: boolean;
}

export interface Answer {
  readonly kind: DecisionKind;
  readonly sentence: string;
  readonly reasons?: readonly string[];
  readonly candidates?: Candidate[];
  /** The plan in progress that the answer is about. */
  readonly runningPlan?: PlanId;
  /** The plan to propose or run. */
  readonly plan?: Plan;
  /** Whether the plan waits for approval although the mode of the policy is `auto`. */
  readonly needsApproval?: boolean;
  readonly changed?: string | null;
  readonly limits?: readonly string[];
  readonly isRebalanceUseful?: boolean;
  readonly blankDisks?: readonly string[];
  readonly countAskedAt?: number;
  readonly wakeAt?: number | null;
  readonly wait?: string;
}

/** `vol1 has 12.3% free in subvolume 2, below 20%`. */
export function describeCrossing({ volume: { volume }, level }: Pick<Question, 'volume' | 'level'>): string {
  return `${volume.name} has ${level.kind === 'below' ? level.words : 'an unknown amount of free space'}`;
}

/** The decision to wait; null if there is nothing to wait for. */
export function waiting(question: VolumeQuestion, wait: Wait | null): Answer | null {
  if (wait === null) return null;
  return {
    kind: 'waiting',
    sentence: `${describeCrossing(question)}; ${wait.words}`,
    wakeAt: wait.endsAt,
    wait: wait.words,
  };
}

/** The decision that the volume needs space, but `what` (a clause) because of `reasons`. */
export function blocked(question: VolumeQuestion, what: string, reasons: readonly string[]): Answer {
  return { kind: 'blocked', sentence: `${describeCrossing(question)}, but ${what}: ${reasons[0]}`, reasons };
}

/** The wait after an operator has cancelled a plan for more space, as a clause after its id. */
export function waitAfterCancel({ endedAt, cancelledBy }: PlanRecord, { name }: Volume): Wait {
  const endsAt = (endedAt ?? 0) + refusalMs;
  const words = `was cancelled by ${cancelledBy} and is not proposed again until ${atTime(endsAt)}. To propose it now: mortar volume grow ${name}`;
  return { words, endsAt };
}
