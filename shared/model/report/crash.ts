// A crash of a brick: its server lost power, or its filesystem failed. The brick may then lack changes that it had confirmed, and GlusterFS
// has no mark of them. Its own server stores the crash until it is settled, so no coordinator has to see it happen.
import { type Static, Type } from 'typebox';
import { Nullable, OneOf, otherwise } from '../schema.ts';

const Time = Type.Integer({ minimum: 0 });

/** A further crash of the brick has another one, which voids all work for the earlier crash. */
export const CrashId = Type.String({ minLength: 1, maxLength: 64 });

/** More than the bricks that a set can lose. */
export const mostCrashesInSet = 16;

/** Times are ms since 1970 by the clock of its server. After several crashes, they are those of the first. */
export const BrickCrash = Type.Object({
  id: CrashId,
  /** When the brick was last seen before it. */
  at: Time,
  /** Changes from this time on may be lost. */
  since: Time,
  /** Whether another brick may have lacked changes of this one at `at`. */
  hadPendingHeals: Type.Boolean(),
  /** Set if an operator has approved its heal. */
  isApproved: Type.Optional(Type.Boolean()),
});
export type BrickCrash = Static<typeof BrickCrash>;

/** The work of a surviving brick that marks its recent changes for crashed ones. A restart of its agent ends it. */
export const Marking = Type.Object({
  crashes: Type.Array(CrashId, { maxItems: mostCrashesInSet }),
  /** waiting: it goes on with the next order. marked: the pending heals in the same report include all its marks. */
  status: OneOf(['running', 'waiting', 'marked', 'failed'] as const, otherwise('failed')),
  /** How many were marked. */
  entries: Type.Integer({ minimum: 0 }),
  problem: Nullable(Type.String({ maxLength: 512 })),
});
export type Marking = Static<typeof Marking>;
