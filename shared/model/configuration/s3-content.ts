// The shares of the S3 gateway, as a part of its configuration.
import { type Static, Type } from 'typebox';
import { AbsolutePath, NetworkText, VolumeName } from '../names.ts';
import { Nullable } from '../schema.ts';
import { mostShareClients, mostShareKeys, mostShares, ShareKey, ShareName } from '../share/share.ts';

export const S3Share = Type.Object({
  share: ShareName,
  volume: VolumeName,
  /** Addresses and networks with access, in canonical notation, sorted. */
  allow: Type.Array(NetworkText, { maxItems: mostShareClients }),
  /** Why the volume cannot be used yet, as a part of a sentence. Null if it can. */
  waits: Nullable(Type.String({ maxLength: 512 })),
  keys: Type.Array(Type.Object({ name: ShareKey.properties.name, secret: Type.String({ maxLength: 64 }) }), {
    maxItems: mostShareKeys,
  }),
});
export type S3Share = Static<typeof S3Share>;

export const S3Content = Type.Object({
  /** The address of the gateway. */
  address: Type.String({ maxLength: 45, pattern: '^[0-9a-f.:]+$' }),
  /** The name or address by which clients reach it. */
  host: Type.String({ maxLength: 253, pattern: '^[0-9a-z.:-]+$' }),
  port: Type.Integer({ minimum: 1, maximum: 65_535 }),
  /** The file with the operator's certificate and its key. Null if Mortar creates them. */
  certificate: Nullable(AbsolutePath),
  shares: Type.Array(S3Share, { maxItems: mostShares }),
});
export type S3Content = Static<typeof S3Content>;

/** Where the gateway mounts the volumes with objects. */
export const mountsForS3 = '/srv/mortar-s3';

export function mountPointForS3(volume: VolumeName): string {
  return `${mountsForS3}/${volume}`;
}

/** Returns `content` for people and programs that must not see the secrets. */
export function withoutSecrets(content: S3Content): S3Content {
  const hidden = (share: S3Share) => share.keys.map(({ name }) => ({ name, secret: 'hidden' }));
  return { ...content, shares: content.shares.map((share) => ({ ...share, keys: hidden(share) })) };
}
