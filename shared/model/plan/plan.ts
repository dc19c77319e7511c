// A plan: an immutable list of steps for one goal, with its reasons and its preview. Its progress is in a separate PlanRecord, so the hash
// of a plan always identifies what was previewed and approved.

import { type Static, Type } from 'typebox';
import { AbsolutePath, PlanId, ServerName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { Verification } from './former-steps.ts';
import { Goal } from './goal.ts';
import { planStatuses } from './plan-statuses.ts';
import { Details } from './repair.ts';
import { Risk } from './risk.ts';
import { Stake } from './stake.ts';
import { Step } from './step.ts';

const Milliseconds = Type.Integer({ minimum: 0 });

/** A slot that was considered: chosen, possible but not needed, or refused. */
export const Candidate = Type.Object({
  server: ServerName,
  slot: AbsolutePath,
  verdict: Type.Union([Type.Literal('chosen'), Type.Literal('possible'), Type.Literal('refused')]),
  /** One sentence: why it was chosen or not. */
  reason: Type.String(),
  /** The expected usage of the filesystem with the new brick, by which slots are compared. Null if no brick is possible there. */
  expectedFillPercent: Nullable(Type.Number({ minimum: 0 })),
  freeBytes: Nullable(Type.Integer({ minimum: 0 })),
  sizeBytes: Nullable(Type.Integer({ minimum: 0 })),
});
export type Candidate = Static<typeof Candidate>;

/** The usable space of a volume in bytes. A subvolume counts as its smallest member × its data bricks. */
export const Space = Type.Object({
  subvolumes: Type.Integer({ minimum: 0 }),
  bricks: Type.Integer({ minimum: 0 }),
  sizeBytes: Type.Integer({ minimum: 0 }),
  freeBytes: Type.Integer({ minimum: 0 }),
});
export type Space = Static<typeof Space>;

/** The usage of each subvolume when the rebalance is planned, and the expected usage after it. */
export const Balance = Type.Object({
  subvolumes: Type.Array(
    Type.Object({
      /** From 0, in Gluster's order. */
      index: Type.Integer({ minimum: 0 }),
      sizeBytes: Type.Integer({ minimum: 0 }),
      freeBytesBefore: Type.Integer({ minimum: 0 }),
      freeBytesAfter: Type.Integer({ minimum: 0 }),
    }),
  ),
  movingBytes: Type.Integer({ minimum: 0 }),
  /** From the measured rate of this volume. Null without earlier measurements. */
  expectedMs: Nullable(Milliseconds),
  /** At a typical rate. Missing in older plans. */
  assumedMs: Type.Optional(Milliseconds),
});
export type Balance = Static<typeof Balance>;

const Change = Type.Object({ before: Type.Integer({ minimum: 0 }), after: Type.Integer({ minimum: 0 }) });

/** Enough to retire a server with six hundred bricks. Larger tasks need several plans. */
export const mostSteps = 2_000;

export const Plan = Type.Object({
  id: PlanId,
  goal: Goal,
  writtenAt: Milliseconds,
  /** SHA-256 of goal, steps and the names of losses that were not requested. */
  hash: Type.String({ pattern: '^[0-9a-f]{64}$', 'x-kind': 'hash' }),
  steps: Type.Array(Step, { minItems: 1, maxItems: mostSteps }),
  /** The trigger, the size and the choice, one sentence each. */
  reasons: Type.Array(Type.String()),
  /** The harm that the plan can do. Not part of the hash. */
  risks: Type.Array(Risk),
  /** What its steps destroy, as shown when it was written. Missing if it has shown nothing. */
  stakes: Type.Optional(Type.Array(Stake)),
  /** All slots in a preview. A stored plan has the chosen ones and the first hundred others. */
  candidates: Type.Array(Candidate),
  before: Space,
  after: Space,
  /** The number of different server sets that hold subvolumes. Fewer sets mean fewer ways to lose data. */
  copysets: Change,
  /** The maximum number of other servers that hold copies of one server's data. A higher number means faster heals. */
  scatterWidth: Change,
  /** Only for plans that move files between subvolumes. */
  balance: Type.Optional(Balance),
  /** Only for repairs: what was found when the plan was written. */
  details: Type.Optional(Type.Array(Details)),
});
export type Plan = Static<typeof Plan>;

export type PlanStatus = (typeof planStatuses)[number];

/** Whether a plan with this status has begun and not ended. This includes paused plans, whose last order may still be in progress. */
export function isUnderWay(status: PlanStatus): boolean {
  return status === 'running' || status === 'paused' || status === 'stopping';
}

/** The time of the last progress of a heal, and the figures with which the next one is detected. */
const HealProgress = Type.Object({
  at: Milliseconds,
  pending: Type.Number(),
  /** The difference between the fullest other brick of the set and the new one. */
  missingFiles: Type.Number(),
  /** The same for their filesystems, which can also hold other data, so it can be negative. */
  missingBytes: Type.Number(),
});
export type HealProgress = Static<typeof HealProgress>;

/**
 * The progress of one step. The status is `ordered` instead of `running`, because the coordinator knows only what it sent and what it
 * observed.
 */
export const StepProgress = Type.Object({
  status: Type.Union([
    Type.Literal('waiting'),
    Type.Literal('ordered'),
    Type.Literal('done'),
    Type.Literal('failed'),
  ]),
  attempts: Type.Integer({ minimum: 0 }),
  orderId: Nullable(Type.String()),
  orderedAt: Nullable(Milliseconds),
  /** The time of the first order. Missing before it. */
  firstOrderedAt: Type.Optional(Milliseconds),
  /** The time until which the server may begin the newest order. */
  deadline: Nullable(Milliseconds),
  /** For a step that starts a rebalance: the task on its server right before the first order. */
  taskIdBefore: Type.Optional(Nullable(Type.String({ maxLength: 64 }))),
  /** How many orders were refused since the step began, its last task failed, or its last reminder. */
  refusals: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Why the newest order was refused. Null or missing if it was not, or for a reason without a code. Only stored plans have the second. */
  refusalCode: Type.Optional(Nullable(OneOf(['heal-daemon-down', 'unknown-brick']))),
  /** How many orders repeated one that had no known effect. */
  repeats: Type.Optional(Type.Integer({ minimum: 0 })),
  /** How many orders repeated one that has started work, but may not have reached every server. */
  reminders: Type.Optional(Type.Integer({ minimum: 0 })),
  /** How many orders followed the effect of the step, to repair a side effect. */
  followUps: Type.Optional(Type.Integer({ minimum: 0 })),
  /** For a heal: the time of the last repeated order that restarted it. */
  restartedAt: Type.Optional(Milliseconds),
  /** For a heal: when it last made progress, and what is left. Null while that is unknown. */
  lastProgress: Type.Optional(Nullable(HealProgress)),
  /** How many of its tasks have failed and were started again. */
  failedTasks: Type.Optional(Type.Integer({ minimum: 0 })),
  /** For the move that empties a subvolume: how often it has begun again, because files were found after it. */
  rounds: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Whether the task of the newest order was seen in progress, so that it can only disappear if another program stops it. */
  hasBegun: Type.Optional(Type.Boolean()),
  /** The ID of that task. */
  taskId: Type.Optional(Nullable(Type.String({ maxLength: 64 }))),
  /** Only in stored plans: the used bytes of each subvolume at the first order; null if they were unknown. */
  heldBefore: Type.Optional(Type.Array(Nullable(Type.Number()))),
  /** For an add-brick: about how many directories its volume had. Missing if they were few or not counted. */
  directories: Type.Optional(Type.Integer({ minimum: 0 })),
  /** For completed file moves: the bytes moved by all servers. Missing if one of them did not report them. */
  movedBytes: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Only in stored plans: the result of the step that verified a move. */
  verification: Type.Optional(Verification),
  /** The earliest time for the next attempt. */
  retryAt: Nullable(Milliseconds),
  /**
   * Since when the step could neither be ordered nor be seen in progress, and the epoch of that observation. Null or missing otherwise.
   */
  stalled: Type.Optional(Nullable(Type.Object({ since: Milliseconds, epoch: Type.Integer({ minimum: 0 }) }))),
  endedAt: Nullable(Milliseconds),
  message: Nullable(Type.String()),
});
export type StepProgress = Static<typeof StepProgress>;

export const PlanRecord = Type.Object({
  plan: Plan,
  status: OneOf(planStatuses),
  /** The user who approved the plan, or `policy` in auto mode. */
  approvedBy: Nullable(Type.String()),
  startedAt: Nullable(Milliseconds),
  endedAt: Nullable(Milliseconds),
  /** The user who requested the plan. Null or missing if it comes from the policy. */
  askedBy: Type.Optional(Nullable(Type.String())),
  /** The user who cancelled the plan. Null or missing if there is none, for example if Mortar replaced the plan. */
  cancelledBy: Type.Optional(Nullable(Type.String())),
  /** Why the plan ended, or who paused it, if the steps do not show that. */
  message: Nullable(Type.String()),
  /** The progress of the plan's own steps, then of the steps that stop it. */
  steps: Type.Array(StepProgress),
  /** How the plan is stopped, and its final status. Null or missing unless the plan ends before its steps are done. */
  stop: Type.Optional(
    Nullable(
      Type.Object({
        /** Empty if only an order has to finish. */
        steps: Type.Array(Step, { maxItems: 16 }),
        ends: Type.Union([Type.Literal('cancelled'), Type.Literal('failed')]),
        beganAt: Milliseconds,
        /** When the last order of the plan itself had finished. Later reports show all its effects. */
        quietAt: Type.Optional(Milliseconds),
      }),
    ),
  ),
});
export type PlanRecord = Static<typeof PlanRecord>;

/** Returns the steps in the order of their progress: the plan's own, then those that stop it. */
export function stepsOf({ plan, stop }: PlanRecord): readonly Step[] {
  return stop == null ? plan.steps : [...plan.steps, ...stop.steps];
}
