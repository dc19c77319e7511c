// The task that moves files of a list for some seconds, while their subvolume has the need for which they were listed.
import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { present } from '../../../../../shared/lib/assert.ts';
import { MortarError, systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import {
  attribute,
  gfidIn,
  hasLinkMode,
  isHalfMoved,
  isLinkFile,
  isPending,
  markAttributes,
} from '../../../brick/attributes.ts';
import { withEntry } from '../../../brick/entries/open-entry.ts';
import { lettersOfText } from '../../../brick/entry.ts';
import { attributeOf } from '../../../brick/system-calls.ts';
import { subvolumesIn } from '../../../gluster/parse-client-graph.ts';
import { readStore, readStoredOption } from '../../../gluster/read-store.ts';
import { atPath, type Copy, withMounted, withOwn } from '../../copies/executor/copy.ts';
import { expectClosed } from '../../copies/executor/open-clients.ts';
import { Leave } from '../../copies/executor/results.ts';
import { addStays, type Stay, type Stays, staysOf } from '../stays.ts';
import type { Candidate } from './find-movable.ts';
import { describeShortfall, fits, type Need, needOf, type Room, withFiles } from './judge-room.ts';
import { moveFile } from './move-file.ts';
import { type MoveTask, type MoveWork, withDestination, withMoveWork } from './move-mounts.ts';
import { readRooms } from './read-rooms.ts';
import { settleLeft } from './settle-move.ts';

export interface Batch extends MoveTask {
  readonly id: string;
  /** The task ends within seconds when this file is gone. */
  readonly permit: string;
  readonly files: readonly Candidate[];
  readonly need: Need;
  /** Larger files move too. Off a subvolume that leaves, so do those in use. */
  readonly isLenient: boolean;
  /** A file stays if it has changed within this time. */
  readonly coldMs: number;
}

export interface BatchResult {
  /** How many files of the list have moved, stay or are gone. */
  readonly handled: number;
  /** Those that have moved. */
  readonly files: number;
  readonly bytes: number;
  readonly stays: Stays;
  /** What the subvolume lacks now, and the same in words. */
  readonly need: Need | null;
  readonly shortfall: string;
}

/** They are read once for each batch, and then follow its moves. */
type Rooms = Map<string, Room>;

/** Its results reach the reports at its end. The mounts of a batch take about a second. */
const batchMs = 10_000;
/** With the throttle `lazy`, the disks rest this many times as long as each move has taken. */
const lazyRests = 2;
/** Another task only settles a move there. */
const lockAttempts = 60;

export function moveBatch(batch: Batch): Promise<BatchResult> {
  const isEmptying = batch.need === 'all';
  return withMoveWork({ ...batch, isForced: isEmptying && batch.isLenient }, async (work) => {
    const { volumes } = await readStore({ ...work, clock: systemClock }, work.storeDirectory);
    const { dataBricks } = present(
      volumes.find(({ id }) => id === batch.volumeId),
      'the volume of a brick',
    ).shape;
    const isStopped = (): boolean => !existsSync(batch.permit);
    const isLazy = async () =>
      (await readStoredOption(batch.volume, 'cluster.rebal-throttle', work)) === 'lazy';
    // A file that has come here must not leave before its move is settled, and no move can be settled without its source.
    for (const subvolume of isEmptying ? subvolumesIn(work.graph) : [work.own.subvolume])
      if (batch.files.length === 0) await withLock(subvolume, isStopped, work, async () => true);
    const rooms = await readRooms(dataBricks, work);
    const judge = <T>(question: (own: Room, all: Room[]) => T): T =>
      question(roomOf(work.own.subvolume, rooms), [...rooms.values()]);
    const needNow = (): Need | null => (isEmptying ? 'all' : judge(needOf));
    const sums = { handled: 0, files: 0, bytes: 0, stays: {} as Stays };
    const endsAt = performance.now() + batchMs;
    for (const [path = '', ...links] of batch.files) {
      if (isStopped() || needNow() !== batch.need || performance.now() > endsAt) break;
      const beganAt = performance.now();
      await withOwn(atPath(path), work, async (source) => {
        const bytes = Number(source.stats.blocks) * 512 * dataBricks;
        const result = await tryFile({ source, links, bytes, rooms, isStopped }, batch, work);
        if (result === 'moved') [sums.files, sums.bytes] = [sums.files + 1, sums.bytes + bytes];
        else if (result !== null) sums.stays = addStays(sums.stays, staysOf(result, path, bytes));
      });
      sums.handled += 1;
      const restsUntil = performance.now() + lazyRests * (performance.now() - beganAt);
      while (performance.now() < restsUntil && needNow() !== null && !isStopped() && (await isLazy()))
        await sleep(Math.min(1_000, restsUntil - performance.now()));
    }
    return { ...sums, need: needNow(), shortfall: judge(describeShortfall) };
  });
}

function roomOf(subvolume: string, rooms: Rooms): Room {
  return present(rooms.get(subvolume), 'the room of a subvolume');
}

interface Trial {
  readonly source: Copy;
  /** The paths of its hard links. */
  readonly links: readonly string[];
  readonly bytes: number;
  readonly rooms: Rooms;
  isStopped(): boolean;
}

/** Null if it is no file of this subvolume any more. */
async function tryFile(
  { source, links, bytes, rooms, isStopped }: Trial,
  batch: Batch,
  work: MoveWork,
): Promise<'moved' | Stay | null> {
  const { stats, status, attributes, path } = source;
  const isOfKind = batch.need === 'all' ? !stats.isDirectory() : stats.isFile();
  if (!isOfKind || isLinkFile(source) || gfidIn(attributes) === null) return null;
  const destination = await subvolumeFor(path, work);
  if (destination === null || !rooms.has(destination)) return 'failed';
  if (destination === work.own.subvolume) return 'placed';
  if (hasLinkMode(source)) return 'sticky';
  // The handle is its second name.
  if (status.links > 2 && batch.need !== 'all') return 'linked';
  if (Date.now() - Number(stats.ctimeMs) < batch.coldMs && !work.isForced) return 'recent';
  if (Object.keys(attributes).some((name) => markAttributes.test(name) && isPending(attributes, name)))
    return 'healing';
  if (isHalfMoved(source)) return 'marked';
  if (!fits(bytes, roomOf(work.own.subvolume, rooms), roomOf(destination, rooms), batch)) return 'large';
  if (!work.isForced && (await isOpen(source))) return 'open';
  await Promise.all(
    [destination, work.own.subvolume].flatMap(work.bricksOf).map(({ client }) => work.rootOf(client)),
  );
  const move = { id: batch.id, source, links, destination, isStopped };
  const result = await withLock(destination, isStopped, work, () => moveFile(move, work));
  if (result !== 'moved') return result;
  rooms.set(work.own.subvolume, withFiles(roomOf(work.own.subvolume, rooms), -1, bytes));
  rooms.set(destination, withFiles(roomOf(destination, rooms), 1, bytes));
  return result;
}

/** Waits for the lock of a destination, and first settles what others have left there. Null if the task is stopped meanwhile. */
async function withLock<T>(
  destination: string,
  isStopped: () => boolean,
  work: MoveWork,
  use: () => Promise<T>,
): Promise<T | null> {
  for (let attempt = 0; !isStopped(); attempt += 1) {
    const result = await withDestination(destination, work, () => settleLeft(destination, work).then(use));
    if (result !== null) return result;
    if (attempt === lockAttempts)
      throw new MortarError('conflict', `another task is moving a file to ${destination}`);
    await sleep(1_000);
  }
  return null;
}

/** That which the layout selects. Null if the directory is gone. */
async function subvolumeFor(path: string, work: MoveWork): Promise<string | null> {
  const { graph, rootOf, own } = work;
  const name = attribute.hashedSubvolume + lettersOfText(posix.basename(path));
  if (name.length > 255) {
    // No attribute can have that name, but a lookup puts a link file there.
    const has = (part: string) => withMounted(part, { path }, work, () => true);
    await has(graph.distribute);
    for (const other of subvolumesIn(graph)) if (other !== own.subvolume && (await has(other))) return other;
    return own.subvolume;
  }
  const hex = await withEntry(await rootOf(graph.distribute), posix.dirname(path), async ({ descriptor }) =>
    attributeOf(descriptor, name),
  ).catch((error: unknown) => {
    if (systemCodeOf(error) === 'ESTALE') return null;
    throw error;
  });
  return hex && Buffer.from(hex, 'hex').toString().replaceAll('\0', '');
}

function isOpen(source: Copy): Promise<boolean> {
  return expectClosed(source).then(
    () => false,
    (error: unknown) => (error instanceof Leave ? true : Promise.reject(error)),
  );
}
