// Notifications by webhook or email: new and resolved findings, plans that wait for approval, and plans that ended. Webhooks receive this
// as JSON.
import { type Static, Type } from 'typebox';
import { Risk } from '../plan/risk.ts';
import { Nullable, OneOf } from '../schema.ts';
import { FindingName, RemedyCommand } from './finding.ts';
import { severities } from './severity.ts';

/** Chat services cut off long messages. */
export const mostRisks = 10;

/** Events that can be selected for a target. */
export const newsEvents = ['finding', 'finding-over', 'plan-waiting', 'plan-done', 'plan-failed'] as const;
export type NewsEvent = (typeof newsEvents)[number];

/** The maximum number of listed consequences per cause. */
export const mostConsequences = 10;

export const News = Type.Object({
  /** `test` is for test notifications. */
  event: OneOf([...newsEvents, 'test']),
  severity: OneOf(severities),
  /** The code of a finding, or the goal of a plan. */
  code: Type.String(),
  /** The subject of a finding, or the ID of a plan. */
  subject: Type.String(),
  sentence: Type.String(),
  /** A command, or where to look. Null if no action is needed. */
  remedy: Nullable(Type.String()),
  /** Missing if the remedy does not end with a command. */
  command: Type.Optional(RemedyCommand),
  /** True for a finding that Mortar solves automatically. It is sent again if that changes. */
  isAutomatic: Type.Optional(Type.Boolean()),
  /** The time of the event, or the start of a finding, in ms since 1970. */
  at: Type.Integer({ minimum: 0 }),
  /** The link to the dashboard, as the part of the URL after `#`. */
  place: Type.String(),
  /** Consequences of a finding as sentences, most severe first. Missing if there are none. */
  consequences: Type.Optional(Type.Array(Type.String(), { maxItems: mostConsequences })),
  /** The first risks of a plan that is pending approval. Missing if there are none. */
  risks: Type.Optional(Type.Array(Risk, { maxItems: mostRisks })),
  /** The findings that cause this one. Missing if there are none. */
  causedBy: Type.Optional(Type.Array(FindingName)),
  /** Whether the news of its cause is sufficient for users. Only programs receive it then. */
  isImplied: Type.Optional(Type.Boolean()),
  /** True if the finding was sent before, and has not been resolved since. */
  isRepeated: Type.Optional(Type.Boolean()),
});
export type News = Static<typeof News>;

/** A longer list would not be read. */
export const mostNews = 50;

export const Notification = Type.Object({
  /** The same for each delivery attempt. */
  id: Type.String({ minLength: 1 }),
  /** When it was created, in ms since 1970. */
  at: Type.Integer({ minimum: 0 }),
  /** Most severe first. */
  news: Type.Array(News, { minItems: 1, maxItems: mostNews }),
  /** The number of further news items. */
  more: Type.Integer({ minimum: 0 }),
});
export type Notification = Static<typeof Notification>;

const Count = Type.Integer({ minimum: 0 });

/** A notification target with its delivery status. Times are in ms since 1970; the numbers count from the start of the coordinator. */
export const Notified = Type.Object({
  name: Type.String(),
  /** The address without secrets. */
  address: Type.String(),
  /** The number of waiting notifications. */
  waiting: Count,
  delivered: Count,
  /** The number of failed attempts. */
  failures: Count,
  /** Notifications that were discarded after failed attempts or because of the limit. */
  dropped: Count,
  /** The last successful delivery. Null if there was none since the coordinator started, or since the target was changed. */
  deliveredAt: Nullable(Count),
  /** Start of the current delivery problem. Null if there is none. */
  failingSince: Nullable(Count),
  /** The last error in one sentence. An email may reach only some of its recipients. */
  problem: Nullable(Type.String()),
});
export type Notified = Static<typeof Notified>;

/** The result of a test. `problem` is null if it succeeded. */
export const Tested = Type.Object({ name: Type.String(), problem: Nullable(Type.String()) });
export type Tested = Static<typeof Tested>;

export const targetNameForm = /^[a-z0-9][a-z0-9-]{0,62}$/;
