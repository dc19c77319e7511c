// The repair of copies that differ although GlusterFS has marked nothing. `save` keeps what a later step on another brick overwrites,
// `discard` changes the losing copies, and `heal` fills the gaps of one subvolume and proves the result. No directory is marked, because its
// heal would delete the names that only the losing brick has. Each `position` counts the bricks of the volume from 0.
import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath, Gfid } from '../entry-names.ts';
import { mostBricksInSet, ScrubCopy } from '../report/scrub.ts';
import { Nullable, OneOf } from '../schema.ts';
import { defineStep, sectionsOfSaving } from './define-step.ts';
import { describeSavedPlace } from './saved-copies.ts';
import { onBrick } from './step-fields.ts';

/** Names in one plan. */
export const mostLevelledNames = 400;
/** Below a directory that a brick lacks. Its heal reaches all of them, so each is checked before. */
export const mostNamesInTree = 2_000;

const Count = Type.Integer({ minimum: 0 });
const Positions = Type.Array(Count, { minItems: 1, maxItems: mostBricksInSet });
const Group = Type.String({ pattern: '^[0-9a-f]{16}$' });

const { type, size, mode, uid, gid, mtime } = ScrubCopy.properties;

/** A copy as the operator has seen it. If it has changed since, its file is left alone. */
const ShownCopy = Type.Object({ type, gfid: Gfid, size, mode, uid, gid, mtime });
export type ShownCopy = Static<typeof ShownCopy>;

/** The copies of all bricks but the `keepers` are healed from these. */
const Overwrite = Type.Object({
  kind: Type.Literal('overwrite'),
  keepers: Positions,
  /** Its owner, mode and attributes remain. */
  source: Count,
  /** Otherwise only those differ. */
  isOfContent: Type.Boolean(),
  /** Set if nothing shows that the fragments of the keepers belong together. */
  isUnproved: Type.Optional(Type.Literal(true)),
  /** Set if they are of different writes: the sizes of the file and of each fragment that they can still give, and what the longest had beyond. */
  cut: Type.Optional(Type.Object({ fileBytes: Count, fragmentBytes: Count, lostBytes: Count })),
});
export type Overwrite = Static<typeof Overwrite>;

const Fate = Type.Union([
  Overwrite,
  Type.Object({ kind: Type.Literal('rename'), to: EntryPath }),
  Type.Object({
    kind: Type.Literal('remove'),
    /** Set if an operator has chosen its loss. Otherwise another file takes its name. The numbers are null if unknown. */
    lost: Type.Optional(
      Type.Object({ names: Nullable(Count), bytes: Nullable(Count), isReadable: Type.Boolean() }),
    ),
  }),
]);

/** What happens to one entry of the brick of the step. */
const CopyChange = Type.Object({
  path: EntryPath,
  shown: ShownCopy,
  fate: Fate,
  /** What other bricks must still have. Null for nothing: not the name if it is removed, and otherwise not the file. */
  witnesses: Type.Array(Type.Object({ position: Count, shown: Nullable(ShownCopy) }), {
    maxItems: mostBricksInSet,
  }),
  /** Set for a part of a sharded file. */
  group: Type.Optional(Group),
});
export type CopyChange = Static<typeof CopyChange>;

/** A sharded file of which the brick saves all its parts. */
const ShardedFile = Type.Object({ gfid: Gfid, path: Nullable(EntryPath), group: Group });
export type ShardedFile = Static<typeof ShardedFile>;

/** A name of the subvolume after the repair. */
const LevelName = Type.Object({
  path: EntryPath,
  /** Null if no brick has the name any more. */
  kept: Nullable(Type.Object({ gfid: Gfid, source: Count })),
  /** Set for a directory that a brick lacks with all its content. */
  isTree: Type.Optional(Type.Literal(true)),
  /** Set for a directory that had another name on a brick, so that nothing in it was compared. */
  isMoved: Type.Optional(Type.Literal(true)),
});
export type LevelName = Static<typeof LevelName>;

export const levelCopies = defineStep('level-copies', {
  fields: {
    stage: OneOf(['save', 'discard', 'heal'] as const),
    ...onBrick,
    position: Count,
    /** A name can have a new content, and take two renames. */
    changes: Type.Array(CopyChange, { maxItems: 3 * mostLevelledNames }),
    sharded: Type.Array(ShardedFile, { maxItems: mostBricksInSet * mostLevelledNames }),
    names: Type.Array(LevelName, { maxItems: mostLevelledNames }),
  },
  describe({ stage, server, path, volume, changes, sharded, names }) {
    const brick = `${server}:${path}`;
    const place = `${server}:${describeSavedPlace(volume)}`;
    const saved = [
      ...(changes.length > 0 ? [counted(changes.length, 'copy', 'copies')] : []),
      ...(sharded.length > 0 ? [`the parts of ${counted(sharded.length, 'sharded file')}`] : []),
    ];
    return {
      save: `save ${saved.join(' and ')} of ${brick} to ${place}`,
      discard: `overwrite, rename or delete ${counted(changes.length, 'entry', 'entries')} on ${brick}, after saving to ${place}`,
      heal: `heal ${counted(names.length, 'name')} in the subvolume of ${brick}, compare their copies, and read them through a new mount`,
    }[stage];
  },
  changes: sectionsOfSaving,
});
export type LevelCopies = Static<typeof levelCopies.schema>;
