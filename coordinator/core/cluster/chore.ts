// A chore is an order without a plan. It holds back no plan and needs no approval, for the reasons in chores/unasked-table.ts. Only the
// journal stores it: after a restart, the coordinator orders again what is due.

import { minuteMs } from '../../../shared/lib/time.ts';
import type { PlanId } from '../../../shared/model/names.ts';
import { type Order, type Outcome, ticketLifeMs } from '../../../shared/model/plan/order.ts';
import type { StepWith } from '../../../shared/model/plan/step.ts';
import { poolSubject } from './pools-in-use.ts';

export type ChoreStep = StepWith<'isChore'>;

export interface Chore {
  readonly order: Order & { readonly step: ChoreStep };
  readonly outcome: Outcome | null;
  /** How many chores of its subject came right before it, less than `usualRestMs` apart. */
  readonly streak: number;
  /** Set if the one before it did not succeed. */
  readonly isRetry?: boolean;
  /** For reclaimed space: the most that its filesystem has had free since the order. */
  readonly mostFreeBytes?: number;
}

/** The newest chore of each subject within the last day, by `subjectOf`. */
export type Chores = ReadonlyMap<string, Chore>;

/** The time between two chores of a subject, unless it is urgent. */
export const usualRestMs = 5 * minuteMs;

/** What the orders of chores have in place of a plan. */
export const noPlan = 'no-plan' as PlanId;

export function poolChoreSubject(kind: Extract<ChoreStep, { pool: string }>['kind'], pool: string): string {
  return `${kind} ${pool}`;
}

export function scrubSubject(server: string, path: string): string {
  return `scrub ${server}:${path}`;
}

export function subjectOf(step: ChoreStep): string {
  if (step.kind === 'mend-brick' || step.kind === 'settle-crash' || step.kind === 'stop-moves')
    return `${step.kind} ${step.server}:${step.path}`;
  if ('snapshot' in step || step.kind === 'resume-heals') return `${step.kind} ${step.volumeId}`;
  if (step.kind === 'scrub-brick') return scrubSubject(step.server, step.path);
  if (step.kind === 'count-waste') return `waste ${step.server}:${step.path}`;
  if ('pool' in step) return poolChoreSubject(step.kind, poolSubject(step.server, step.pool));
  return `${step.server}:${step.mountPoint}`;
}

/** Whether its server may still begin it, or has not answered yet. */
export function isPending({ order, outcome }: Chore, now: number): boolean {
  return outcome === null && now - order.issuedAt < ticketLifeMs;
}

/** Whether the last chore of the same subject is old enough. */
export function isRested(step: ChoreStep, chores: Chores, now: number, restMs: number): boolean {
  const last = chores.get(subjectOf(step));
  return last === undefined || (!isPending(last, now) && now - last.order.issuedAt >= restMs);
}

/** The chore that waits for this outcome from this server. */
export function choreAwaiting(chores: Chores | undefined, { orderId, server }: Outcome): Chore | undefined {
  return chores
    ?.values()
    .find(({ order, outcome }) => order.id === orderId && order.server === server && outcome === null);
}
