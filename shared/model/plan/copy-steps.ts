// The steps that end a split-brain, or clear entries that cannot heal. The first discard can start a heal that overwrites the copies on all
// other bricks, so saving is a step of its own.
import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath, Gfid } from '../entry-names.ts';
import { ShardedSize, Tree } from '../report/file-parts.ts';
import { EntryName } from '../report/heal-entries.ts';
import { Nullable, OneOf } from '../schema.ts';
import { defineStep, sectionsOfSaving } from './define-step.ts';
import { describeSavedPlace } from './saved-copies.ts';
import { onBrick, onVolume } from './step-fields.ts';

/** As many as the coordinator follows in one set. */
export const mostEntriesPerPlan = 128;

/** HOST:PATH */
const BrickSpec = Type.String({ maxLength: 4400 });

const WayToLose = Type.Union([
  /** The copy stops blaming the brick `winner`, and so a heal overwrites it. */
  Type.Object({
    kind: Type.Literal('content'),
    winner: BrickSpec,
    aspects: Type.Array(OneOf(['data', 'metadata'] as const), { minItems: 1, maxItems: 2 }),
  }),
  /** Its name is deleted, with all that is below it. */
  Type.Object({ kind: Type.Literal('name') }),
  /** It has no name. Its remains in .glusterfs are deleted. */
  Type.Object({ kind: Type.Literal('remains') }),
  /** All shards of the file on this brick. They are only deleted when no brick has the file any more. */
  Type.Object({ kind: Type.Literal('shards'), ...ShardedSize.properties }),
  /** It is only saved, as the first shard of a file that loses others. */
  Type.Object({ kind: Type.Literal('nothing') }),
]);

/** The copy that must remain, as the operator has seen it. */
const KeptCopy = Type.Object({
  brick: BrickSpec,
  gfid: Gfid,
  /** On the brick. Null for a directory. */
  sizeBytes: Nullable(Type.Number()),
  modifiedAt: Type.Optional(Type.Number()),
  /** Whether it blames the losing brick. Without that mark, no heal would follow the discard. */
  blamesLoser: Type.Boolean(),
});
export type KeptCopy = Static<typeof KeptCopy>;

const LosingCopy = Type.Object({
  ...EntryName.properties,
  /** What the operator has seen. Null for a directory, whose names a heal can still merge, and for a mark without a file. */
  shown: Nullable(Type.Object({ sizeBytes: Type.Number(), modifiedAt: Type.Number() })),
  loses: WayToLose,
  /** For a copy that loses its content or its name. */
  kept: Type.Optional(KeptCopy),
  /** What leaves the volume with a directory. */
  tree: Type.Optional(Tree),
  /** The same for all parts of one file. */
  group: Type.Optional(Type.String({ pattern: '^[0-9a-f]{16}$' })),
});
export type LosingCopy = Static<typeof LosingCopy>;

const ofCopies = {
  ...onBrick,
  /** Counts the bricks of the volume from 0. An agent refuses a step without it, which only ended plans have. */
  position: Type.Optional(Type.Integer({ minimum: 0 })),
  copies: Type.Array(LosingCopy, { minItems: 1, maxItems: mostEntriesPerPlan }),
};

/** A fresh mount must list `path` once, and show what `brick` has with this gfid. */
const ChosenFile = Type.Object({
  ...EntryName.properties,
  brick: BrickSpec,
  /** The size that the operator has chosen. It may only differ after a write that is later than `modifiedAt`. */
  shown: Nullable(Type.Object({ sizeBytes: Type.Number(), modifiedAt: Type.Number() })),
  /** Set if a heal has given it the size of a shorter copy. It grows to the end of its shards, so `shown` is its least size. */
  isCut: Type.Optional(Type.Boolean()),
});
export type ChosenFile = Static<typeof ChosenFile>;

export const copySteps = [
  defineStep('save-copies', {
    fields: ofCopies,
    describe: ({ server, path, volume, copies }) =>
      `save ${counted(copies.length, 'copy', 'copies')} on ${server}:${path} in ${server}:${describeSavedPlace(volume)}`,
    traits: ['isHarmless'],
    changes: sectionsOfSaving,
  }),
  defineStep('discard-copies', {
    fields: ofCopies,
    describe: ({ server, path, copies }) =>
      `discard ${counted(copies.length, 'copy', 'copies')} on ${server}:${path}`,
    changes: sectionsOfSaving,
  }),
  /** Looks up `paths` through a mount, which creates them on the bricks that lack them, starts an index heal, and proves the result. */
  defineStep('heal-entries', {
    fields: {
      ...onVolume,
      paths: Type.Array(EntryPath, { maxItems: mostEntriesPerPlan }),
      chosen: Type.Optional(Type.Array(ChosenFile, { maxItems: mostEntriesPerPlan })),
    },
    describe: ({ volume, chosen }) =>
      `heal the repaired entries of ${volume}${chosen?.length ? ', and read them through a new mount' : ''}`,
    traits: ['isHarmless', 'startsHeals'],
  }),
];
