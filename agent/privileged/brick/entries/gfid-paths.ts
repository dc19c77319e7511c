// Finds the paths of a gfid in a brick without a search. The link of a directory and the `gfid2path` attributes of a file each have the gfid
// of a parent and a name. They can be out of date, so a caller that changes something must compare the entry at the path.
import { readlink } from 'node:fs/promises';
import { posix } from 'node:path';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { rootGfid } from '../../../../shared/model/entry-names.ts';
import type { EntryAttributes } from './entry-attributes.ts';
import { placeOf, withEntry } from './open-entry.ts';

/** The most that fit in a path. Damaged links can form a circle. */
const mostLevels = 2_048;

/** Relative to the brick. For a directory it is a symbolic link, for all others a hard link. */
export function gfidLink(gfid: string): string {
  return `.glusterfs/${gfid.slice(0, 2)}/${gfid.slice(2, 4)}/${gfid}`;
}

/** Null if the brick lacks the link of the directory or of a parent. */
export async function pathOfDirectory(brick: string, gfid: string): Promise<string | null> {
  const names: string[] = [];
  for (let at = gfid; at !== rootGfid; ) {
    const target = await withEntry(brick, gfidLink(at), async (link) =>
      // The link of a client's symbolic link has a second name, and any target.
      link.stats.isSymbolicLink() && link.stats.nlink === 1n ? readlink(placeOf(link), 'buffer') : null,
    );
    const named = target && parentAndName(target.subarray('../../00/00/'.length));
    if (named === null || names.length === mostLevels) return null;
    names.unshift(named.name);
    at = named.parent;
  }
  return names.join('/') || '.';
}

/** The sorted paths of the file with `attributes`. It has none if it was created with storage.gfid2path off. */
export async function pathsOfFile(brick: string, attributes: EntryAttributes): Promise<string[]> {
  const paths: string[] = [];
  for (const [key, hex] of Object.entries(attributes)) {
    const named = key.startsWith('trusted.gfid2path.') ? parentAndName(Buffer.from(hex, 'hex')) : null;
    const directory = named && (await pathOfDirectory(brick, named.parent));
    if (named !== null && directory !== null) paths.push(posix.join(directory, named.name));
  }
  return paths.sort();
}

function parentAndName(bytes: Uint8Array): { parent: string; name: string } | null {
  const [, parent, name] = /^([0-9a-f-]{36})\/(?!\.\.?$)([^/]+)$/.exec(pathText(bytes)) ?? [];
  return parent === undefined || name === undefined ? null : { parent, name };
}
