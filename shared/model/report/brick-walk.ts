// The result of a brick walk: files that were created, changed or removed directly on a brick, outside GlusterFS, or whose move was
// interrupted. Each file was checked twice, some time apart, so files that are just being written are not included.
import { type Static, Type } from 'typebox';
import { compareText } from '../../lib/compare-text.ts';
import { Nullable, OneOf } from '../schema.ts';
import { BrickUsage } from './brick-usage.ts';
import { DamagedFiles, tamperKinds } from './damaged-files.ts';

/** The number of example paths for each kind, enough to know where to look. */
export const mostExamples = 3;
/** Longer paths are truncated; paths below a brick have 4 KiB at most. */
export const maxExampleChars = 512;
/** The maximum number of remembered files per brick. If there are more, their number is unknown. */
export const mostWatched = 256;

export const FoundFiles = Type.Object({
  count: Type.Integer({ minimum: 1, maximum: mostWatched }),
  /** Relative to the path of the brick. */
  examples: Type.Array(Type.String({ maxLength: maxExampleChars }), { maxItems: mostExamples }),
});
export type FoundFiles = Static<typeof FoundFiles>;

/** Returns the number of `paths` and the first ones in alphabetical order, or null if there are none. */
export function foundFiles(paths: readonly string[]): FoundFiles | null {
  const sorted = paths.map((path) => path.slice(0, maxExampleChars)).sort(compareText);
  return paths.length === 0 ? null : { count: paths.length, examples: sorted.slice(0, mostExamples) };
}

export const BrickWalk = Type.Object({
  /** Start of the last complete pass, in ms since 1970. It covers all files that existed then. Null before the end of the first pass. */
  passedFrom: Nullable(Type.Integer({ minimum: 0 })),
  /** Number of entries checked in the current pass, or else in the last one. */
  entries: Type.Integer({ minimum: 0 }),
  tampered: Type.Array(Type.Object({ kind: OneOf(tamperKinds), ...FoundFiles.properties }), {
    maxItems: tamperKinds.length,
  }),
  /** Files with the marks of a move to another subvolume. Missing if there are none. */
  halfMoved: Type.Optional(FoundFiles),
  damaged: Type.Optional(DamagedFiles),
  /** Whether there were more files than the maximum. */
  hasMore: Type.Boolean(),
  /** The holes of sparse files, in the last complete pass or the current one. Missing if none were seen. */
  holeBytes: Type.Optional(Type.Integer({ minimum: 0 })),
  /** Whether one of these two passes saw a default ACL below the root. Missing if none did. */
  hasDefaultAcls: Type.Optional(Type.Boolean()),
  /** Of the last complete pass. Missing before it. */
  usage: Type.Optional(BrickUsage),
});
export type BrickWalk = Static<typeof BrickWalk>;
