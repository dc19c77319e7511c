// What one entry of a brick does not show of a user's file: its shards, and for a directory the files below it.
import { type Static, Type } from 'typebox';
import { EntryPath, Gfid } from '../entry-names.ts';

const Bytes = Type.Number({ minimum: 0 });

/** Of a file that is larger than its first shard. */
export const ShardedSize = Type.Object({ sizeBytes: Bytes, blockBytes: Bytes });
export type ShardedSize = Static<typeof ShardedSize>;

export const mostTreeExamples = 10;
export const mostShardedInTree = 16;

/** All that one brick has below a directory, except directories and link files. */
export const Tree = Type.Object({
  files: Type.Integer({ minimum: 0 }),
  /** With all shards. */
  bytes: Bytes,
  /** The latest time of a write, ms since 1970. */
  newestAt: Type.Number(),
  /** The first paths. */
  examples: Type.Array(EntryPath, { maxItems: mostTreeExamples }),
  sharded: Type.Array(Type.Object({ gfid: Gfid, path: EntryPath, ...ShardedSize.properties }), {
    maxItems: mostShardedInTree,
  }),
});
export type Tree = Static<typeof Tree>;

/** Clients do not see it. The shards of a file can be on any subvolume. */
export const shardDirectory = '.shard';

/** The file and the position of the shard at `path`; null for any other entry. */
export function shardAt(path: string | null): { gfid: string; index: number } | null {
  const [, gfid, index] =
    /^\.shard\/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\.(\d+)$/.exec(path ?? '') ?? [];
  return gfid === undefined ? null : { gfid, index: Number(index) };
}
