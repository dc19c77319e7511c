// The tasks that count and empty the trash of a brick (features.trash). Each brick names its deleted files by its own clock, so each is
// emptied alone. That goes through a mount of the brick, which also keeps quotas right and open files readable.
import type { Trash } from '../../../../shared/model/report/waste.ts';
import { attribute, shardedBytesOf } from '../../brick/attributes.ts';
import { type Entry, isDirectory, pathOf } from '../../brick/entry.ts';
import { unlessGone, unlinkAt } from '../../brick/system-calls.ts';
import { openTree } from '../../brick/tree.ts';
import type { WasteBrick } from './waste-list.ts';

/** The directory keeps it if features.trash-dir changes its name. */
const trashGfid = '00000000-0000-0000-0000-000000000005';
/** GlusterFS ends each name with the time of the deletion, and version 10 adds the zone. Clients can keep other files there. */
const timeStamp = /_\d{4}-\d\d-\d\d[_-]\d{6}([_-][+-]\d{4})?$/;

export function countTrash(place: WasteBrick & { readonly before?: number }): Trash {
  const trash = { before: place.before ?? Date.now(), inodes: 0, bytes: 0, shardedBytes: 0 };
  for (const entry of filesInTrash(place, trash.before)) {
    const shardedBytes = shardedBytesOf(entry);
    trash.inodes += 1;
    if (shardedBytes === null) trash.bytes += entry.status.usedBytes;
    else trash.shardedBytes += Math.round(shardedBytes);
  }
  return trash;
}

/** Deletes what was in the trash at `before`, through the mount at `root`. Stops after `forMs`. */
export function emptyTrash(input: WasteBrick & { root: string; before: number; forMs: number }): null {
  const mount = openTree(input.root);
  const endsAt = performance.now() + input.forMs;
  for (const entry of filesInTrash(input, input.before)) {
    mount.at(pathOf(entry), {}, ({ directory, name }) => unlessGone(() => unlinkAt(directory, name, false)));
    if (performance.now() > endsAt) break;
  }
  return null;
}

/** The move into the trash sets the ctime on the brick. A filesystem that is mounted there is no part of it. */
function* filesInTrash({ brick, volumeId }: WasteBrick, before: number): Generator<Entry> {
  const tree = openTree(brick, volumeId);
  const top = tree.at({ gfid: trashGfid }, {}, (entry) => (isDirectory(entry) ? pathOf(entry) : null));
  if (top === null) return;
  const skips = (entry: Entry): boolean =>
    isDirectory(entry) && entry.status.filesystem !== entry.parent?.status.filesystem;
  for (const entry of tree.walk({ top, skips, attributes: [attribute.shardSize], onUnreadable: () => {} }))
    if (!isDirectory(entry) && timeStamp.test(entry.name) && entry.status.ctimeMs < before) yield entry;
}
