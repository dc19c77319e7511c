// The steps that restore and delete saved copies. A restore builds the whole entry in a hidden directory of the volume, and only then gives
// it its name. Servers cannot read each other's disks, so the parts of other servers pass through that directory too.

import { Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath } from '../entry-names.ts';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { SavedName } from '../report/saved-part.ts';
import { Nullable } from '../schema.ts';
import { defineStep, type StepIn } from './define-step.ts';

export const SavedCopyId = Type.String({ pattern: '^[0-9a-f]{10}$', description: 'The ID of a saved copy' });

/** The step is one argument of a program, which can have 128 KiB. */
export const mostPartsToRestore = 400;
export const mostPartsToDelete = 2_000;

const ofRestore = { server: ServerName, volume: VolumeName, volumeId: VolumeId, copy: SavedCopyId };

/** In the root of the volume. */
export function workDirectoryOf(copy: string): string {
  return `.mortar-restore-${copy}`;
}

export const savedSteps = [
  /** Copies parts of its server into the hidden directory. */
  defineStep('stage-saved', {
    fields: { ...ofRestore, names: Type.Array(SavedName, { minItems: 1, maxItems: mostPartsToRestore }) },
    describe: ({ server, volume, copy, names }) =>
      `copy ${counted(names.length, 'saved part')} from ${server} to /${workDirectoryOf(copy)} in ${volume}`,
    traits: ['isHarmless'],
  }),
  defineStep('restore-saved', {
    fields: {
      ...ofRestore,
      parts: Type.Array(Type.Object({ server: ServerName, name: SavedName }), {
        minItems: 1,
        maxItems: mostPartsToRestore,
      }),
      destination: EntryPath,
      /** Set if only attributes were saved: the entry of the volume that has the content. */
      contentOf: Nullable(EntryPath),
      /** An entry at `destination` is renamed. If that is `contentOf`, its attributes are overwritten instead. */
      isReplacing: Type.Boolean(),
      /** Shards that were not saved become holes. */
      isPartial: Type.Boolean(),
    },
    describe: ({ volume, copy, destination }) =>
      `restore the saved copy ${copy} as /${destination} in ${volume}, and check it through a fresh mount`,
  }),
  /** Deletes the hidden directory. */
  defineStep('clear-restore', {
    fields: ofRestore,
    describe: ({ volume, copy }) => `delete /${workDirectoryOf(copy)} in ${volume}`,
    traits: ['isHarmless'],
  }),
  defineStep('delete-saved', {
    fields: {
      server: ServerName,
      parts: Type.Array(Type.Object({ folder: SavedName, name: SavedName }), {
        minItems: 1,
        maxItems: mostPartsToDelete,
      }),
    },
    describe: ({ server, parts }) => `delete ${counted(parts.length, 'saved part')} on ${server}`,
    changes: ['savedCopies'],
  }),
];
export type RestoreStep = Extract<StepIn<typeof savedSteps>, { copy: string }>;
