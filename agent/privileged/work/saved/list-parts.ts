// Lists the saved parts of this server for its report. While nothing is saved or deleted, a look reads only the times of the folders.
import { join } from 'node:path';
import {
  mostSavedParts,
  noSavedParts,
  type SavedPart,
  type SavedParts,
} from '../../../../shared/model/report/saved-part.ts';
import { readFirstNames, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { readFolder, type StoredParts, validName } from './read-folder.ts';

export interface ListEdges extends Pick<HostEdges, 'filesystem' | 'clock'>, WithReader {
  readonly root: string;
  statfs(path: string): Promise<{ readonly blocks: number; readonly bavail: number; readonly bsize: number }>;
}

const mostFolders = 2_000;
/** Long paths must not make a report too large to be sent. */
const mostListedChars = 600_000;
/** A second change within the resolution of a timestamp would go unnoticed. */
const settledMs = 2_000;

export function createSavedLister(edges: ListEdges): () => Promise<SavedParts> {
  const { filesystem, clock, root, statfs } = edges;
  let folders = new Map<string, { readonly version: string | null; readonly parts: StoredParts }>();

  return async () => {
    const names = (await unlessMissing(readFirstNames(filesystem, root, mostFolders))) ?? [];
    const before = folders;
    const found: typeof folders = new Map();
    for (const folder of names.filter((name) => validName.Check(name)).sort()) {
      const stats = await unlessMissing(
        filesystem.realpath(join(root, folder)).then((real) => filesystem.lstat(real)),
      );
      if (!stats?.isDirectory()) continue;
      const known = before.get(folder);
      const isSettled = Math.abs(clock.now() - (stats.ctimeMs ?? 0)) > settledMs;
      const version = isSettled ? `${stats.ino} ${stats.ctimeMs}` : null;
      const isSame = version !== null && known?.version === version;
      const parts = isSame ? known.parts : await readFolder(edges, { root, folder }, known?.parts);
      found.set(folder, { version, parts });
    }
    folders = found;
    const all = [...found.values()].flatMap(({ parts }) => withoutShards(parts));
    if (all.length === 0) return noSavedParts;
    const { blocks, bavail, bsize } = await statfs(root);
    const parts = fitting(all.toSorted((a, b) => a.savedAt - b.savedAt));
    return {
      parts,
      unlisted: all.length - parts.length,
      storedBytes: all.reduce((sum, { storedBytes }) => sum + storedBytes, 0),
      disk: { sizeBytes: blocks * bsize, freeBytes: bavail * bsize },
    };
  };
}

/** Shards count as space of their list. */
function withoutShards(parts: StoredParts): SavedPart[] {
  const listed = new Set(parts.values().flatMap(({ shards }) => shards));
  return [...parts.values()]
    .filter(({ part }) => !listed.has(part.name))
    .map(({ part, shards }) => ({
      ...part,
      storedBytes: shards.reduce(
        (sum, name) => sum + (parts.get(name)?.part.storedBytes ?? 0),
        part.storedBytes,
      ),
    }));
}

/** Of too many parts, the newest are listed for restores, and a quarter are the oldest, for deletions. */
export function fitting(oldestFirst: readonly SavedPart[], most = mostSavedParts): SavedPart[] {
  const parts = oldestFirst.toSpliced(Math.floor(most / 4), Math.max(0, oldestFirst.length - most));
  const chars = parts.reduce((sum, part) => sum + JSON.stringify(part).length, 0);
  return chars <= mostListedChars ? parts : fitting(oldestFirst, Math.floor(parts.length * 0.8));
}
