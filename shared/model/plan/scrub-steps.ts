// The chore by which a brick takes part in a scrub (report/scrub.ts), and the order of its tasks.
import { type Static, Type } from 'typebox';
import { type BrickScrub, ListKey, mostBricksInSet, ScrubId, type ScrubResult } from '../report/scrub.ts';
import { Nullable, OneOf } from '../schema.ts';
import { BrickName } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { onBrick } from './step-fields.ts';

/** What an entry counts for the rate, besides its content. */
export const scrubBytesPerEntry = 32 * 1024;

/** The same in all orders of a scrub of a subvolume, except for the rate and the keys. */
export const ScrubScope = Type.Object({
  readsContent: Type.Boolean(),
  /** Content is only read if a brick has a later ctime, in ms since 1970 by the clocks of the bricks. Null for all. */
  since: Nullable(Type.Integer({ minimum: 0 })),
  /** Null for no limit. */
  bytesPerSecond: Nullable(Type.Integer({ minimum: 1 })),
  /** Whether the last brick is one. */
  hasArbiter: Type.Boolean(),
  /** 0 unless the volume is dispersed. */
  redundancy: Type.Integer({ minimum: 0 }),
  /** The whole subvolume, in its order. A key is null until its brick has reported it. */
  bricks: Type.Array(Type.Object({ ...BrickName.properties, key: Nullable(ListKey) }), {
    minItems: 2,
    maxItems: mostBricksInSet,
  }),
  /** Of this brick in `bricks`. */
  position: Type.Integer({ minimum: 0 }),
  round: Type.Integer({ minimum: 1 }),
});
export type ScrubScope = Static<typeof ScrubScope>;

const tasks = {
  list: 'read the copies',
  compare: 'compare the lists of copies',
  pause: 'pause the scrub',
  close: 'delete the lists of the scrub',
};

export const scrubBrick = defineStep('scrub-brick', {
  fields: {
    ...onBrick,
    /** The first `list` of another scrub replaces that of the brick. */
    scrub: ScrubId,
    /** After `pause` or a restart, the same task goes on where it was. */
    task: OneOf(['list', 'compare', 'pause', 'close']),
    /** For `list` and `compare`. */
    scope: Type.Optional(ScrubScope),
  },
  describe: ({ task, server, path }) => `${tasks[task]} on ${server}:${path}`,
  traits: ['isHarmless', 'isChore'],
  changes: ['gluster'],
});
export type ScrubBrick = Static<typeof scrubBrick.schema>;

export type ScrubStage =
  | { readonly task: 'list' | 'compare'; readonly round: number; readonly positions: readonly number[] }
  | { readonly task: null; readonly result: ScrubResult };

/**
 * The task that a subvolume waits for, and on which bricks; it may be running there. `parts` are their reports of this scrub. A
 * `leastRound` above that of a final result looks at its differences and unjudged names again.
 */
export function scrubStage(parts: readonly (BrickScrub | undefined)[], leastRound = 1): ScrubStage {
  const result = parts[0]?.result ?? null;
  if (result?.suspects === 0 && result.round >= leastRound) return { task: null, result };
  const round = (result?.round ?? 0) + 1;
  const positions = parts.flatMap((part, position) => (part?.listed === round ? [] : position));
  return positions.length > 0
    ? { task: 'list', round, positions }
    : { task: 'compare', round, positions: [0] };
}
