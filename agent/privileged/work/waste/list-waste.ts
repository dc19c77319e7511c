// Counts the waste of a brick, and lists the largest entries for a repair.

import { statfs } from 'node:fs/promises';
import { compareText } from '../../../../shared/lib/compare-text.ts';
import { sumWaste } from '../../../../shared/model/report/waste.ts';
import { findOpen, isAmong } from './find-in-use.ts';
import { namelessAmong, type WasteWork, withoutNamed } from './find-named.ts';
import { findRemains, findShards, listShards, type Remains } from './find-remains.ts';
import { type Identified, identifyRemains } from './identify-remains.ts';
import { amountOf, noWaste, type WasteList } from './waste-list.ts';

/** Some 20 MB of memory, for as long as the brick has that much waste. */
const usualLength = 50_000;
const mostOwners = 200_000;
/** Of the inodes or the space of the filesystem. Fewer empty directories are normal, and GlusterFS would only create them again. */
const leastDirectoryShare = 0.01;

/** Throws unless all bricks that could have a name for the remains respond. */
export async function listWaste(work: WasteWork, length = usualLength): Promise<WasteList> {
  const { root, runCommand } = work;
  const disk = await statfs(root);
  let largest: Remains[] = [];
  let [directories, dropped] = [noWaste, noWaste];
  const trim = (): void => {
    largest.sort((a, b) => b.bytes - a.bytes || compareText(b.path, a.path));
    dropped = sumWaste([dropped, amountOf(largest.splice(length))]);
  };
  for await (const found of findRemains(root, disk.files - disk.ffree, runCommand)) {
    directories = sumWaste([directories, amountOf(found.filter(({ kind }) => kind === 'directories'))]);
    largest = largest.concat(found.filter(({ kind }) => kind !== 'directories'));
    if (largest.length > 2 * length) trim();
  }
  const owners = new Set<string>();
  for await (const { owner } of listShards(root)) if (owners.size < mostOwners) owners.add(owner);
  for await (const shard of findShards(root, await namelessAmong(owners, work)))
    if (largest.push(shard) > 2 * length) trim();
  trim();

  const remains = await identifyRemains(root, largest, runCommand);
  const used = remains.length === 0 ? new Set<string>() : await findOpen(remains, work);
  const { open = [], closed = [] } = Object.groupBy(remains, (each) =>
    isAmong(each, used) ? 'open' : 'closed',
  );
  const entries = await withoutNamedFiles(closed, work);
  const share = entries.length / Math.max(1, largest.length);
  const matters =
    directories.inodes >= leastDirectoryShare * (disk.files || Infinity) ||
    directories.bytes >= leastDirectoryShare * disk.blocks * disk.bsize;
  return {
    entries: entries.sort((a, b) => depthOf(b) - depthOf(a)),
    open,
    directories: matters ? directories : noWaste,
    unlisted: { inodes: Math.round(dropped.inodes * share), bytes: Math.round(dropped.bytes * share) },
  };
}

/** Only the repair asks for the others: a lookup deletes a symbolic link without a name, and GlusterFS empties the landfill in any case. */
async function withoutNamedFiles(remains: readonly Identified[], work: WasteWork): Promise<Identified[]> {
  const { asked = [], others = [] } = Object.groupBy(remains, ({ kind, isSymlink }) =>
    (kind === 'orphans' || kind === 'deleted') && !isSymlink ? 'asked' : 'others',
  );
  return [...(await withoutNamed(asked, work)), ...others];
}

/** A directory goes after its content. Without its link, those of its subdirectories could not be judged. */
function depthOf({ kind, path, name }: Identified): number {
  return (kind === 'links' ? (name ?? '') : path).split('/').length;
}
