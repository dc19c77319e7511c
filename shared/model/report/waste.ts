// Waste: the space and the inodes of a brick that no file holds, because no client can name it or has it open.
import { type Static, Type } from 'typebox';
import { Gfid } from '../entry-names.ts';
import { OneOf } from '../schema.ts';

export const wasteKinds = [
  /** Files that have only their gfid link. */
  'orphans',
  /** The shards of files without a name, and their markers in `.shard/.remove_me`. */
  'shards',
  /** Closed files in `.glusterfs/unlink`. */
  'deleted',
  /** What is in `.glusterfs/landfill`. */
  'landfill',
  /** The gfid links of directories that are gone. */
  'links',
  /** Empty directories `.glusterfs/xx/yy`, which GlusterFS never removes. */
  'directories',
  /** An estimate of all that did not fit in the agent's list. */
  'unlisted',
] as const;
export type WasteKind = (typeof wasteKinds)[number];

export const mostWasteExamples = 3;
export const maxWasteExampleChars = 256;
export const mostSpared = 1_000;
export const mostOpenInodes = 5_000;

const Count = Type.Integer({ minimum: 0 });
export const WasteId = Type.String({ maxLength: 64 });
export const SparedGfids = Type.Array(Gfid, { maxItems: mostSpared });
/** As a mount shows them, in decimal. */
export const OpenInodes = Type.Array(Type.String({ pattern: '^[0-9]{1,20}$' }), { maxItems: mostOpenInodes });

/** The answer of a host to the last check: the files that its programs have open, with or without a name. */
export const OpenFiles = Type.Object({
  checked: Type.Optional(Type.Object({ repair: WasteId, inodes: OpenInodes })),
});
export type OpenFiles = Static<typeof OpenFiles>;

export const WasteAmount = Type.Object({ inodes: Count, bytes: Count });
export type WasteAmount = Static<typeof WasteAmount>;

export const WastePart = Type.Object({ kind: OneOf(wasteKinds), ...WasteAmount.properties });
export type WastePart = Static<typeof WastePart>;

/** The deleted files that features.trash keeps on a brick. They have names, so they are no waste, but the same count finds them. */
export const Trash = Type.Object({
  /** All were deleted before this time of the brick's server, ms since 1970. */
  before: Count,
  ...WasteAmount.properties,
  /** What the sharded ones occupy on all subvolumes. It is not in `bytes`. */
  shardedBytes: Count,
});
export type Trash = Static<typeof Trash>;

const WasteCount = Type.Object({
  /** From the order. */
  askedAt: Count,
  tookMs: Count,
  /** Identifies the entries that were found. A repair deletes only these. */
  list: WasteId,
  /** What is left of them. */
  parts: Type.Array(WastePart, { maxItems: wasteKinds.length }),
  /** The former names of the largest. */
  examples: Type.Array(Type.String({ maxLength: maxWasteExampleChars }), { maxItems: mostWasteExamples }),
  /** Missing if it is empty. */
  trash: Type.Optional(Trash),
});
export type WasteCount = Static<typeof WasteCount>;

export const BrickWaste = Type.Object({
  /** The last complete one since the start of the agent. */
  count: Type.Optional(WasteCount),
  isCounting: Type.Optional(Type.Boolean()),
  /** Whether a later count has failed. */
  hasFailed: Type.Optional(Type.Boolean()),
  /** The answer to the last check: files that are in use, although a lookup on this brick finds no name. */
  checked: Type.Optional(Type.Object({ repair: WasteId, spared: SparedGfids })),
});
export type BrickWaste = Static<typeof BrickWaste>;

export function sumWaste(parts: readonly WasteAmount[]): WasteAmount {
  return {
    inodes: parts.reduce((sum, { inodes }) => sum + inodes, 0),
    bytes: parts.reduce((sum, { bytes }) => sum + bytes, 0),
  };
}

/** The parts that are in the agent's list. */
export function listedWaste(parts: readonly WastePart[]): WastePart[] {
  return parts.filter(({ kind }) => kind !== 'directories' && kind !== 'unlisted');
}
