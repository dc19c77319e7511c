// The steps that restore and delete saved copies. A restore builds the whole entry in a hidden directory of the volume, and only then gives
// it its name. Servers cannot read each other's disks, so the parts of other servers pass through that directory too.

import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath } from '../entry-names.ts';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { SavedName } from '../report/saved-part.ts';
import { Nullable } from '../schema.ts';
import { mostCopiesToDelete } from './saved-names.ts';

export const SavedCopyId = Type.String({ pattern: '^[0-9a-f]{10}$', description: 'The ID of a saved copy' });

/** The step is one argument of a program, which can have 128 KiB. */
export const mostPartsToRestore = 400;
export const mostPartsToDelete = 2_000;

const ofRestore = { server: ServerName, volume: VolumeName, volumeId: VolumeId, copy: SavedCopyId };

/** Copies parts of its server into the hidden directory. */
export const StageSaved = Type.Object({
  kind: Type.Literal('stage-saved'),
  ...ofRestore,
  names: Type.Array(SavedName, { minItems: 1, maxItems: mostPartsToRestore }),
});

export const RestoreSaved = Type.Object({
  kind: Type.Literal('restore-saved'),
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
});

/** Deletes the hidden directory. */
export const ClearRestore = Type.Object({ kind: Type.Literal('clear-restore'), ...ofRestore });

export const DeleteSaved = Type.Object({
  kind: Type.Literal('delete-saved'),
  server: ServerName,
  parts: Type.Array(Type.Object({ folder: SavedName, name: SavedName }), {
    minItems: 1,
    maxItems: mostPartsToDelete,
  }),
});

export const RestoreStep = Type.Union([StageSaved, RestoreSaved, ClearRestore]);
export type RestoreStep = Static<typeof RestoreStep>;

export const savedSteps = [StageSaved, RestoreSaved, ClearRestore, DeleteSaved] as const;

export const savedGoals = [
  Type.Object({
    kind: Type.Literal('restore-saved'),
    volume: VolumeName,
    volumeId: VolumeId,
    copy: SavedCopyId,
    destination: EntryPath,
  }),
  Type.Object({
    kind: Type.Literal('delete-saved'),
    copies: Type.Array(SavedCopyId, { maxItems: mostCopiesToDelete }),
  }),
] as const;

/** In the root of the volume. */
export function workDirectoryOf(copy: string): string {
  return `.mortar-restore-${copy}`;
}

export function describeSavedStep(step: RestoreStep | Static<typeof DeleteSaved>): string {
  switch (step.kind) {
    case 'stage-saved':
      return `copy ${counted(step.names.length, 'saved part')} from ${step.server} to /${workDirectoryOf(step.copy)} in ${step.volume}`;
    case 'restore-saved':
      return `restore the saved copy ${step.copy} as /${step.destination} in ${step.volume}, and check it through a fresh mount`;
    case 'clear-restore':
      return `delete /${workDirectoryOf(step.copy)} in ${step.volume}`;
    case 'delete-saved':
      return `delete ${counted(step.parts.length, 'saved part')} on ${step.server}`;
  }
}
