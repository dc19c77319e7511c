// Finds a suspect again after a client has renamed it or a directory above it. A trace is a gfid, or a gfid and a path below it.
import { closeSync, constants, fstatSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { type Entry, lettersOf } from '../../../brick/entry.ts';
import { asDigits, handleOf } from '../../../brick/handles.ts';
import { isBookkeeping } from '../../../brick/own-entries.ts';
import { attributeNames, attributeOf, pathOnly, unlessGone } from '../../../brick/system-calls.ts';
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
  const directory = openTree(brick).pathOfDirectory(gfid);
  if (directory === null) return below === '' ? locateFile(brick, gfid) : undefined;
  // A heal parks directories there.
  if (isBookkeeping(directory.split('/')[0] ?? '')) return null;
  const path = join(directory, below);
  if (openTree(brick).at(path, { gfid: true }, (entry) => below !== '' || entry.gfid === gfid)) return path;
  return openTree(brick).pathOfDirectory(gfid) === directory ? undefined : null;
}

/** The handle of a file names its directory and its name, unless storage.gfid2path was off. */
function locateFile(brick: string, gfid: string): string | null | undefined {
  const file = unlessGone(() => openSync(handleOf(brick, gfid), pathOnly | constants.O_NOFOLLOW));
  if (file === null) return undefined;
  try {
    for (const attribute of attributeNames(file).filter((each) => each.startsWith('trusted.gfid2path.'))) {
      const place = lettersOf(Buffer.from(attributeOf(file, attribute) ?? '', 'hex'));
      const [, parent, name] = /^([0-9a-f-]{36})\/(?!\.\.?$)([^/\0]+)$/.exec(place) ?? [];
      const path = parent && locate(brick, `${asDigits(parent)}/${name}`);
      if (path && openTree(brick).at(path, { gfid: true }, (entry) => entry.gfid === gfid)) return path;
    }
    return fstatSync(file).nlink > 1 ? null : undefined;
  } finally {
    closeSync(file);
  }
}
