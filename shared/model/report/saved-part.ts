// What the repairs have saved on one server. A saved file or directory can have parts on several bricks and servers.
import { type Static, Type } from 'typebox';
import { EntryPath, Gfid } from '../entry-names.ts';
import { Nullable, OneOf } from '../schema.ts';

export const mostSavedParts = 2_000;

/** One name in a path, which does not start with a dot. */
export const SavedName = Type.String({ pattern: '^[\\w-][\\w.-]{0,254}$' });

export const savedTypes = ['file', 'directory', 'symlink', 'special'] as const;

/**
 * content: a whole file, or all that one subvolume has of a directory. first-shard, shard: one block of a sharded file. shard-list: its
 * other blocks on one subvolume. fragment: of a dispersed file. attributes: owner, mode and attributes. nothing: a link file, or the empty
 * copy of an arbiter.
 */
export const savedContents = [
  'content',
  'first-shard',
  'attributes',
  'shard',
  'shard-list',
  'fragment',
  'nothing',
] as const;

const Count = Type.Integer({ minimum: 0 });

/** All parts of one file or directory have the same `id`. `subvolumes` is the number that the volume had. */
export const SavedGroup = Type.Object({
  id: Type.String({ pattern: '^[0-9a-f]{16}$' }),
  subvolume: Count,
  subvolumes: Count,
});

export const SavedPart = Type.Object({
  /** The name of a volume, or `glusterd`. */
  folder: SavedName,
  /** Without `.json` and `.tar`. */
  name: SavedName,
  /** Its former place on the server. Null if its note is missing or unreadable. */
  source: Nullable(Type.String({ maxLength: 20_480 })),
  /** Missing if only `source` was recorded. Null if it had no name. */
  volumePath: Type.Optional(Nullable(EntryPath)),
  type: Nullable(OneOf(savedTypes)),
  holds: OneOf(savedContents),
  gfid: Nullable(Gfid),
  group: Type.Optional(SavedGroup),
  /** The size that clients saw. For a directory, that of the files in this part. */
  sizeBytes: Count,
  /** The space that it takes, with the shards of a list. */
  storedBytes: Count,
  savedAt: Count,
});
export type SavedPart = Static<typeof SavedPart>;

export const SavedParts = Type.Object({
  parts: Type.Array(SavedPart, { maxItems: mostSavedParts }),
  /** The number of further parts. */
  unlisted: Count,
  /** Of all parts. */
  storedBytes: Count,
  /** Their filesystem. Null without parts. */
  disk: Nullable(Type.Object({ sizeBytes: Count, freeBytes: Count })),
});
export type SavedParts = Static<typeof SavedParts>;

export const noSavedParts: SavedParts = { parts: [], unlisted: 0, storedBytes: 0, disk: null };
