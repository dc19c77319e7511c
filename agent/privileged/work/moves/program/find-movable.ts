// The task that lists the files of a brick in the order in which they move: for space the largest first, and for inodes the smallest.
import { hasLinkMode } from '../../../brick/attributes.ts';
import { type Entry, isFile, pathOf, textOf } from '../../../brick/entry.ts';
import { isOwnEntry } from '../../../brick/own-entries.ts';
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

/** A text of `pathText`, relative to the brick. */
export type Candidate = string;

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
  const found: (Rank & { readonly path: string })[] = [];
  let next: Rank | null = null;
  const rankOf = ({ status: { usedBytes, inode } }: Entry): Rank => ({
    weight: need === 'space' ? usedBytes : -usedBytes,
    inode,
  });
  function trim(): void {
    found.sort(compare);
    let chars = 0;
    const end = found.findIndex(({ path }, at) => {
      chars += path.length;
      return at === mostFiles || chars > mostChars;
    });
    if (end <= 0) return;
    found.length = end;
    const { weight = 0, inode = 0 } = found.at(-1) ?? {};
    next = { weight, inode };
  }
  for (const entry of openTree(brick, volumeId).walk({ skips: isOwnEntry, onUnreadable() {} })) {
    if (!isFile(entry) || hasLinkMode(entry) || (need === 'space' && entry.status.size === 0)) continue;
    const rank = rankOf(entry);
    if ((after !== null && compare(rank, after) <= 0) || (next !== null && compare(rank, next) > 0)) continue;
    if (found.push({ ...rank, path: textOf(pathOf(entry)) }) > 2 * mostFiles) trim();
  }
  trim();
  return { files: found.map(({ path }) => path), next };
}
