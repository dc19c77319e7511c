// For the reader's tasks: counts the files that a brick has below a directory, so that a plan can say what would leave the volume.
import { compareText } from '../../../shared/lib/compare-text.ts';
import { mostSavedEntries } from '../../../shared/model/plan/saved-copies.ts';
import { mostShardedInTree, mostTreeExamples, type Tree } from '../../../shared/model/report/file-parts.ts';
import { attribute, heldSizeOf, isLinkFile, shardedSizeOf } from './attributes.ts';
import { type Entry, isDirectory, lettersOfText, pathOf, textOf } from './entry.ts';
import { asUuid } from './handles.ts';
import { openTree } from './tree.ts';

const attributes = [attribute.linkTo, attribute.shardSize, attribute.shardBlockSize, attribute.fragmentSize];

/** Paths are texts of `pathText`. Returns null if the directory `top` has more than a repair can save. Throws if a part cannot be read. */
export function countFiles(brick: string, top: string): Tree | null {
  const walk = openTree(brick).walk({ top: lettersOfText(top), gfid: true, attributes });
  const entries = Iterator.from(walk)
    .take(mostSavedEntries + 1)
    .toArray();
  if (entries.length > mostSavedEntries) return null;
  // The examples do not depend on the order of the disk.
  const files = entries
    .filter((entry) => !isDirectory(entry) && !isLinkFile(entry))
    .map((entry) => ({ entry, path: textOf(pathOf(entry)), depth: depthOf(entry) }))
    .sort((a, b) => a.depth - b.depth || compareText(a.path, b.path));
  const sharded = files.flatMap(({ entry, path }) => {
    const size = shardedSizeOf(entry);
    return size && entry.gfid ? { gfid: asUuid(entry.gfid), path, ...size } : [];
  });
  if (sharded.length > mostShardedInTree) return null;
  return {
    files: files.length,
    bytes: files.reduce((sum, { entry }) => sum + heldSizeOf(entry), 0),
    newestAt: files.reduce((newest, { entry }) => Math.max(newest, Math.floor(entry.status.mtimeMs)), 0),
    examples: files.slice(0, mostTreeExamples).map(({ path }) => path),
    sharded,
  };
}

function depthOf(entry: Entry): number {
  return pathOf(entry).split('/').length;
}
