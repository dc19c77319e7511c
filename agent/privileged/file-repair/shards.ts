// Saves and deletes the shards that one brick has of a file. Each has an archive of its own, so a repeated step continues where it has ended.
import { opendir } from 'node:fs/promises';
import { basename } from 'node:path';
import { type ShardedSize, shardAt, shardDirectory } from '../../../shared/model/report/file-parts.ts';
import type { EntryName } from '../../../shared/model/report/heal-entries.ts';
import { withEntry } from '../entries/open-entry.ts';
import { removeName } from '../entries/remove-copy.ts';
import { type SaveEdges, saveCopy, saveShardList } from '../entries/save-copy.ts';
import { type GraphBrick, subvolumesIn } from '../gluster/parse-client-graph.ts';
import { type MountWork, withMounted } from './fresh-mounts.ts';
import type { MountEdges } from './volume-graph.ts';

interface Place {
  readonly volume: string;
  /** The brick. */
  readonly path: string;
}

/** For what the brick `own` saves as a part of the group `id`. */
export function originOf(
  own: GraphBrick,
  id: string | undefined,
  { graph }: Pick<MountEdges, 'graph'>,
): NonNullable<SaveEdges['origin']> {
  const sets = subvolumesIn(graph);
  const group = id && { id, subvolume: sets.indexOf(own.subvolume), subvolumes: sets.length };
  return { isArbiter: own.isArbiter, ...(group && { group }) };
}

/** Returns the path of the list. */
export async function saveShards(
  { gfid, path: volumePath, sizeBytes, blockBytes }: EntryName & ShardedSize,
  { volume, path: brick }: Place,
  edges: SaveEdges,
): Promise<string | null> {
  const archives: { index: number; archive: string }[] = [];
  for (const { path, index } of await shardsOf(gfid, brick))
    await withEntry(brick, path, async (shard) => {
      const { archive } = await saveCopy(shard, volume, edges);
      // A link file is empty, and another subvolume has its shard.
      if (shard.stats.size > 0n) archives.push({ index, archive: basename(archive) });
    });
  const list = { volumePath, sizeBytes, shards: { gfid, blockBytes, archives } };
  return withEntry(brick, '.', (top) => saveShardList(top, list, volume, edges));
}

/** Leaves them if a brick still has the file, for example under another name. */
export async function removeShards(
  gfid: string,
  { volume, path: brick }: Place,
  work: SaveEdges & MountWork,
): Promise<void> {
  const shards = await shardsOf(gfid, brick);
  if (shards.length === 0) return;
  // A set would hide a copy that only one of its bricks has.
  for (const { client } of work.graph.bricks)
    if (await withMounted(client, { path: null, gfid }, work, () => true)) return;
  for (const { path } of shards) await withEntry(brick, path, (shard) => removeName(shard, volume, work));
}

async function shardsOf(gfid: string, brick: string): Promise<{ path: string; index: number }[]> {
  const shards: { path: string; index: number }[] = [];
  await withEntry(brick, shardDirectory, async ({ pinned }) => {
    for await (const { name } of await opendir(pinned, { bufferSize: 512 })) {
      const path = `${shardDirectory}/${name}`;
      const shard = name.startsWith(gfid) ? shardAt(path) : null;
      if (shard !== null) shards.push({ path, index: shard.index });
    }
  });
  return shards.sort((a, b) => a.index - b.index);
}
