// A crash of a brick: its server lost power, or its filesystem failed. The brick may then lack changes that it had confirmed, and GlusterFS
// has no mark of them. Its own server stores the crash until it is settled, so no coordinator has to see it happen. A brick
// that returns in an earlier state is treated alike.
import { type Static, Type } from 'typebox';
import { Nullable, OneOf, otherwise } from '../schema.ts';

const Time = Type.Integer({ minimum: 0 });

/** A further crash of the brick has another one, which voids all work for the earlier crash. */
export const CrashId = Type.String({ minLength: 1, maxLength: 64 });

/** Times are ms since 1970 by the clock of its server. After several crashes, they are those of the first. */
export const BrickCrash = Type.Object({
  id: CrashId,
  /** Missing for a crash. misplaced: it has served with the files of another brick. */
  cause: Type.Optional(OneOf(['outdated', 'misplaced'] as const, otherwise('outdated'))),
  /** When the brick was last seen before it. */
  at: Time,
  /** Changes from this time on may be lost. */
  since: Time,
  /** Whether another brick may have lacked changes of this one at `at`. */
  hadPendingHeals: Type.Boolean(),
  /** Set if an operator has approved its heal. */
  isApproved: Type.Optional(Type.Boolean()),
  /** Set if it was repaired behind its fence. */
  isMended: Type.Optional(Type.Boolean()),
});
export type BrickCrash = Static<typeof BrickCrash>;

/** The repair of a fenced brick. It is running unless it has a problem. A restart of its agent ends it. */
export const Mending = Type.Object({ problem: Nullable(Type.String({ maxLength: 512 })) });
