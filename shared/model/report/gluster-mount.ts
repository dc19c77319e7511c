// A mounted Gluster volume on a host, and whether it responds. This includes mounts that Mortar did not create.
import { type Static, Type } from 'typebox';
import { AbsolutePath, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { mountAnswers } from './mount-words.ts';
import { OpenFiles } from './waste.ts';

/** The maximum number of mounts to check. */
export const mostGlusterMounts = 128;

/** The addresses that a client process is connected to. */
const ClientConnections = Type.Object({
  /** The glusterd that tells it about changes of the volume. Null if it has none. */
  glusterd: Nullable(Type.String({ maxLength: 64 })),
  /** Any one brick. It shows the pool of the mount, because volumes of different pools can have the same name. */
  brick: Type.String({ maxLength: 64 }),
});

export const mostEarlierClients = 8;

const MountConnections = Type.Object({
  ...ClientConnections.properties,
  /** The client process. */
  pid: Type.Optional(Type.Integer({ minimum: 1 })),
  /** Those of earlier mounts at the same place: after a lazy unmount, programs keep using them. Missing if there are none. */
  earlier: Type.Optional(Type.Array(ClientConnections, { maxItems: mostEarlierClients })),
});
export type MountConnections = Static<typeof MountConnections>;

export const mostDeadContainers = 8;

/** A mount namespace with a mount whose client process has ended: its first process, and the path in it. */
const DeadContainer = Type.Object({
  pid: Type.Integer({ minimum: 1 }),
  program: Type.String({ maxLength: 64 }),
  mountPoint: Type.String({ maxLength: 1024 }),
});
export type DeadContainer = Static<typeof DeadContainer>;

export const GlusterMount = Type.Object({
  mountPoint: AbsolutePath,
  /** The source of the mount: `alpha:/films`. */
  source: Type.String({ maxLength: 1024 }),
  volume: Nullable(VolumeName),
  /** Whether Mortar mounted it and may therefore remount it. */
  isOwn: Type.Boolean(),
  isReadOnly: Type.Boolean(),
  /** The options that the kernel shows, such as `acl` and `ro`. */
  flags: Type.Optional(Type.Array(Type.String({ pattern: '^[a-z]{1,16}$' }), { maxItems: 16 })),
  /** Set for a bind mount of a part of `source`. */
  isBoundPart: Type.Optional(Type.Boolean()),
  answer: OneOf(mountAnswers),
  /** Set if the answer took more than five seconds. */
  isSlow: Type.Optional(Type.Boolean()),
  /** The error in one sentence. Null if the mount responds. */
  error: Nullable(Type.String({ maxLength: 512 })),
  /** Start of this state, in ms since 1970 by the host’s own clock. */
  since: Type.Integer({ minimum: 0 }),
  /** The last remount by Mortar within an hour, with its reason. */
  mended: Nullable(
    Type.Object({ at: Type.Integer({ minimum: 0 }), reason: Type.String({ maxLength: 512 }) }),
  ),
  /** Whether the local directory under one of Mortar's mounts has files. Missing if it has none, or if that is unknown. */
  hidesFiles: Type.Optional(Type.Boolean()),
  /** Missing if unknown. */
  connections: Type.Optional(MountConnections),
  /** On the first mount of each volume that responds. Missing if there are none. */
  deadContainers: Type.Optional(Type.Array(DeadContainer, { maxItems: mostDeadContainers })),
  /** On the first mount of each volume. Missing if the kernel is too old for the step `check-open-files`. */
  openFiles: Type.Optional(OpenFiles),
});
export type GlusterMount = Static<typeof GlusterMount>;

/** The options that `mount` is known to have. */
export function knownOptions({ flags, isReadOnly }: GlusterMount): string[] {
  return flags ?? (isReadOnly ? ['ro'] : []);
}

/** A line of fstab that mounts a volume at boot, and is not mounted. */
export const UnmountedLine = Type.Object({
  mountPoint: AbsolutePath,
  source: GlusterMount.properties.source,
  volume: Nullable(VolumeName),
  /** Whether the local directory has files, which a mount would hide. */
  hasFiles: Type.Boolean(),
});
export type UnmountedLine = Static<typeof UnmountedLine>;
