// The two ends of a move, which leave one live copy of its file. Each may be killed at any line and run again, and does nothing if
// GlusterFS has come to that end itself.
import { chmod, link, truncate } from 'node:fs/promises';
import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { present } from '../../../../../shared/lib/assert.ts';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import { inOctal } from '../../../../../shared/lib/path-text.ts';
import { dayMs } from '../../../../../shared/lib/time.ts';
import { nameBeside } from '../../../../../shared/model/plan/saved-names.ts';
import { keptSuffix } from '../../../../../shared/model/report/moves.ts';
import { attribute, clientAttributes, moveBits } from '../../../brick/attributes.ts';
import { placeOf, withExisting, withPlace } from '../../../brick/entries/open-entry.ts';
import { textOf } from '../../../brick/entry.ts';
import { asDigits } from '../../../brick/handles.ts';
import { attributeOf, removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import { pathOfDirectory } from '../../../brick/tree.ts';
import { type Copy, withMounted } from '../../copies/executor/copy.ts';
import { linkMode } from './file-state.ts';
import { holdersOf, pointTo, removeNames } from './hard-links.ts';
import { type Copies, isLive } from './judge-copies.ts';
import { changeCopies, modeOf, onEach } from './move-copies.ts';
import type { MoveWork } from './move-mounts.ts';
import { type MoveRecord, placeIn } from './move-record.ts';

export async function undoMove(record: MoveRecord, work: MoveWork): Promise<void> {
  const { gfid, source, destination } = record;
  await unmark(record, work);
  async function demote({ descriptor, pinned }: Copy): Promise<void> {
    pointTo(source, descriptor);
    await chmod(pinned, linkMode);
  }
  await changeCopies(destination, { gfid }, work, (copy) => modeOf(copy) !== linkMode, demote);
  await emptyLinkFile(record, work);
  await removeNames(destination, record.others, record, work);
}

/** After a crash, its fragments can differ. Their set then accepts no change, and may be unable to heal them. */
async function emptyLinkFile({ gfid, destination }: MoveRecord, work: MoveWork): Promise<void> {
  const found = await onEach(destination, { gfid }, work, ({ status, attributes, descriptor }) => ({
    size: status.size,
    version: attributeOf(descriptor, attribute.fragmentVersion),
    whole: attributes[attribute.fragmentSize],
  }));
  const [first, ...others] = found.filter((copy) => copy !== null);
  if (first === undefined) return;
  if (!found.includes(null) && others.every((copy) => isDeepStrictEqual(copy, first))) {
    if (first.size > 0) await withMounted(destination, { gfid }, work, ({ pinned }) => truncate(pinned));
    return;
  }
  await onEach(destination, { gfid }, work, async ({ pinned, descriptor }) => {
    await truncate(pinned);
    if (first.version === null) return;
    setAttribute(descriptor, attribute.fragmentSize, '00'.repeat(8));
    setAttribute(descriptor, attribute.fragmentVersion, first.version);
  });
}

async function unmark({ gfid, source, state }: MoveRecord, work: MoveWork): Promise<void> {
  const isMarked = (copy: Copy): boolean => (modeOf(copy) & moveBits) === moveBits;
  const added = moveBits & ~state.mode;
  await changeCopies(source, { gfid }, work, isMarked, (copy) => chmod(copy.pinned, modeOf(copy) & ~added));
  await dropPointer(source, gfid, work);
}

function dropPointer(subvolume: string, gfid: string, work: MoveWork): Promise<void> {
  const isDue = (copy: Copy): boolean => modeOf(copy) !== linkMode && attribute.linkTo in copy.attributes;
  return changeCopies(subvolume, { gfid }, work, isDue, ({ descriptor }) =>
    removeAttribute(descriptor, attribute.linkTo),
  );
}

/**
 * Makes the new copy a file on all bricks. `names` tell where it has a name besides its pin: a lookup deletes that while it is a link file.
 * Returns whether a client has given the name to another file since.
 */
export async function promoteCopy(
  record: MoveRecord,
  moved: Copies,
  names: readonly boolean[],
  work: MoveWork,
): Promise<boolean> {
  const { destination, gfid } = record;
  const { mode } = moved.find(isLive) ?? record.state;
  const wasLink = moved.some((copy) => copy?.mode === linkMode);
  const holders = wasLink ? await holdersOf(destination, record, record, work) : [];
  const mayName = wasLink && !holders.some((isIt, at) => !isIt && names[at]);
  const isTaken = holders.includes(false);
  for (const [at, { client }] of work.bricksOf(destination).entries()) {
    if (!mayName || names[at]) continue;
    await withMounted(client, { path: placeIn(record, record.pin) }, work, (pin) =>
      withPlace(pin.root, isTaken ? besideOf(record) : placeIn(record), (place) => link(placeOf(pin), place)),
    );
  }
  await changeCopies(
    destination,
    { gfid },
    work,
    (copy) => modeOf(copy) === linkMode,
    ({ pinned }) => chmod(pinned, mode),
  );
  await dropPointer(destination, gfid, work);
  return mayName && isTaken;
}

function besideOf(record: MoveRecord, place = placeIn(record)): string {
  return nameBeside(place, keptSuffix + record.gfid.slice(0, 8));
}

/** Both copies have one gfid, so the old one must become a new file. */
export async function copyBeside(record: MoveRecord, work: MoveWork): Promise<void> {
  await unmark(record, work);
  const root = await work.rootOf(work.graph.distribute);
  // No file can be created below `.gfid`.
  const directory = present(pathOfDirectory(work.brick, asDigits(record.parent)), 'the directory of a move');
  const path = besideOf(record, posix.join(textOf(directory), record.name));
  const script =
    'to=$(printf "$2"); cp -LT --remove-destination --preserve=mode,ownership,timestamps "$1" "$to" && sync "$to"';
  await withMounted(record.source, { gfid: record.gfid }, work, ({ pinned, attributes }) =>
    withPlace(root, path, async (place) => {
      const args = ['-c', script, 'sh', pinned, inOctal(place)];
      const { code, stderr } = await work.runCommand({
        file: 'sh',
        args,
        timeoutMs: dayMs,
        maxOutputBytes: 4_096,
      });
      if (code !== 0)
        throw new MortarError('command-failed', `cannot keep both copies of /${record.path}: ${stderr}`);
      await withExisting(root, path, async ({ descriptor }) => {
        for (const [name, value] of Object.entries(clientAttributes(attributes)))
          setAttribute(descriptor, name, value);
      });
    }),
  );
}
