// A share: a directory of a volume with a size and a list of clients that may use it.
import { type Static, Type } from 'typebox';
import { NetworkText, VolumeName } from '../names.ts';
import { Described, Strict } from '../schema.ts';

/** Gluster keeps the clients of all shares of a volume in one option, and each quota costs its bricks time. */
export const mostShares = 1_000;
export const mostShareClients = 256;

declare const brand: unique symbol;
/** The name of a share in its cluster. It is also the name of its directory, and of its NFS export. */
export type ShareName = string & { readonly [brand]: 'ShareName' };
export const ShareName = Type.Unsafe<ShareName>(
  Type.String({
    pattern: '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$',
    maxLength: 63,
    'x-kind': 'share-name',
    description: 'the share’s name, such as "photos": lower-case letters, digits and "-"',
  }),
);

/** The IDs of NFS exports. Administrators usually count their own exports from 1. */
export const firstExportId = 20_000;
export const lastExportId = 64_999;

/** The maximum number of keys of a share. */
export const mostShareKeys = 32;

/** A key of an S3 or Swift client. Its secret must not leave the coordinator and the gateway. */
export const ShareKey = Type.Object({
  name: Type.Unsafe<string>(
    Described(ShareName, 'the name of the key, such as "laptop": lower-case letters, digits and "-"'),
  ),
  secret: Type.String({ pattern: '^[A-Za-z0-9_-]{40}$' }),
  /** In ms since 1970. */
  createdAt: Type.Integer({ minimum: 0 }),
  createdBy: Type.String({ maxLength: 256 }),
});
export type ShareKey = Static<typeof ShareKey>;

/** The user and the group that root on an NFS client becomes. Linux reserves this ID for an account without rights. */
export const squashedId = 65_534;

const idPattern = '(0|[1-9][0-9]{0,8}|[1-3][0-9]{9})';
/** Numbers, because the names of clients are unknown on the servers. */
export const ShareOwner = Type.String({
  pattern: `^${idPattern}(:${idPattern})?$`,
  maxLength: 21,
  description: 'the ID of a user, and optionally that of a group, such as "1000" or "1000:100"',
});

export const Share = Strict({
  name: ShareName,
  volume: Described(VolumeName, 'the volume that has its files, such as "films"'),
  /** In bytes. */
  size: Type.Integer({ minimum: 1 }),
  /** Addresses and networks in canonical notation (`formatNetwork`), sorted, none within another one. */
  allow: Type.Array(NetworkText, { maxItems: mostShareClients }),
  /** Whether the gateways export it with NFSv4, beside the mount with GlusterFS. */
  nfs: Type.Boolean(),
  /** Whether root on an NFS client is `squashedId`. */
  rootSquash: Type.Boolean(),
  /** The owner that its new directory gets. Clients may have changed that since. */
  owner: Type.Optional(ShareOwner),
  /** The ID of its NFS export, which never changes. Missing if it is the usual one (`exportIdOf`). */
  exportId: Type.Optional(Type.Integer({ minimum: firstExportId, maximum: lastExportId })),
  /** The keys of its S3 and Swift clients. Missing if it has no objects, which cannot change later. */
  keys: Type.Optional(Type.Array(ShareKey, { maxItems: mostShareKeys })),
});
export type Share = Static<typeof Share>;

/** A share as it is requested. Without `rootSquash`, an existing one keeps its value. */
export type RequestedShare = Omit<Share, 'rootSquash'> & Partial<Pick<Share, 'rootSquash'>>;

/** `share` with the defaults of a new one. Its NFS clients could not write to a directory of root, so squashed root becomes the owner. */
export function withShareDefaults(share: RequestedShare, mayHaveFiles: boolean): Share {
  const { rootSquash = true, nfs } = share;
  const needsOwner = nfs && rootSquash && !mayHaveFiles && share.owner === undefined;
  return { ...share, rootSquash, ...(needsOwner && { owner: `${squashedId}:${squashedId}` }) };
}

/** The directory of a share in its volume. */
export function pathOfShare({ name }: Pick<Share, 'name'>): string {
  return `/shares/${name}`;
}

/** The directory of its files, which clients mount. Objects are beside it, because Swift trusts their files. */
export function filesOfShare(share: Pick<Share, 'name' | 'keys'>): string {
  return share.keys === undefined ? pathOfShare(share) : `${pathOfShare(share)}/files`;
}

/** The directory of its objects. */
export function objectsOfShare(share: Pick<Share, 'name'>): string {
  return `${pathOfShare(share)}/objects`;
}
