// A census lists the files of a volume before and after a move, and compares the lists (agent/privileged/work/census/README.md).
import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeId, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';

/** Also the name of a file. */
export const CensusId = Type.String({ maxLength: 160, pattern: '^[A-Za-z0-9][A-Za-z0-9_.-]*$' });

/** Random for each brick. Another server needs it to read the lists. */
export const CensusKey = Type.String({ pattern: '^[0-9a-f]{32}$' });

/** The files before and after the move, and what clients have done meanwhile. */
export const censusLists = ['before', 'after', 'changes'] as const;
export const CensusTask = OneOf(['open', ...censusLists, 'compare', 'close']);
export type CensusTask = Static<typeof CensusTask>;

const Names = Type.Object({
  count: Type.Integer({ minimum: 0 }),
  /** Paths in the volume (lib/path-text.ts). Of a long one, only the end. */
  examples: Type.Array(Type.String({ maxLength: 512 }), { maxItems: 5 }),
});

export const Comparison = Type.Object({
  /** How many there were before the move. */
  names: Type.Integer({ minimum: 0 }),
  lost: Names,
  /** Deleted on a server that has restarted: by a user, or by GlusterFS after a crash. */
  doubtful: Names,
  doubled: Names,
  changed: Names,
  /** Changed by a client, which may have been a faulty heal of GlusterFS. */
  directories: Names,
  /** The file with all paths, which exists if there are any. */
  report: AbsolutePath,
});
export type Comparison = Static<typeof Comparison>;

/** The part of one brick, from `open` until `close`. */
export const BrickCensus = Type.Object({
  id: CensusId,
  volume: VolumeName,
  volumeId: VolumeId,
  path: AbsolutePath,
  key: CensusKey,
  done: Type.Array(CensusTask, { maxItems: 8 }),
  running: Nullable(CensusTask),
  /** Why a task has failed for good. */
  problem: Nullable(Type.String({ maxLength: 512 })),
  comparison: Nullable(Comparison),
});
export type BrickCensus = Static<typeof BrickCensus>;
