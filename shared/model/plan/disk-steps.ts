// The steps that format, mount, release and provide the disks of bricks.
import { Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { AbsolutePath, ServerName } from '../names.ts';
import { ThinPoolName } from '../report/thin-pool.ts';
import { Nullable } from '../schema.ts';
import { defineStep } from './define-step.ts';
import { DiskName, VolumeGroup } from './provided-disk.ts';

const place = { server: ServerName, mountPoint: AbsolutePath };

export const diskSteps = [
  /** Creates an XFS filesystem on a blank disk, and mounts it now and at each boot. */
  defineStep('format-disk', {
    fields: {
      ...place,
      /** As declared in the server's configuration. */
      device: AbsolutePath,
      hasPartition: Type.Boolean(),
      /** The properties of the disk when the plan was created. A different disk is not formatted. */
      sizeBytes: Type.Integer({ minimum: 1 }),
      serial: Nullable(Type.String({ maxLength: 256 })),
      /** Set if an operator has named the disk for the place of a released one, instead of declaring it. */
      isUndeclared: Type.Optional(Type.Literal(true)),
    },
    describe: ({ server, device, mountPoint }) =>
      `format the blank disk ${device} of ${server} and mount it on ${mountPoint}`,
    traits: ['isPlacing'],
  }),
  /** Unmounts a dead disk, and no longer mounts it at a boot. Its content is not changed. */
  defineStep('release-disk', {
    fields: place,
    describe: ({ server, mountPoint }) =>
      `unmount the dead disk of ${server}:${mountPoint}, and disable its mount unit or line in fstab`,
  }),
  /** Mounts the disk of bricks again. Only the server knows its device and options. */
  defineStep('mount-disk', {
    fields: place,
    describe: ({ server, mountPoint }) => `mount the disk of ${server}:${mountPoint} again`,
    traits: ['isHarmless'],
  }),
  /** Ensures that a disk of the disk provider has this size: creates it, enlarges it, or removes it. */
  defineStep('provide-disk', {
    fields: {
      /** The server to which the disk belongs. */
      server: ServerName,
      name: DiskName,
      mountPoint: AbsolutePath,
      /** Null removes the disk. */
      sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
      /** For a logical volume: its volume group on the server, which runs the step. Null if the coordinator calls the provider. */
      volumeGroup: Nullable(VolumeGroup),
      /** Set to create a thin volume. */
      thinPool: Type.Optional(ThinPoolName),
      /** Set for an enlargement, which must not create the disk: an empty one of the same name would hide that the data is gone. */
      mustExist: Type.Optional(Type.Literal(true)),
    },
    describe: ({ server, name, sizeBytes }) =>
      sizeBytes === null
        ? `remove the disk ${name} of ${server}`
        : `provide ${server} with the disk ${name} of ${formatBytes(sizeBytes)}`,
  }),
];
