// An order sends one step to an agent, which returns an outcome. The ID of the order contains the step and the attempt, so a repeated order
// is recognised and answered with the recorded outcome.
import { type Static, Type } from 'typebox';
import { minuteMs } from '../../lib/time.ts';
import { PlanId, ServerName } from '../names.ts';
import { OneOf, otherwise } from '../schema.ts';
import { Step } from './step.ts';

const Milliseconds = Type.Integer({ minimum: 0 });

/** Increases whenever a coordinator starts. The limit keeps it an exact number that is printed without an exponent. */
const highestEpoch = 1_000_000_000_000;
export const Epoch = Type.Integer({ minimum: 0, maximum: highestEpoch });

/**
 * A token from the privileged process, which creates a new one every few seconds and accepts it only for a limited time by its own
 * monotonic clock. An order with a ticket therefore cannot be delayed or replayed for long, even if clocks are wrong.
 */
export const Ticket = Type.String({ minLength: 16, maxLength: 64 });

/** The maximum age of a ticket when an order begins: the maximum age of a usable report, plus the delivery time of the order. */
export const ticketLifeMs = 2 * minuteMs;

export const Order = Type.Object({
  /** `<epoch>.<plan>.<step index>.<attempt>` */
  id: Type.String({ minLength: 1, maxLength: 256, pattern: '^[A-Za-z0-9_.-]+$' }),
  epoch: Type.Integer({ minimum: 1, maximum: highestEpoch }),
  plan: PlanId,
  stepIndex: Type.Integer({ minimum: 0 }),
  server: ServerName,
  issuedAt: Milliseconds,
  /**
   * By the coordinator's clock, its ticket has expired by then. Only the ticket decides, but the agents of 0.3.0 refuse an order without
   * this field, and they still get withdrawals and the fix-layout after an add-brick.
   */
  deadline: Milliseconds,
  step: Step,
  /** From the server's last report. An order without one does not begin. */
  ticket: Type.Optional(Ticket),
  /** Withdraws the order: it must not begin any more. If it already did, it returns its outcome, and stops only if its step `givesWay`. */
  isWithdrawn: Type.Optional(Type.Literal(true)),
});
export type Order = Static<typeof Order>;

export const outcomeKinds = ['done', 'busy', 'failed', 'refused', 'unknown'] as const;
export type OutcomeKind = (typeof outcomeKinds)[number];

/** The reasons for a refusal that change what is ordered next. */
export const RefusalCode = OneOf(['heal-daemon-down']);
export type RefusalCode = Static<typeof RefusalCode>;

/**
 * The result of an order. done: the effect exists, from this order or before. busy: Gluster was busy, so try again. failed: Gluster
 * returned an error. refused: the order was invalid and did not begin. unknown: it began, but its result has not been reported, so check before another
 * attempt.
 */
export const Outcome = Type.Object({
  orderId: Type.String({ maxLength: 256 }),
  plan: PlanId,
  stepIndex: Type.Integer({ minimum: 0 }),
  server: ServerName,
  kind: OneOf(outcomeKinds, otherwise('unknown')),
  message: Type.String({ maxLength: 4096 }),
  code: Type.Optional(RefusalCode),
  beganAt: Milliseconds,
  endedAt: Milliseconds,
});
export type Outcome = Static<typeof Outcome>;
