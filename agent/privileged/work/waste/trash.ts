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
const timeStamp = /_(\d{4}-\d\d-\d\d)[_-](\d\d)(\d\d)(\d\d)(?:[_-][+-]\d{4})?$/;
const settleMs = 10_000;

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

interface Emptying extends WasteBrick {
  /** The mounts of the brick and of the whole volume. */
  readonly root: string;
  readonly volumeRoot: string;
  readonly before: number;
  readonly forMs: number;
}

/** Deletes what was in the trash at `before`. Stops after `forMs`. */
export function emptyTrash(input: Emptying): null {
  const [brick, mount, volume] = [openTree(input.brick), openTree(input.root), openTree(input.volumeRoot)];
  const endsAt = performance.now() + input.forMs;
  // A directory in the trash gets its gfid at the first lookup. The mount of each brick would choose another one: a split-brain.
  function ensureGfid(directory: Entry): boolean {
    const path = pathOf(directory);
    const hasGfid = (): boolean => brick.at(path, { gfid: true }, ({ gfid }) => gfid) !== null;
    return hasGfid() || (volume.at(path, {}, () => true) !== null && hasGfid());
  }
  for (const entry of filesInTrash(input, input.before, ensureGfid)) {
    mount.at(pathOf(entry), {}, ({ directory, name }) => unlessGone(() => unlinkAt(directory, name, false)));
    if (performance.now() > endsAt) break;
  }
  return null;
}

/** The move into the trash sets the ctime, but a dispersed volume sets it again a second later. Infinite for a file of a client. */
function deletedAt({ name, status: { ctimeMs } }: Entry): number {
  const [, day, ...parts] = timeStamp.exec(name) ?? [];
  if (day === undefined) return Number.POSITIVE_INFINITY;
  // The name has the time in whole seconds.
  const namedMs = Date.parse(`${day}T${parts.join(':')}Z`) + 1_000;
  return ctimeMs > namedMs && ctimeMs - namedMs < settleMs ? namedMs : ctimeMs;
}

/** A filesystem that is mounted there is no part of it. */
function* filesInTrash(
  { brick, volumeId }: WasteBrick,
  before: number,
  mayEnter = (_directory: Entry): boolean => true,
): Generator<Entry> {
  const tree = openTree(brick, volumeId);
  const top = tree.at({ gfid: trashGfid }, {}, (entry) => (isDirectory(entry) ? pathOf(entry) : null));
  if (top === null) return;
  const skips = (entry: Entry): boolean =>
    isDirectory(entry) && (entry.status.filesystem !== entry.parent?.status.filesystem || !mayEnter(entry));
  for (const entry of tree.walk({ top, skips, attributes: [attribute.shardSize], onUnreadable: () => {} }))
    if (!isDirectory(entry) && deletedAt(entry) < before) yield entry;
}
