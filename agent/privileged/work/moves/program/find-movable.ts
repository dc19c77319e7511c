// The task that lists the files of a brick in the order in which they move: the largest first, or for inodes the smallest.
import { type Entry, isDirectory, isFile, pathOf, textOf } from '../../../brick/entry.ts';
import { isOwnEntry } from '../../../brick/own-entries.ts';
import { pointsElsewhere } from '../../../brick/read-entry.ts';
import { openTree } from '../../../brick/tree.ts';
import type { Need } from './judge-room.ts';

interface Rank {
  readonly weight: number;
  readonly inode: number;
}

export interface Listing {
  readonly brick: string;
  readonly volumeId: string;
  readonly need: Need;
  /** The `next` of the previous list. */
  readonly after: Rank | null;
}

/** All names of a file, as texts of `pathText` relative to the brick. */
export type Candidate = readonly string[];

const mostFiles = 20_000;
const mostChars = 2_000_000;

/** Positive if `b` moves first. */
function compare(a: Rank, b: Rank): number {
  return b.weight - a.weight || a.inode - b.inode;
}

/** `next` is null if the list has all the rest. */
export function findMovable({ brick, volumeId, need, after }: Listing): {
  files: Candidate[];
  next: Rank | null;
} {
  const found: (Rank & { readonly paths: string[] })[] = [];
  const linked = new Map<number, string[]>();
  let next: Rank | null = null;
  const rankOf = ({ status: { usedBytes, inode } }: Entry): Rank => ({
    weight: need === 'inodes' ? -usedBytes : usedBytes,
    inode,
  });
  function trim(): void {
    found.sort(compare);
    let chars = 0;
    const end = found.findIndex(({ paths }, at) => {
      for (const path of paths) chars += path.length;
      return at === mostFiles || chars > mostChars;
    });
    if (end <= 0) return;
    for (const { inode } of found.splice(end)) linked.delete(inode);
    const { weight = 0, inode = 0 } = found.at(-1) ?? {};
    next = { weight, inode };
  }
  const isWanted = (entry: Entry): boolean =>
    need === 'all' ? !isDirectory(entry) : isFile(entry) && (need === 'inodes' || entry.status.size > 0);
  const skips = (entry: Entry): boolean => need !== 'all' && isOwnEntry(entry);
  for (const entry of openTree(brick, volumeId).walk({ skips, onUnreadable() {} })) {
    if (!isWanted(entry) || pointsElsewhere(entry)) continue;
    const rank = rankOf(entry);
    if (linked.get(rank.inode)?.push(textOf(pathOf(entry)))) continue;
    if ((after !== null && compare(rank, after) <= 0) || (next !== null && compare(rank, next) > 0)) continue;
    const paths = [textOf(pathOf(entry))];
    // The handle is its second name.
    if (entry.status.links > 2) linked.set(rank.inode, paths);
    if (found.push({ ...rank, paths }) > 2 * mostFiles) trim();
  }
  trim();
  return { files: found.map(({ paths }) => paths), next };
}
