// The task `describe`, which tells the root process about some entries. Their names and paths are texts of `pathText`.
import { describeError, MortarError } from '../../../shared/lib/errors.ts';
import { placeAttributes } from './attributes.ts';
import { type Entry, type Facts, isDirectory, lettersOfText, pathOf, type Status, textOf } from './entry.ts';
import { asUuid } from './handles.ts';
import { readAttributes } from './read-entry.ts';
import { namesIn, openTree, type Place, requireBrick, type Tree } from './tree.ts';

export interface EntryQuery {
  /** A brick, or the root of a mount. */
  readonly brick: string;
  /** The task fails unless the brick belongs to this volume. */
  readonly volumeId?: string;
  readonly places: readonly Place[];
  /** A regular expression, or a list of names. */
  readonly attributes?: string | readonly string[];
  readonly mostNames?: number;
  readonly mostPaths?: number;
}

export interface Described extends Facts {
  /** An entry that was found by its gfid, and is no directory, has the path of its handle. */
  readonly path: string;
  /** A UUID. */
  readonly gfid: string | null;
  readonly status: Status;
  /** Of a symbolic link. */
  readonly target: string | null;
  /** With `mostNames`: the first names in a directory. */
  readonly names?: string[];
  /** With `mostPaths`: the paths that GlusterFS has recorded, which can be out of date. */
  readonly paths?: string[];
}

/** Returns one result for each place: null if nothing is there. Throws if anything cannot be read. */
export function describeEntries(query: EntryQuery): (Described | null)[] {
  const { brick, volumeId, places, attributes = [] } = query;
  const tree = openTree(brick, volumeId);
  const selected = typeof attributes === 'string' ? new RegExp(attributes) : attributes;
  const wanted = { gfid: true, attributes: selected, isWhole: true };
  const described = places.map((place) => {
    try {
      return tree.at(typeof place === 'string' ? lettersOfText(place) : place, wanted, (entry, descriptor) =>
        describe(tree, entry, descriptor, query),
      );
    } catch (error) {
      if (error instanceof MortarError) throw error;
      const name = typeof place === 'string' ? place.slice(0, 200) : place.gfid;
      throw new MortarError('command-failed', `cannot read ${name} in ${brick}: ${describeError(error)}`);
    }
  });
  // If the disk was unmounted meanwhile, its entries seem to be missing.
  if (volumeId !== undefined) requireBrick(brick, volumeId);
  return described;
}

function describe(
  tree: Tree,
  entry: Entry,
  descriptor: number,
  { mostNames, mostPaths }: EntryQuery,
): Described {
  const { gfid, status, attributes, target } = entry;
  const path = pathOf(entry);
  const recorded = (): string[] =>
    isDirectory(entry)
      ? [path]
      : tree.pathsOfFile(readAttributes(descriptor, { attributes: placeAttributes }), mostPaths);
  return {
    path: textOf(path),
    gfid: gfid && asUuid(gfid),
    status,
    attributes,
    target: target && textOf(target),
    ...(mostNames !== undefined &&
      isDirectory(entry) && { names: namesIn(entry, descriptor).take(mostNames).map(textOf).toArray() }),
    ...(mostPaths !== undefined && { paths: recorded().map(textOf) }),
  };
}
