// The locks that programs hold on the files of a brick. They exist only in its memory, and no client takes them again after its restart.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import { Nullable } from '../schema.ts';

/** A brick lists only its oldest locks, because those are the ones that another brick can lack. */
export const mostLocks = 100;

export const FileLock = Type.Object({
  /** The same on all bricks of a subvolume. */
  id: Type.String({ maxLength: 16 }),
  /** Such as `/data/db by process 512 on web1`. */
  words: Type.String({ maxLength: 400 }),
  /** Whether it is so old that its client has asked all bricks for it. */
  isLasting: Type.Boolean(),
});
export type FileLock = Static<typeof FileLock>;

/** In ms since 1970, by the clock of the coordinator. */
const askedAt = Type.Integer({ minimum: 0 });

export const BrickLocks = Type.Object({
  askedAt,
  /** Null if the brick has not listed them in time. */
  oldest: Nullable(Type.Array(FileLock, { maxItems: mostLocks })),
});
export type BrickLocks = Static<typeof BrickLocks>;

export const LockInquiry = Type.Object({ askedAt, paths: Type.Array(AbsolutePath, { maxItems: 1_000 }) });
export type LockInquiry = Static<typeof LockInquiry>;
