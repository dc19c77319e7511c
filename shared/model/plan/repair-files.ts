// The work of one brick in a repair of files. A bad copy takes `check` on the other bricks, `discard` on its own, and `heal` on another.
// A half-moved file takes `settle` on one brick, after `save` on the others if they have different fragments. A file that only
// one brick has takes `adopt` there, after `join` if others have its name. Before that, and before shards are saved, the bad copies take `save-bad`. A sharded file that
// leaves the volume ends with `discard-shards` on all bricks.
import { type Static, Type } from 'typebox';
import { counted } from '../../lib/counted.ts';
import { EntryPath, Gfid } from '../entry-names.ts';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { DamagedFiles, mostDamagedFiles } from '../report/damaged-files.ts';
import { OneOf } from '../schema.ts';
import { defineStep, sectionsOfSaving } from './define-step.ts';
import { describeSavedPlace } from './saved-copies.ts';
import { nameBeside } from './saved-names.ts';

/** `position` counts the bricks of the volume from 0. */
const brick = { server: ServerName, path: AbsolutePath, position: Type.Integer({ minimum: 0 }) };

/** An entry that is deleted although no other brick has its content. Remains without a name count as no file. */
const LostEntry = Type.Object({
  path: EntryPath,
  files: Type.Integer({ minimum: 0 }),
  bytes: Type.Number({ minimum: 0 }),
});
export type LostEntry = Static<typeof LostEntry>;

/** One of the `files` that is a part of the sharded file `gfid`, whose other parts were saved in `group`. */
const ShardedPart = Type.Object({
  path: EntryPath,
  gfid: Gfid,
  group: Type.String({ pattern: '^[0-9a-f]{16}$' }),
});
export type ShardedPart = Static<typeof ShardedPart>;

export const repairFiles = defineStep('repair-files', {
  fields: {
    stage: OneOf([
      'check',
      'discard',
      'heal',
      'save',
      'settle',
      'join',
      'adopt',
      'save-bad',
      'discard-shards',
    ] as const),
    volume: VolumeName,
    volumeId: VolumeId,
    ...brick,
    /** For `discard` the brick that heals, and for `heal` the one that is healed. */
    partner: Type.Optional(Type.Object(brick)),
    files: DamagedFiles,
    /** For all other files, a discard needs another brick that has them. */
    lost: Type.Optional(Type.Array(LostEntry, { maxItems: mostDamagedFiles })),
    sharded: Type.Optional(Type.Array(ShardedPart, { maxItems: mostDamagedFiles })),
    /** The positions of the bricks that have the names of `files`. Of different versions, the first keeps the name. */
    holders: Type.Optional(Type.Array(brick.position, { maxItems: 1024 })),
    /** Whether the finding may have more files than these. */
    isPartial: Type.Boolean(),
  },
  describe({ stage, server, path, volume, files }) {
    const what = counted(files.length, 'file');
    const brick = `${server}:${path}`;
    const place = `${server}:${describeSavedPlace(volume)}`;
    return {
      check: `check the copies of ${what} on ${brick}`,
      discard: `delete ${what} from ${brick}, after saving to ${place}`,
      heal: `heal the deleted files that ${brick} has`,
      join: `compare ${what} of ${brick} with the other bricks: join what is identical, and rename what differs`,
      adopt: `bring ${what} of ${brick} into the volume, and verify the copies`,
      'save-bad': `save ${what} of ${brick} to ${place}`,
      'discard-shards': `delete the shards of ${what} from ${brick}, unless a brick still has the file`,
      save: `save the fragments of ${what} on ${brick} to ${place}`,
      settle: `end the move of ${what} on ${brick}: keep an only copy, and delete an old one after saving it to ${place}`,
    }[stage];
  },
  changes: sectionsOfSaving,
});
export type RepairFiles = Static<typeof repairFiles.schema>;

/** The step that must follow a `discard`. */
export function healAfter(step: RepairFiles): RepairFiles {
  const { server, path, position, partner } = step;
  return { ...step, ...partner, stage: 'heal', partner: { server, path, position } };
}

/** Where `join` keeps the version of a brick that differs from an earlier one. */
export function nameOfVersion(path: string, { position }: Pick<RepairFiles, 'position'>): string {
  return nameBeside(path, `.from-brick-${position + 1}`);
}
