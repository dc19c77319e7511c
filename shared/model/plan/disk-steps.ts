// The steps that format, mount and release the disks of bricks.
import { Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';
import { Nullable } from '../schema.ts';

const place = { server: ServerName, mountPoint: AbsolutePath };

/** Creates an XFS filesystem on a blank disk, and mounts it now and at each boot. */
export const FormatDisk = Type.Object({
  kind: Type.Literal('format-disk'),
  ...place,
  /** As declared in the server's configuration. */
  device: AbsolutePath,
  hasPartition: Type.Boolean(),
  /** The properties of the disk when the plan was created. A different disk is not formatted. */
  sizeBytes: Type.Integer({ minimum: 1 }),
  serial: Nullable(Type.String({ maxLength: 256 })),
  /** Set if an operator has named the disk for the place of a released one, instead of declaring it. */
  isUndeclared: Type.Optional(Type.Literal(true)),
});

/** Unmounts a dead disk, and no longer mounts it at a boot. Its content is not changed. */
export const ReleaseDisk = Type.Object({ kind: Type.Literal('release-disk'), ...place });

/** Mounts the disk of bricks again. Only the server knows its device and options. */
export const MountDisk = Type.Object({ kind: Type.Literal('mount-disk'), ...place });
