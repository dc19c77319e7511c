// The shares as they are stored: those that exist, and what is left to do for deleted ones. They cannot be derived from the servers, because
// a directory with a quota may have been created by hand.
import { type Static, Type } from 'typebox';
import { CutOff } from '../declared/cut-off.ts';
import { VolumeId } from '../names.ts';
import { mostShares, Share, ShareName } from './share.ts';

export const DeletedShare = Type.Object({
  name: ShareName,
  volume: Share.properties.volume,
  /** Set if files are deleted: another volume may get the same name meanwhile. */
  volumeId: Type.Optional(VolumeId),
  /** Whether its files are deleted too. Otherwise only its clients and its limit are removed. */
  deletesFiles: Type.Boolean(),
  /** In ms since 1970. */
  deletedAt: Type.Integer({ minimum: 0 }),
});
export type DeletedShare = Static<typeof DeletedShare>;

/** What the volumes may still have of earlier shares. */
export const ShareChanges = Type.Object({
  /** The deleted shares whose clients or limit may still be set. */
  deleted: Type.Array(DeletedShare, { maxItems: mostShares }),
  /** The shares whose directory may have files: those that have had their limit, and those whose operator has confirmed it. */
  adopted: Type.Array(ShareName, { maxItems: 2 * mostShares }),
  /** When an operator last changed a share, in ms since 1970. */
  changedAt: Type.Integer({ minimum: 0 }),
  /** The connected clients that the last change to the shares of each volume showed as cut off. */
  cutOff: Type.Optional(CutOff),
  /** The open volumes that are still to be closed for a new share, with the addresses that they keep. */
  closing: Type.Optional(
    Type.Array(Type.Object({ volume: Share.properties.volume, clients: Type.Array(Type.String()) }), {
      maxItems: mostShares,
    }),
  ),
});
export type ShareChanges = Static<typeof ShareChanges>;

export const ShareIntents = Type.Object({
  /** Sorted by name. */
  shares: Type.Array(Share, { maxItems: mostShares }),
  changes: ShareChanges,
});
export type ShareIntents = Static<typeof ShareIntents>;

export const noShares: ShareIntents = { shares: [], changes: { deleted: [], adopted: [], changedAt: 0 } };
