// Finds a suspect again after a client has renamed it or a directory above it. A trace is a gfid, or a gfid and a path below it.

import { join } from 'node:path';
import { placeAttributes, placesIn } from '../../../brick/attributes.ts';
import type { Entry } from '../../../brick/entry.ts';
import { asDigits, gfidLink } from '../../../brick/handles.ts';
import { isBookkeeping } from '../../../brick/own-entries.ts';
import { openTree } from '../../../brick/tree.ts';

/** The trace of a name, by the nearest directory above it that has a gfid. Null for the root. */
export function placeOf(entry: Entry): string | null {
  const names = [entry.name];
  for (let at = entry.parent; at !== null; at = at.parent) {
    if (at.gfid !== null) return [at.gfid, ...names.reverse()].join('/');
    names.push(at.name);
  }
  return null;
}

/** Its present path. Null if it has a name that cannot be found, and undefined if it has none. */
export function locate(brick: string, trace: string): string | null | undefined {
  const [gfid, below] = [trace.slice(0, 32), trace.slice(33)];
  const tree = openTree(brick);
  const directory = tree.pathOfDirectory(gfid);
  if (directory === null) return below === '' ? locateFile(brick, gfid) : undefined;
  // A heal parks directories there.
  if (isBookkeeping(directory.split('/')[0] ?? '')) return null;
  const path = join(directory, below);
  if (tree.at(path, { gfid: true }, (entry) => below !== '' || entry.gfid === gfid)) return path;
  return tree.pathOfDirectory(gfid) === directory ? undefined : null;
}

/** The handle of a file names its directory and its name, unless storage.gfid2path was off. */
function locateFile(brick: string, gfid: string): string | null | undefined {
  const tree = openTree(brick);
  const handle = tree.at(gfidLink(gfid), { attributes: placeAttributes }, (entry) => entry);
  if (handle === null) return undefined;
  for (const { parent, name } of placesIn(handle.attributes)) {
    const path = locate(brick, `${asDigits(parent)}/${name}`);
    if (path && tree.at(path, { gfid: true }, (entry) => entry.gfid === gfid)) return path;
  }
  // The file may have been deleted meanwhile.
  return tree.at(gfidLink(gfid), {}, ({ status }) => status.links > 1) ? null : undefined;
}
