// Counts the files that a brick has below a directory, so that a plan can say what would leave the volume.
import { mostSavedEntries } from '../../../shared/model/plan/saved-copies.ts';
import { mostShardedInTree, mostTreeExamples, type Tree } from '../../../shared/model/report/file-parts.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { createBrickReader } from './brick-reader.ts';
import { gfidIn } from './entries/entry-attributes.ts';
import { heldSizeOf, isLinkFile, shardedSizeOf } from './entries/entry-parts.ts';

/** Their attributes are in memory together. */
const entriesPerRead = 500;

/** Null if the directory at `top` has more than a repair can save. */
export async function countTree(brick: string, top: string, runCommand: RunCommand): Promise<Tree | null> {
  const tree: Tree = { files: 0, bytes: 0, newestAt: 0, examples: [], sharded: [] };
  const paths = [top];
  for (let read = 0; read < paths.length; ) {
    const reader = createBrickReader(brick, runCommand);
    const batch = paths.slice(read, read + entriesPerRead);
    read += batch.length;
    for (const entry of (await reader.byPath(batch)).values()) {
      const { path, stats, attributes } = entry;
      if (stats.isDirectory()) {
        const names = (await reader.namesIn(path, mostSavedEntries)) ?? [];
        if (paths.push(...names.sort().map((name) => `${path}/${name}`)) > mostSavedEntries) return null;
        continue;
      }
      if (isLinkFile(entry)) continue;
      tree.files += 1;
      tree.bytes += heldSizeOf(entry);
      tree.newestAt = Math.max(tree.newestAt, Number(stats.mtimeMs));
      if (tree.examples.length < mostTreeExamples) tree.examples.push(path);
      const [size, gfid] = [shardedSizeOf(entry), gfidIn(attributes)];
      if (size && gfid && tree.sharded.push({ gfid, path, ...size }) > mostShardedInTree) return null;
    }
  }
  return tree;
}
