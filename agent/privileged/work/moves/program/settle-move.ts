// Ends a move that has a record: after its call, after a kill, or after a power cut. It may be killed at any line and run again.
import { setTimeout as sleep } from 'node:timers/promises';
import { describeError, MortarError } from '../../../../../shared/lib/errors.ts';
import { withMounted } from '../../copies/executor/copy.ts';
import { copyBeside, promoteCopy, undoMove } from './end-move.ts';
import { type FileState, lacksData } from './file-state.ts';
import { holdersOf, pinOf, removeNames, restoreNames } from './hard-links.ts';
import { isLive, judgeCopies, judgePin } from './judge-copies.ts';
import { contentOn, onEach, statesOn } from './move-copies.ts';
import {
  firstError,
  type MoveTask,
  type MoveWork,
  syncBricks,
  withDestination,
  withMoveWork,
} from './move-mounts.ts';
import { dropRecord, type MoveRecord, namesIn, noteMove, placeIn, readRecord } from './move-record.ts';
import { settleSpecial } from './move-special.ts';
import { outlastHeal, restoreCapability, restoreTime } from './restore-metadata.ts';

/** What the watcher of the move knows. */
export interface Witness {
  readonly isTouched: boolean;
  readonly isDeleted: boolean;
  /** Repeats what GlusterFS has dropped, on the subvolume that has the file now. */
  mend(subvolume: string): Promise<unknown>;
}

/** The mount of a killed mover ends a second after it. */
const orphanMs = 5_000;
/** For a client whose write is not stamped yet. */
const stampMs = 1_000;

/** The task for a brick with an open move. Its error names the file. */
export function settleMoves(task: MoveTask): Promise<unknown> {
  return withMoveWork(task, async (work) => {
    const { subvolume } = work.own;
    const record = await readRecord(work.own, work);
    if (record === null) return null;
    return withDestination(subvolume, work, () => settleLeft(subvolume, work)).catch((error: unknown) => {
      throw new MortarError('command-failed', `/${record.path}: ${describeError(firstError(error))}`);
    });
  });
}

/** Settles what earlier tasks have left on a destination, whose lock the caller has. */
export async function settleLeft(destination: string, work: MoveWork): Promise<void> {
  for (const brick of work.bricksOf(destination)) {
    const record = await readRecord(brick, work);
    if (record === null) continue;
    await sleep(orphanMs);
    await (record.isSpecial ? settleSpecial : settleMove)(record, work);
  }
}

/** Returns whether the file has moved. Throws, and keeps the record, unless all bricks of both subvolumes respond. */
export async function settleMove(record: MoveRecord, work: MoveWork, witness?: Witness): Promise<boolean> {
  const { gfid, source, destination, state: before } = record;
  const [old, moved, names] = await Promise.all([
    statesOn(source, gfid, work),
    statesOn(destination, gfid, work),
    namesOf(record, work),
  ]);
  const isNamed = names.includes(true);
  let ending = judgeCopies({ before, old, moved, isNamed });
  if (ending === 'check-pin') {
    const pin = witness?.isDeleted ? null : await contentOn(destination, gfid, work);
    const verdict = judgePin({ pin, recorded: record.content, old, isNamed });
    if (verdict.doubt !== null) await noteMove(record, verdict.doubt, work);
    ending = verdict.ending;
  }
  // A chmod right after the switch makes the old copy look like a file again, although GlusterFS empties it.
  if (ending === 'undo' && moved.some(isLive) && (await isEmptied(record, work))) ending = 'keep-both';
  const isLate = ending === 'finish' && isNamed && witness?.isTouched;
  if (isLate) await noteMove(record, 'touched', work);
  if (ending === 'undo') await undoMove(record, work);
  else {
    const mayLackNames = record.others.length > 0 && !moved.every(isLive);
    if (mayLackNames && (await restoreNames(record, work))) await noteMove(record, 'restored', work);
    const isTaken = await promoteCopy(record, moved, names, work);
    // Until now, a lookup could delete them again.
    if (mayLackNames) await restoreNames(record, work);
    if (ending === 'finish' && old.some(isLive) && (await differs(record, work, []))) ending = 'keep-both';
    if (ending === 'keep-both') await copyBeside(record, work);
    if (isTaken || ending === 'keep-both') await noteMove(record, 'doubled', work);
    // The only copy must be durable before the other one goes.
    if (old.some(isLive)) await syncBricks(work.bricksOf(destination), work);
    await removeNames(source, namesIn(record), record, work);
  }
  if (record.others.length > 0) await removeNames(source, [pinOf(record)], record, work);
  const home = ending === 'undo' ? source : destination;
  await witness?.mend(home);
  await restoreCapability(record, home, work);
  if (home === destination) await restoreTime(record, work);
  await syncBricks([source, destination].flatMap(work.bricksOf), work);
  // Clients can see the pin now, so it does not wait for the comparison.
  await removeNames(destination, [pinOf(record)], record, work);
  // This lookup deletes a link file that a client has made for it. With one, GlusterFS 11 cannot remove the directory.
  await withMounted(work.graph.distribute, { path: placeIn(pinOf(record)) }, work, () => null);
  await outlastHeal(record, home, work);
  if (ending === 'finish' && !isLate && (await differs(record, work)))
    await noteMove(record, 'differs', work);
  await dropRecord(record, work);
  return ending !== 'undo';
}

/** For each brick of the destination, whether the new copy has a name besides its pin. */
async function namesOf(record: MoveRecord, work: MoveWork): Promise<boolean[]> {
  const { destination, gfid } = record;
  const links = await onEach(destination, { gfid }, work, ({ status }) => status.links);
  const pins = await holdersOf(destination, pinOf(record), record, work);
  return links.map((count, at) => (count ?? 0) > Number(pins[at]));
}

async function isEmptied({ source, destination, gfid }: MoveRecord, work: MoveWork): Promise<boolean> {
  const lacks = await withMounted(source, { gfid }, work, (old) =>
    withMounted(destination, { gfid }, work, (moved) => lacksData(old.pinned, moved.pinned)),
  );
  return lacks !== false;
}

/** In its content or one of `fields`. A file that a client has changed or deleted since cannot be compared. */
async function differs(
  record: MoveRecord,
  work: MoveWork,
  fields: readonly (keyof FileState)[] = ['mode', 'uid', 'gid', 'mtime', 'attributes'],
): Promise<boolean> {
  const { destination, gfid, state } = record;
  const isSame = (now: FileState | null): boolean => fields.every((field) => now?.[field] === state[field]);
  if (
    (await contentOn(destination, gfid, work)) === record.content &&
    (await statesOn(destination, gfid, work)).every(isSame)
  )
    return false;
  await sleep(stampMs);
  return (await statesOn(destination, gfid, work)).every((now) => now !== null && now.ctime <= state.ctime);
}
