// The names of a moving file. GlusterFS moves a file with hard links once it has as many names on the destination as on the source, and
// the source points there. So the source gets the pin too.
import { fstatSync } from 'node:fs';
import { link, rm } from 'node:fs/promises';
import { posix } from 'node:path';
import { pathText } from '../../../../../shared/lib/path-text.ts';
import { tryOrNull } from '../../../../../shared/runtime/failures.ts';
import { attribute, gfidIn, placeAttributes, placesIn } from '../../../brick/attributes.ts';
import { isSameInode, placeOf, withEntry, withPlace } from '../../../brick/entries/open-entry.ts';
import { textOf } from '../../../brick/entry.ts';
import { readAttributes } from '../../../brick/read-entry.ts';
import { attributeOf, setAttribute } from '../../../brick/system-calls.ts';
import { atPath, type Copy, hasGfid, withMounted, withOwn } from '../../copies/executor/copy.ts';
import { changeCopies, onEach } from './move-copies.ts';
import type { MoveWork } from './move-mounts.ts';
import { type MoveRecord, type Name, namesIn, placeIn } from './move-record.ts';

/** The names at `paths` of the local brick. Null unless they are exactly those of `source`, which are its links without the handle. */
export async function namesAt(
  paths: readonly string[],
  source: Copy,
  work: MoveWork,
): Promise<Name[] | null> {
  const names: Name[] = [];
  for (const path of paths) {
    const parent = await withOwn(atPath(posix.dirname(path)), work, ({ attributes }) => gfidIn(attributes));
    const isIt = await withEntry(work.brick, path, async ({ stats }) => isSameInode(stats, source.stats));
    if (parent === null || !isIt) return null;
    names.push({ parent, name: posix.basename(path) });
  }
  return fstatSync(source.descriptor).nlink <= names.length + 1 ? names : null;
}

export function pinOf({ parent, pin }: MoveRecord): Name {
  return { parent, name: pin };
}

/** `part` is a subvolume or a brick. */
export async function addName(part: string, from: Name, to: Name, work: MoveWork): Promise<void> {
  const root = await work.rootOf(part);
  await withPlace(root, placeIn(from), (file) => withPlace(root, placeIn(to), (place) => link(file, place)));
}

/** For each brick of the subvolume, whether the name belongs to the moving file. Null if it is free. */
export function holdersOf(
  subvolume: string,
  name: Name,
  { gfid }: MoveRecord,
  work: MoveWork,
): Promise<(boolean | null)[]> {
  return onEach(subvolume, { path: placeIn(name) }, work, (copy) => hasGfid(copy, gfid));
}

/** Removes each name or path from the bricks of the subvolume on which it belongs to the moving file. Returns whether each was there. */
export async function removeNames(
  subvolume: string,
  names: readonly (Name | string)[],
  { gfid }: MoveRecord,
  work: MoveWork,
): Promise<boolean> {
  const isIt = (copy: Copy): boolean => hasGfid(copy, gfid);
  const removed = new Set<Name | string>();
  for (const name of names)
    await changeCopies(
      subvolume,
      { path: typeof name === 'string' ? name : placeIn(name) },
      work,
      isIt,
      async (copy) => {
        if (!isIt(copy)) return;
        await rm(placeOf(copy), { force: true });
        removed.add(name);
      },
    );
  return removed.size === names.length;
}

/** GlusterFS leaves the link files of some names that were deleted. The move would bring these names back. */
export async function removeStaleNames(record: MoveRecord, path: string, work: MoveWork): Promise<void> {
  const { destination, gfid } = record;
  const lists = await onEach(destination, { gfid }, work, ({ status, descriptor }) =>
    status.links > 1 ? tryOrNull(() => attributeOf(descriptor, attribute.paths)) : null,
  );
  const paths = lists.flatMap((hex) =>
    `:${pathText(Buffer.from(hex ?? '', 'hex'))}`
      .replace(/\\000$/, '')
      .split(':/')
      .slice(1),
  );
  await removeNames(
    destination,
    [...new Set(paths)].filter((each) => each !== path),
    record,
    work,
  );
}

/** Gives the copy on the destination its other names. Returns false if one of them belongs to another file there. */
export async function addOtherNames(record: MoveRecord, work: MoveWork): Promise<boolean> {
  for (const name of record.others) {
    const holders = await holdersOf(record.destination, name, record, work);
    if (holders.every((isIt) => isIt === null)) await addName(record.destination, record, name, work);
    else if (!holders.every(Boolean)) return false;
  }
  return true;
}

export function pointTo(subvolume: string, descriptor: number): void {
  setAttribute(descriptor, attribute.linkTo, Buffer.from(`${subvolume}\0`).toString('hex'));
}

/** Only after the record is durable, because clients see this pin. */
export async function prepareSource(record: MoveRecord, work: MoveWork): Promise<void> {
  await addName(record.source, record, pinOf(record), work);
  await withMounted(record.source, { gfid: record.gfid }, work, ({ descriptor }) =>
    pointTo(record.destination, descriptor),
  );
}

/** A lookup deletes any name of a link file without a source. Returns whether one was missing on all bricks. */
export async function restoreNames(record: MoveRecord, work: MoveWork): Promise<boolean> {
  const { destination, gfid } = record;
  let wasMissing = false;
  for (const name of namesIn(record)) {
    const wasThere = (await holdersOf(destination, name, record, work)).includes(true);
    // This lookup can delete it too.
    const isIt = await withMounted(work.graph.distribute, { path: placeIn(name) }, work, (copy) =>
      hasGfid(copy, gfid),
    ).catch(() => null);
    if (isIt === false) continue;
    const holders = await holdersOf(destination, name, record, work);
    wasMissing ||= !wasThere;
    for (const [at, { client }] of work.bricksOf(destination).entries())
      if (holders[at] === null && (await withMounted(client, { gfid: name.parent }, work, () => true)))
        await addName(client, pinOf(record), name, work);
  }
  return wasMissing;
}

/**
 * A hard link that a client has made during the move can be on either side, or on both. Only `home` keeps it: with a stale link file,
 * GlusterFS 11 cannot remove the directory. `source` is the old copy on the local brick.
 */
export async function settleLateNames(
  record: MoveRecord,
  source: Copy,
  home: string,
  work: MoveWork,
): Promise<void> {
  const known = [...namesIn(record), pinOf(record)].map((name) => placeIn(name));
  const late = placesIn(readAttributes(source.descriptor, { attributes: placeAttributes }))
    .map(({ parent, name }) => ({ parent, name: textOf(name) }))
    .filter((name) => !known.includes(placeIn(name)));
  const has = async (subvolume: string, name: Name, wanted: boolean | null): Promise<boolean> =>
    (await holdersOf(subvolume, name, record, work)).every((isIt) => isIt === wanted);
  if (home === record.source) return void (await removeNames(record.destination, late, record, work));
  for (const name of late)
    if ((await has(record.source, name, true)) && (await has(home, name, null)))
      await addName(home, pinOf(record), name, work);
  await removeNames(record.source, late, record, work);
}
