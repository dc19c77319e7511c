// The order in which the scan and the count of usage read a brick: first the names, and then the handles. It runs in the reader.

import { maxUsagePathChars } from '../../../../shared/model/report/brick-usage.ts';
import { type Entry, isDirectory, plainTextOf } from '../../brick/entry.ts';
import { handleStore, isPrefix } from '../../brick/handles.ts';
import { isOwnEntry } from '../../brick/own-entries.ts';
import type { Tree } from '../../brick/tree.ts';
import type { WalkOptions } from '../../brick/walk-tree.ts';
import type { Cursor } from './scan-state.ts';
import type { Counted } from './tally-usage.ts';

export interface Walked extends Counted {
  readonly entry: Entry;
  readonly depth: number;
  /** How many entries were read so far, with the directories that hold the handles. */
  readonly reads: number;
}

export interface BrickWalker extends Iterable<Walked> {
  /** After the entry that was last returned. Only valid within the loop. */
  cursor(): Cursor;
}

interface Trail {
  /** Ends at `maxUsagePathChars`, so all entries below a long path share one text. */
  readonly path: string;
  readonly depth: number;
}

/** `.glusterfs/aa/bb/GFID` */
const handleDepth = 4;

/** Does not return the root, and the directories that hold the handles. */
export function walkBrick(
  tree: Tree,
  from: Cursor,
  options: Pick<WalkOptions, 'attributes' | 'onUnreadable'>,
): BrickWalker {
  const trailOf = createTrails();
  const isNoHandle = (entry: Entry): boolean => {
    const { depth } = trailOf(entry);
    return depth > handleDepth || (depth > 1 && depth < handleDepth && !isPrefix(entry.name));
  };
  const { attributes, ...common } = options;
  const parts = {
    names: { ...options, skips: isOwnEntry },
    handles: { ...common, top: handleStore, skips: isNoHandle },
  };
  let reads = 0;
  let cursor = (): Cursor => from;
  return {
    cursor: () => cursor(),
    *[Symbol.iterator]() {
      for (const part of from.part === 'names' ? (['names', 'handles'] as const) : [from.part]) {
        const after = part === from.part ? from.after : null;
        const walk = tree.walk({ ...parts[part], ...(after && { after }) });
        cursor = () => ({ part, after: [...walk.position()] });
        const isHandle = part === 'handles';
        for (const entry of walk) {
          const { path, depth } = trailOf(entry);
          reads += 1;
          if (depth >= (isHandle ? handleDepth : 1)) yield { entry, path, depth, reads, isHandle };
        }
      }
    },
  };
}

function createTrails(): (entry: Entry) => Trail {
  const known = new WeakMap<Entry, Trail>();
  return (entry) => {
    // A resumed walk has not returned the parents.
    const unknown: Entry[] = [];
    let at = entry;
    for (; at.parent !== null && !known.has(at); at = at.parent) unknown.push(at);
    let trail = known.get(at) ?? { path: '', depth: 0 };
    for (const each of unknown.reverse()) {
      const { path, depth } = trail;
      const longer = (): string => (depth === 0 ? '' : `${path}/`) + plainTextOf(each.name);
      trail = { path: path.length >= maxUsagePathChars ? path : longer(), depth: depth + 1 };
      if (isDirectory(each)) known.set(each, trail);
    }
    return trail;
  };
}
