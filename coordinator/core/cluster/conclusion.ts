// What an activation concludes about the space of a volume.

import type { Plan } from '../../../shared/model/plan/plan.ts';
import type { ExplainedDecision } from '../../../shared/model/policy/decision.ts';

/** Since when the threshold and the emergency threshold have been crossed, ms since 1970; null if they are not. */
export interface Crossings {
  readonly crossedSince: number | null;
  readonly emergencySince: number | null;
}

export interface GrowthConclusion extends Crossings {
  readonly decision: ExplainedDecision;
  /** The plan to propose or run, or null. */
  readonly plan: Plan | null;
  /** Whether the policy runs the plan without approval. */
  readonly isAuto: boolean;
  /** Why the volume's open proposal no longer holds; null if it does, if there is none, or if it was not checked. */
  readonly changed: string | null;
  /** Why its open proposal cannot be approved now, if the decision is to wait or that expansions are off. */
  readonly whyProposalWaits?: string | undefined;
  /** What a waiting decision waits for, as a clause; missing if only its sentence says so. */
  readonly wait?: string | undefined;
  /** The limits that prevent a growth; one sentence each. */
  readonly limits: readonly string[];
  /** Whether a rebalance that an operator requests would free space, although the decision plans none. */
  readonly isRebalanceUseful: boolean;
  /** The blank disks that would make room for an expansion, as `alpha:/dev/sdb`; missing if there are none. */
  readonly blankDisks?: readonly string[];
  /** The room for existing files to grow (growth/judge-headroom.ts); missing if the threshold decides alone. */
  readonly headroom?: {
    /** Whether the crossed threshold needs no action. */
    readonly isAtRest: boolean;
    /** Whether a subvolume needs larger disks or a rebalance. */
    readonly isShort: boolean;
    /** When the first appends fail, as a clause; null if no files are seen to grow. */
    readonly appends: string | null;
  };
  /** Since when an automatic expansion waits for a count of waste, ms since 1970. */
  readonly countAskedAt?: number;
  /** When the decision may change without a new report; null if it cannot. */
  readonly wakeAt: number | null;
}

/** What prevents a change of the volume, unless it has a finding of its own, as a reached limit does. */
export function whyHeldBack({ decision, limits, whyProposalWaits }: GrowthConclusion): string | undefined {
  if (decision.kind !== 'blocked') return whyProposalWaits;
  return limits.length === 0 ? decision.reasons[0] : undefined;
}
