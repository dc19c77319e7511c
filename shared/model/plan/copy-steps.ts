// The steps that end a split-brain, or clear entries that cannot heal. The first discard can start a heal that overwrites the copies on all
// other bricks, so saving is a step of its own.
import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath } from '../entry-names.ts';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { EntryName } from '../report/heal-entries.ts';
import { Nullable, OneOf } from '../schema.ts';
import { describeSavedPlace } from './saved-copies.ts';

/** As many as the coordinator follows in one set. */
export const mostEntriesPerPlan = 128;

const Loss = Type.Union([
  /** The copy stops blaming the brick `winner` (HOST:PATH), and so a heal overwrites it. */
  Type.Object({
    kind: Type.Literal('content'),
    winner: Type.String({ maxLength: 4400 }),
    aspects: Type.Array(OneOf(['data', 'metadata'] as const), { minItems: 1, maxItems: 2 }),
  }),
  /** Its name is deleted, with all that is below it. */
  Type.Object({ kind: Type.Literal('name') }),
  /** It has no name. Its remains in .glusterfs are deleted. */
  Type.Object({ kind: Type.Literal('remains') }),
]);

const LosingCopy = Type.Object({
  ...EntryName.properties,
  /** What the operator has seen. Null for a directory, whose names a heal can still merge, and for a mark without a file. */
  shown: Nullable(Type.Object({ sizeBytes: Type.Number(), modifiedAt: Type.Number() })),
  loses: Loss,
});
export type LosingCopy = Static<typeof LosingCopy>;

const forVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };
const onBrick = {
  ...forVolume,
  path: AbsolutePath,
  copies: Type.Array(LosingCopy, { minItems: 1, maxItems: mostEntriesPerPlan }),
};

export const SaveCopies = Type.Object({ kind: Type.Literal('save-copies'), ...onBrick });
export const DiscardCopies = Type.Object({ kind: Type.Literal('discard-copies'), ...onBrick });

/** Looks up `paths` through a mount, which creates them on the bricks that lack them, and starts an index heal. */
export const HealEntries = Type.Object({
  kind: Type.Literal('heal-entries'),
  ...forVolume,
  paths: Type.Array(EntryPath, { maxItems: mostEntriesPerPlan }),
});

export function describeCopyStep(
  step: Static<typeof SaveCopies> | Static<typeof DiscardCopies> | Static<typeof HealEntries>,
): string {
  if (step.kind === 'heal-entries') return `heal the repaired entries of ${step.volume}`;
  const copies = `${counted(step.copies.length, 'copy', 'copies')} on ${step.server}:${step.path}`;
  return step.kind === 'save-copies'
    ? `save ${copies} in ${step.server}:${describeSavedPlace(step.volume)}`
    : `discard ${copies}`;
}
