// Moves a symbolic link or special file. GlusterFS would delete the old one before the new one is durable, and drop its attributes.
import { readlink } from 'node:fs/promises';
import { posix } from 'node:path';
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { pathBytes } from '../../../../../shared/lib/path-text.ts';
import { attribute, clientAttributes } from '../../../brick/attributes.ts';
import { placeOf } from '../../../brick/entries/open-entry.ts';
import { setAttribute, setModifiedAt } from '../../../brick/system-calls.ts';
import { writeMetadata } from '../../../brick/write-entry.ts';
import { type Copy, withMounted } from '../../copies/executor/copy.ts';
import type { Stay } from '../stays.ts';
import { readState } from './file-state.ts';
import { addOtherNames, holdersOf, removeNames } from './hard-links.ts';
import { isLive } from './judge-copies.ts';
import { judgeWatch, type Sample } from './judge-watch.ts';
import { statesOn } from './move-copies.ts';
import { type MoveWork, syncBricks } from './move-mounts.ts';
import { dropRecord, type MoveRecord, type Name, namesIn, noteMove, placeIn } from './move-record.ts';
import { takeSample } from './watch-move.ts';

/** The record is written, and `first` is the sample from before that. */
export async function moveSpecial(
  record: MoveRecord,
  { source, first }: { readonly source: Copy; readonly first: Sample },
  work: MoveWork,
): Promise<'moved' | Stay> {
  const names = namesIn(record);
  // These are link files.
  await removeNames(record.destination, names, record, work);
  const isWhole = (await createCopy(record, source, work)) && (await addOtherNames(record, work));
  await syncBricks(work.bricksOf(record.destination), work);
  const { isTouched } = judgeWatch([first, takeSample(source.descriptor)]);
  const loser = isWhole && !isTouched ? record.source : record.destination;
  const hadAll = await removeNames(loser, names, record, work);
  if (loser === record.source && (!hadAll || readState(source.descriptor).ctime !== first.ctime))
    await noteMove(record, 'touched', work);
  await syncBricks(work.bricksOf(loser), work);
  await dropRecord(record, work);
  return isTouched ? 'touched' : isWhole ? 'moved' : 'failed';
}

/** After a kill or a power cut. The old copy loses its first name only when the new one is durable. */
export async function settleSpecial(record: MoveRecord, work: MoveWork): Promise<void> {
  const { source, destination } = record;
  const isOn = async (subvolume: string, name: Name = record): Promise<boolean> =>
    (await holdersOf(subvolume, name, record, work)).every(Boolean);
  const isChanged = (await statesOn(destination, record.gfid, work)).some(
    (copy) => isLive(copy) && copy.ctime > record.state.ctime,
  );
  if (isChanged || (await holdersOf(destination, record, record, work)).includes(false))
    await noteMove(record, 'touched', work);
  const [keeper, loser] = (await isOn(source)) ? [source, destination] : [destination, source];
  for (const name of namesIn(record))
    if (await isOn(keeper, name)) await removeNames(loser, [name], record, work);
  await syncBricks(work.bricksOf(loser), work);
  await dropRecord(record, work);
}

/** Returns false if the name is taken, as it is when a lookup has just made a new link file. It has no rights until it has its ACL. */
async function createCopy(record: MoveRecord, source: Copy, work: MoveWork): Promise<boolean> {
  const { destination, gfid, state } = record;
  const { stats } = source;
  const old = await withMounted(record.source, { path: placeIn(record) }, work, async (copy) => ({
    mtimeNs: copy.stats.mtimeNs,
    target: stats.isSymbolicLink() ? await readlink(placeOf(copy), 'buffer') : null,
  }));
  if (old === null) return false;
  const numbers = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer).swap32();
  const ended = (text: Uint8Array): Buffer => Buffer.concat([text, Buffer.of(0)]);
  const request = Buffer.concat([
    ...[numbers(0, 0), ended(Buffer.from(gfid)), numbers(Number(stats.mode)), ended(pathBytes(record.name))],
    old.target === null ? numbers(0, Number(stats.rdev), 0) : ended(old.target),
  ]);
  try {
    await withMounted(destination, { path: posix.dirname(source.path) }, work, ({ descriptor }) =>
      setAttribute(descriptor, attribute.gfidCreate, request.toString('hex')),
    );
  } catch (error) {
    if (systemCodeOf(error) === 'EEXIST') return false;
    throw error;
  }
  const isMade = await withMounted(destination, { path: placeIn(record) }, work, (copy) => {
    if (copy.stats.isFile()) return false;
    const attributes = clientAttributes(source.attributes);
    writeMetadata(copy.descriptor, { ...state, attributes }, clientAttributes(copy.attributes));
    setModifiedAt(copy.descriptor, old.mtimeNs);
    return true;
  });
  return isMade === true;
}
