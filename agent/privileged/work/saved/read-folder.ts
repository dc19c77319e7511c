// Reads the saved parts in the folder of one volume.
import { join } from 'node:path';
import { Compile } from '../../../../shared/model/compile.ts';
import { SavedName, type SavedPart } from '../../../../shared/model/report/saved-part.ts';
import { readFirstNames, readTextOrNull, unlessMissing } from '../../../../shared/runtime/files.ts';
import type { Filesystem } from '../../../../shared/runtime/filesystem.ts';
import { gfidIn } from '../../brick/attributes.ts';
import type { WithReader } from '../../brick/run-task.ts';
import { mostNoteBytes, parseNote, shardsIn } from './read-note.ts';
import { upgradeNote } from './upgrade-note.ts';

export interface StoredPart {
  readonly part: SavedPart;
  /** The names of the parts that it lists. */
  readonly shards: readonly string[];
  /** Which of its two files exist. They never change. */
  readonly files: string;
}

type FolderEdges = { readonly filesystem: Filesystem } & WithReader;

export type StoredParts = ReadonlyMap<string, StoredPart>;

/** Two files for each of 20,000 parts, which take about 15 MB of memory. */
const mostFiles = 40_000;

export const validName = Compile(SavedName);

/** Returns the parts by name. Those in `known` are not read again. */
export async function readFolder(
  edges: FolderEdges,
  { root, folder }: { readonly root: string; readonly folder: string },
  known: StoredParts = new Map(),
): Promise<StoredParts> {
  const all = (await unlessMissing(readFirstNames(edges.filesystem, join(root, folder), mostFiles))) ?? [];
  const own = all.filter((file) => /\.(json|tar)$/.test(file) && validName.Check(file)).sort();
  const parts = new Map<string, StoredPart>();
  for (const [name, files] of Map.groupBy(own, (file) => file.replace(/\.\w+$/, ''))) {
    const before = known.get(name);
    const isSame = before?.files === files.join();
    parts.set(
      name,
      isSame ? before : { ...(await readPart(edges, root, folder, name)), files: files.join() },
    );
  }
  return parts;
}

async function readPart(
  { filesystem, runTask }: FolderEdges,
  root: string,
  folder: string,
  name: string,
): Promise<Omit<StoredPart, 'files'>> {
  const stem = join(root, folder, name);
  const [ofNote, ofArchive] = await Promise.all(
    ['json', 'tar'].map((ending) => unlessMissing(filesystem.lstat(`${stem}.${ending}`))),
  );
  // A damaged part is listed too, so that it can be deleted.
  const stored = parseNote(
    (await readTextOrNull(filesystem, `${stem}.json`, mostNoteBytes).catch(() => null)) ?? '',
  );
  const storedBytes = 512 * ((ofNote?.blocks ?? 0) + (ofArchive?.blocks ?? 0));
  const note = stored && (await upgradeNote(stem, stored, ofArchive ? storedBytes : null, runTask));
  const part: SavedPart = {
    folder,
    name,
    source: note?.path ?? null,
    ...(note?.volumePath !== undefined && { volumePath: note.volumePath }),
    type: note?.type ?? null,
    holds: note?.holds ?? 'nothing',
    gfid: note?.shards?.gfid ?? gfidIn(note?.attributes ?? {}),
    ...(note?.group && { group: note.group }),
    sizeBytes: note?.sizeBytes ?? 0,
    storedBytes,
    savedAt: Math.round((ofArchive ?? ofNote)?.mtimeMs ?? 0),
  };
  return { part, shards: shardsIn(note) };
}
