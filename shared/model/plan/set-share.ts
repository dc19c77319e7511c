// The step that gives a share its directory and its limit, or takes them away.
import { type Static, Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { ServerName, VolumeId, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { ShareName, ShareOwner } from '../share/share.ts';

export const SetShare = Type.Object({
  kind: Type.Literal('set-share'),
  /** A server with a brick of the volume. */
  server: ServerName,
  volume: VolumeName,
  volumeId: VolumeId,
  share: ShareName,
  /** The limit of its directory, which is created if it is missing. Null removes the limit. */
  sizeBytes: Nullable(Type.Integer({ minimum: 1 })),
  /** Files in the directory: `none` refuses a directory with files that is no share yet, `delete` is for a deleted share. */
  files: OneOf(['none', 'keep', 'delete'] as const),
  /** Whether it has objects, too. */
  s3: Type.Optional(Type.Literal(true)),
  /** The owner of the directory that clients mount. Only for a new share. */
  owner: Type.Optional(ShareOwner),
});
export type SetShare = Static<typeof SetShare>;

export function describeSetShare({ share, volume, sizeBytes, files, owner }: SetShare): string {
  const owned = owner === undefined ? '' : `, and its owner to ${owner}`;
  if (sizeBytes !== null)
    return `set the size of the share ${share} of ${volume} to ${formatBytes(sizeBytes)}${owned}`;
  const end = files === 'delete' ? 'and delete its files' : 'and keep its files';
  return `remove the limit of the share ${share} of ${volume}, ${end}`;
}
