// Messages that an agent or the coordinator dropped. They are reported, so a reached limit is visible outside the log too.
import { type Static, Type } from 'typebox';
import { OneOf } from '../schema.ts';

/** not-understood: invalid or implausible. limit: more than can be stored or forwarded. */
export const dropReasons = ['not-understood', 'limit'] as const;
export type DropReason = (typeof dropReasons)[number];

/** Both values come from outside: a subject, and an error message of a library. */
export const maxSenderLength = 512;
export const maxProblemLength = 1024;

export const Dropped = Type.Object({
  /** The subject of the messages, or the component of Mortar whose limit was reached. */
  sender: Type.String({ maxLength: maxSenderLength }),
  reason: OneOf(dropReasons),
  count: Type.Integer({ minimum: 1 }),
  /** The problem of the newest message, in one sentence. */
  problem: Type.String({ maxLength: maxProblemLength }),
});
export type Dropped = Static<typeof Dropped>;
