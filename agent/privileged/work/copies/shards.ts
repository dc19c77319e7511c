// Saves, deletes and uncovers the shards of a file. Each has an archive of its own, so a repeated step continues where it has ended.
import { truncate } from 'node:fs/promises';
import { basename } from 'node:path';
import { counted } from '../../../../shared/lib/counted.ts';
import type { ChosenFile } from '../../../../shared/model/plan/copy-steps.ts';
import { type ShardedSize, shardAt, shardDirectory } from '../../../../shared/model/report/file-parts.ts';
import { describeEntry, type EntryName } from '../../../../shared/model/report/heal-entries.ts';
import { blockSizeOf, realSizeOf } from '../../brick/attributes.ts';
import { withEntry } from '../../brick/entries/open-entry.ts';
import { saveShardList } from '../../brick/entries/save-copy.ts';
import type { MountWork } from '../../mount/fresh-mounts.ts';
import { type Change, changeCopies, edgesFor, saveCopies, type Target } from './executor/change-copies.ts';
import { atPath, forEachName, forNote, hasGfid, withMounted, withOwn } from './executor/copy.ts';
import { isOnAnyBrick } from './executor/must-remain.ts';
import { expectDone } from './executor/results.ts';
import type { Work } from './executor/work.ts';

/** Returns the path of their list. */
export async function saveShards(
  { gfid, path: volumePath, sizeBytes, blockBytes, group }: EntryName & ShardedSize & Pick<Target, 'group'>,
  work: Work,
): Promise<string | null> {
  const archives: { index: number; archive: string }[] = [];
  for (const { path, index } of await shardsOf(gfid, work.brick)) {
    const shard = { path, place: atPath(path), group, isOfContent: true };
    const [saved] = expectDone(await saveCopies([shard], work));
    // A link file is empty, and another subvolume has its shard.
    if (saved?.savedAs && saved.sizeBytes > 0) archives.push({ index, archive: basename(saved.savedAs) });
  }
  const list = { volumePath, sizeBytes, shards: { gfid, blockBytes, archives } };
  const edges = edgesFor({ group }, work, volumePath);
  return withOwn(atPath('.'), work, (top) => saveShardList(forNote(top), list, work.volume, edges));
}

/** Leaves them if a brick still has the file, for example under another name. */
export async function removeShards(
  { gfid, group }: { readonly gfid: string } & Pick<Target, 'group'>,
  work: Work,
): Promise<void> {
  const shards = await shardsOf(gfid, work.brick);
  if (shards.length === 0 || (await isOnAnyBrick(gfid, work))) return;
  for (const { path } of shards) {
    const fate = { kind: 'remove', names: 'one' } as const;
    const change: Change = {
      path,
      place: atPath(path),
      group,
      fate,
      mustRemain: [{ kind: 'no-file', gfid }],
    };
    expectDone(await changeCopies([change], work));
  }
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
  await forEachName(brick, shardDirectory, (name) => {
    const path = `${shardDirectory}/${name}`;
    const shard = name.startsWith(gfid) ? shardAt(path) : null;
    if (shard !== null) shards.push({ path, index: shard.index });
  });
  return shards.sort((a, b) => a.index - b.index);
}
