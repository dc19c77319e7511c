// The task of the reader that asks a crashed replica, through a mount of it alone, whether it blames the survivors for some entries.
import { describeError, systemCodeOf } from '../../../../shared/lib/errors.ts';
import { blameAttribute, isPending } from '../../brick/attributes.ts';
import { openTree } from '../../brick/tree.ts';

interface BlameQuery {
  /** Of the mount. */
  readonly root: string;
  readonly gfids: readonly string[];
  /** The names of their clients in the graph. */
  readonly survivors: readonly string[];
}

/** Each has gfids. An entry that exists and blames no survivor is in none of them. */
export interface Blames {
  readonly blaming: string[];
  readonly missing: string[];
  readonly unreadable: { readonly gfid: string; readonly error: string }[];
}

/** A crash can leave an inode without any attribute. If GlusterFS finds no gfid there, it finds no blame either. */
const withoutGfid = 'ENODATA';
const disconnected = ['ENOTCONN', 'ECONNABORTED'];

/** Returns null if the brick or its mount does not respond. */
export function readBlames({ root, gfids, survivors }: BlameQuery): Blames | null {
  const tree = openTree(root);
  const names = survivors.map(blameAttribute);
  const blames: Blames = { blaming: [], missing: [], unreadable: [] };
  for (const gfid of gfids) {
    try {
      const attributes = tree.at(`.gfid/${gfid}`, { attributes: names }, (entry) => entry.attributes);
      if (attributes === null) blames.missing.push(gfid);
      else if (names.some((name) => isPending(attributes, name))) blames.blaming.push(gfid);
    } catch (error) {
      const code = systemCodeOf(error);
      if (code === null) throw error;
      if (disconnected.includes(code)) return null;
      if (code === 'ESTALE') blames.missing.push(gfid);
      else if (code !== withoutGfid) blames.unreadable.push({ gfid, error: describeError(error) });
    }
  }
  // After the end of a mount, every entry looks missing.
  return tree.at('.gfid', {}, () => blames);
}
