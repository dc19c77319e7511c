// The names of a moving file. GlusterFS moves a file with hard links once it has as many names on the destination as on the source, and
// the source points there. So the source gets the pin too.
import { link, rm } from 'node:fs/promises';
import { attribute } from '../../../brick/attributes.ts';
import { placeOf, withPlace } from '../../../brick/entries/open-entry.ts';
import { setAttribute } from '../../../brick/system-calls.ts';
import { type Copy, hasGfid, withMounted } from '../../copies/executor/copy.ts';
import { changeCopies, onEach } from './move-copies.ts';
import type { MoveWork } from './move-mounts.ts';
import { type MoveRecord, type Name, namesIn, placeIn } from './move-record.ts';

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

/** Removes each name from the bricks of the subvolume on which it belongs to the moving file. */
export async function removeNames(
  subvolume: string,
  names: readonly Name[],
  { gfid }: MoveRecord,
  work: MoveWork,
): Promise<void> {
  const isIt = (copy: Copy): boolean => hasGfid(copy, gfid);
  const remove = (copy: Copy): unknown => isIt(copy) && rm(placeOf(copy), { force: true });
  for (const name of names) await changeCopies(subvolume, { path: placeIn(name) }, work, isIt, remove);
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

/** Only after the record is durable, because clients see this pin. */
export async function prepareSource(record: MoveRecord, work: MoveWork): Promise<void> {
  await addName(record.source, record, pinOf(record), work);
  await withMounted(record.source, { gfid: record.gfid }, work, ({ descriptor }) =>
    setAttribute(descriptor, attribute.linkTo, Buffer.from(`${record.destination}\0`).toString('hex')),
  );
}

/** A lookup deletes any name of a link file without a source. Returns whether one was missing on all bricks. */
export async function restoreNames(record: MoveRecord, work: MoveWork): Promise<boolean> {
  const { destination, gfid } = record;
  let wasMissing = false;
  for (const name of namesIn(record)) {
    const isIt = await withMounted(work.graph.distribute, { path: placeIn(name) }, work, (copy) =>
      hasGfid(copy, gfid),
    ).catch(() => null);
    if (isIt === false) continue;
    const holders = await holdersOf(destination, name, record, work);
    wasMissing ||= !holders.includes(true);
    for (const [at, { client }] of work.bricksOf(destination).entries()) {
      const hasDirectory = await withMounted(client, { gfid: name.parent }, work, () => true);
      if (holders[at] === null && hasDirectory) await addName(client, pinOf(record), name, work);
    }
  }
  return wasMissing;
}
