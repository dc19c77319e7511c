// The task of the reader that finds the files of a brick which GlusterFS has marked as being moved. Unlike the scan, it must not skip an
// unreadable entry, because its result allows the next move.

import { maxExampleChars, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { attribute, gfidIn, hasMoveBits, isHalfMoved } from '../../brick/attributes.ts';
import { isFile, pathOf, plainTextOf } from '../../brick/entry.ts';
import { withParkedEntries } from '../../brick/own-entries.ts';
import { readAttributes, withPinned } from '../../brick/read-entry.ts';
import { openTree, requireBrick, type Tree } from '../../brick/tree.ts';

export interface MarkedFile {
  readonly gfid: string;
  /** Only for operators: it may be truncated, and a client can rename its directories. */
  readonly path: string;
}

interface MarkedQuery {
  readonly brick: string;
  readonly volumeId: string;
  /** The result of the last search, or null to search the whole brick. */
  readonly files: readonly MarkedFile[] | null;
}

const wanted = { attributes: [attribute.gfid, attribute.linkTo] };

/** Returns the first `mostWatched` marked files, or those of `files` that still have a name and both bits. */
export function findMarked({ brick, volumeId, files }: MarkedQuery): MarkedFile[] {
  const tree = openTree(brick, volumeId);
  const marked =
    files?.filter(({ gfid }) =>
      tree.at({ gfid }, {}, (file) => hasMoveBits(file) && file.status.links > 1),
    ) ?? markedIn(tree).take(mostWatched).toArray();
  // If the disk was unmounted meanwhile, its files look deleted.
  requireBrick(brick, volumeId);
  return marked;
}

function* markedIn(tree: Tree): Generator<MarkedFile> {
  for (const entry of tree.walk(withParkedEntries)) {
    if (!isFile(entry) || !hasMoveBits(entry)) continue;
    const attributes = withPinned(entry, (file) => readAttributes(file, wanted)) ?? {};
    const gfid = gfidIn(attributes);
    if (gfid !== null && isHalfMoved({ ...entry, attributes }))
      yield { gfid, path: plainTextOf(pathOf(entry)).slice(0, maxExampleChars) };
  }
}
