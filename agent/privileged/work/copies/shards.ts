// Saves, deletes and uncovers the shards of a file. Each has an archive of its own, so a repeated step continues where it has ended.
import { opendir, truncate } from 'node:fs/promises';
import { basename } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import type { ChosenFile } from '../../../../shared/model/plan/copy-steps.ts';
import { type ShardedSize, shardAt, shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry, type EntryName } from '../../../../shared/model/report/heal-entries.ts';
import { blockSizeOf, realSizeOf } from '../../brick/entries/entry-parts.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { removeName } from '../../brick/entries/remove-copy.ts';
import { type SaveEdges, saveCopy, saveShardList } from '../../brick/entries/save-copy.ts';
import { type GraphBrick, subvolumesIn } from '../../gluster/parse-client-graph.ts';
import { hasGfid, type MountWork, withMounted } from '../../mount/fresh-mounts.ts';
import type { MountEdges } from '../../mount/volume-graph.ts';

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

/**
 * Gives a chosen file whose first shard is longer than its size the size of all its shards. Returns that in words, or null if the size
 * hides nothing. To extend a sharded file changes no shard.
 */
export async function uncoverShards(file: ChosenFile, work: MountWork): Promise<string | null> {
  const { top, bricks } = work.graph;
  const client = bricks.find(({ spec }) => spec === file.brick)?.client;
  const kept = client === undefined ? null : await withMounted(client, file, work, (copy) => copy);
  const blockBytes = kept && blockSizeOf(kept);
  if (!kept || !blockBytes || !hasGfid(kept, file.gfid) || kept.stats.size <= realSizeOf(kept)) return null;
  let endBytes = Math.min(Number(kept.stats.size), blockBytes);
  const found = new Set([0]);
  for (const { client } of bricks.filter(({ isArbiter }) => !isArbiter)) {
    const root = await work.rootOf(client);
    for (const { path, index } of await shardsOf(file.gfid, root)) {
      const bytes = await withEntry(root, path, async ({ stats }) => Number(stats.size));
      if (!bytes) continue;
      found.add(index);
      endBytes = Math.max(endBytes, index * blockBytes + bytes);
    }
  }
  await withMounted(top, file, work, async (seen) => {
    if (hasGfid(seen, file.gfid) && seen.stats.size < endBytes) await truncate(seen.pinned, endBytes);
  });
  const missing = Math.ceil(endBytes / blockBytes) - found.size;
  const holes = missing > 0 ? `, with zeros for ${counted(missing, 'missing shard')}` : '';
  return `extended ${describeEntry(file)} to ${endBytes} B${holes}`;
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
