// The steps that create, configure and end a volume.
import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { AbsolutePath, NewVolumeName, ServerName, VolumeId, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { ShareName, ShareOwner } from '../share/share.ts';
import { optionValue } from '../volume/volume-options.ts';
import { describeVolumeType, volumeCounts } from '../volume/volume-type.ts';
import { NewBrick, specsOf } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { isForced, onVolume } from './step-fields.ts';

/** A brick of a deleted volume. `mountPoint` is that of its disk at the deletion; null if it was unknown. */
export const FormerBrick = Type.Object({
  server: ServerName,
  path: AbsolutePath,
  mountPoint: Nullable(AbsolutePath),
});
export type FormerBrick = Static<typeof FormerBrick>;

/** The ID is null in a plan that also creates the volume. The order then contains the new ID. */
const onNewVolume = { server: ServerName, volume: VolumeName, volumeId: Nullable(VolumeId) };

const OptionName = Type.String({ maxLength: 128, pattern: '^[a-z][A-Za-z0-9_-]*(\\.[A-Za-z0-9_-]+)+$' });

export const volumeSteps = [
  /** Creates a volume without starting it. */
  defineStep('create-volume', {
    fields: {
      server: ServerName,
      volume: NewVolumeName,
      ...volumeCounts,
      /** In Gluster's order: each consecutive set is a subvolume, with an arbiter last. */
      bricks: Type.Array(NewBrick, { minItems: 1, maxItems: 1000 }),
      /** The future amount of data on each data brick, which other placements must leave free. */
      expectedBytes: Type.Integer({ minimum: 0 }),
      isForced,
    },
    describe: (step) =>
      `create the volume ${step.volume} (${describeVolumeType(step)}) of ${specsOf(step.bricks)}`,
    traits: ['isAdding'],
  }),
  defineStep('start-volume', {
    fields: onNewVolume,
    describe: ({ volume }) => `start ${volume}`,
    traits: ['isHarmless'],
  }),
  defineStep('set-option', {
    fields: {
      ...onNewVolume,
      option: OptionName,
      value: Type.String({ minLength: 1, maxLength: 65_536, pattern: optionValue }),
    },
    describe: ({ volume, option, value }) => `set ${option} of ${volume} to ${value}`,
    traits: ['isSetting'],
  }),
  defineStep('reset-option', {
    fields: { ...onVolume, option: OptionName },
    describe: ({ volume, option }) => `reset ${option} of ${volume} to its default`,
    traits: ['isHarmless', 'isSetting'],
  }),
  /** Gives a share its directory and its limit, or takes them away. It runs on a server with a brick of the volume. */
  defineStep('set-share', {
    fields: {
      ...onVolume,
      share: ShareName,
      /** The limit of its directory, which is created if it is missing. Null removes the limit. */
      sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
      /** Files in the directory: `none` refuses a directory with files that is no share yet, `delete` is for a deleted share. */
      files: OneOf(['none', 'keep', 'delete'] as const),
      /** Whether it has objects, too. */
      s3: Type.Optional(Type.Literal(true)),
      /** The owner of the directory that clients mount. Only for a new share. */
      owner: Type.Optional(ShareOwner),
    },
    describe({ share, volume, sizeBytes, files, owner }) {
      const owned = owner === undefined ? '' : `, and its owner to ${owner}`;
      if (sizeBytes !== null)
        return `set the size of the share ${share} of ${volume} to ${formatBytes(sizeBytes)}${owned}`;
      const end = files === 'delete' ? 'and delete its files' : 'and keep its files';
      return `remove the limit of the share ${share} of ${volume}, ${end}`;
    },
  }),
];

/** Only the last one destroys data. */
export const endingSteps = [
  defineStep('stop-volume', {
    fields: { ...onVolume, mustBeUnused: Type.Boolean() },
    describe: ({ volume, mustBeUnused }) => `stop ${volume}${mustBeUnused ? ' unless it has clients' : ''}`,
  }),
  defineStep('delete-volume', {
    fields: onVolume,
    describe: ({ volume }) => `delete the volume ${volume}, and keep its files`,
    traits: ['isDoneWithoutVolume'],
  }),
  /** It has no `volumeId`, which stands for an existing volume in all other steps. */
  defineStep('purge-brick', {
    fields: { ...FormerBrick.properties, volume: VolumeName, formerId: VolumeId },
    describe: ({ server, path }) => `delete ${server}:${path} with all its files`,
  }),
];
