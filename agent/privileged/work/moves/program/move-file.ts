// Moves one file of the local brick to the subvolume that its name selects. The caller has the lock of that destination.
import { randomUUID } from 'node:crypto';
import { fstatSync } from 'node:fs';
import { chmod, chown, open } from 'node:fs/promises';
import { isGoneInMount, systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { mostShownPathChars } from '../../../../../shared/model/report/moves.ts';
import { attribute, gfidIn, isLinkFile } from '../../../brick/attributes.ts';
import { withEntry } from '../../../brick/entries/open-entry.ts';
import { attributeOf, removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import { type Copy, hasGfid, withMounted } from '../../copies/executor/copy.ts';
import type { Stay } from '../stays.ts';
import { closedAcl, readContent } from './file-state.ts';
import {
  addName,
  addOtherNames,
  namesAt,
  pinOf,
  prepareSource,
  removeStaleNames,
  settleLateNames,
} from './hard-links.ts';
import { judgeWatch } from './judge-watch.ts';
import { firstError, type MoveWork, syncBricks, withoutOwn } from './move-mounts.ts';
import { type MoveRecord, noteMove, placeIn, writeRecord } from './move-record.ts';
import { moveSpecial } from './move-special.ts';
import { settleMove } from './settle-move.ts';
import { type Migration, takeSample, watchMove } from './watch-move.ts';

export interface FileMove {
  readonly id: string;
  readonly source: Copy;
  /** The paths of its hard links. */
  readonly links: readonly string[];
  readonly destination: string;
  isStopped(): boolean;
}

export async function moveFile(move: FileMove, work: MoveWork): Promise<'moved' | Stay> {
  const { id, source, destination, isStopped } = move;
  const first = takeSample(source.descriptor);
  const [name, ...others] = (await namesAt([source.path, ...move.links], source, work)) ?? [];
  if (name === undefined) return 'touched';
  const { onDisk: _, ...state } = first;
  const recordOf = (content: string): MoveRecord => ({
    ...{ move: id, gfid: gfidIn(source.attributes) ?? '', ...name, others },
    ...{ path: source.path.slice(-mostShownPathChars), isSpecial: !source.stats.isFile() },
    ...{ source: work.own.subvolume, destination, state, content },
    pin: `.mortar-pin-${randomUUID()}`,
    capability: attributeOf(source.descriptor, attribute.capability),
  });
  if (!source.stats.isFile()) {
    const record = recordOf('');
    return (await writeRecord(record, work)) ? moveSpecial(record, { source, first }, work) : 'crowded';
  }
  const part = others.length > 0 ? withoutOwn : work.graph.distribute;
  // This lookup makes the link file.
  const result = await withEntry(await work.rootOf(part), source.path, async (mounted) => {
    const content = await readContent(mounted.pinned, isStopped).catch((error: unknown) =>
      systemCodeOf(error) === 'EIO' ? undefined : Promise.reject(error),
    );
    if (content === undefined) return 'failed';
    const { isTouched } = judgeWatch([first, takeSample(source.descriptor)]);
    if (content === null || (isTouched && !work.isForced)) return 'touched';
    const record = recordOf(content);
    if (!(await prepareLinkFile(record, source, work))) return 'failed';
    if (!(await writeRecord(record, work))) return 'crowded';
    await using held = new AsyncDisposableStack();
    if (!(await addPin(record, held, work))) return settleMove(record, work).then(() => 'failed' as const);
    const isPrepared = (await levelHoles(record, source, work)) || others.length > 0;
    const { onDisk } = isPrepared ? takeSample(source.descriptor) : first;
    const migration = await watchMove(
      { source, mounted, part, first: { ...first, onDisk } },
      isStopped,
      work,
    );
    await held.disposeAsync();
    if (migration.isDoubtful && !migration.isDeleted) await noteMove(record, 'touched', work);
    const witness = {
      ...migration,
      mend: (home: string) => mend(record, { ...migration, source }, home, work),
    };
    // A client can delete the file between two calls, once.
    const settle = (): Promise<boolean> => settleMove(record, work, witness);
    const hasMoved = await settle().catch((error: unknown) =>
      isGoneInMount(firstError(error)) ? settle() : Promise.reject(error),
    );
    if (hasMoved) {
      // The old copy has a name that the record lacks.
      if (fstatSync(source.descriptor).nlink > 1) await noteMove(record, 'touched', work);
      return 'moved';
    }
    return migration.isTouched ? 'touched' : migration.isRefused ? 'open' : 'failed';
  });
  return result ?? 'touched';
}

/** A link file inherits the default ACL of its directory, and GlusterFS sets that of the source only after the mode. */
async function prepareLinkFile(record: MoveRecord, source: Copy, work: MoveWork): Promise<boolean> {
  const place = { path: placeIn(record) };
  const isIt = (copy: Copy): boolean => isLinkFile(copy) && hasGfid(copy, record.gfid);
  const bricks = work.bricksOf(record.destination);
  if (!(await Promise.all(bricks.map(({ client }) => withMounted(client, place, work, isIt)))).every(Boolean))
    return false;
  await removeStaleNames(record, source.path, work);
  const acl = source.attributes[attribute.accessAcl];
  const isPrepared = await withMounted(record.destination, place, work, (copy) => {
    if (!isIt(copy)) return false;
    if (acl !== undefined) setAttribute(copy.descriptor, attribute.accessAcl, closedAcl(acl));
    else if (attributeOf(copy.descriptor, attribute.accessAcl) !== null)
      removeAttribute(copy.descriptor, attribute.accessAcl);
    return true;
  });
  return isPrepared === true;
}

/**
 * Resolves when record and pin are durable; false if a name is in the way. With a quota, bricks accept no link in a directory that clients
 * cannot reach. No lookup deletes a hard link of the link file while that is open, so `held` gets it.
 */
async function addPin(record: MoveRecord, held: AsyncDisposableStack, work: MoveWork): Promise<boolean> {
  const { destination, gfid, others } = record;
  await addName(destination, record, pinOf(record), work);
  if (others.length > 0) held.use(await open(`${await work.rootOf(destination)}/.gfid/${gfid}`));
  if (!(await addOtherNames(record, work))) return false;
  await syncBricks(work.bricksOf(destination), work);
  if (others.length > 0) await prepareSource(record, work);
  return true;
}

/**
 * GlusterFS loops for ever if a replica has data behind the last data of another, as it has after a heal. So each gets its last block.
 * Such a block counts as data while it is cached. Returns whether that was needed.
 */
async function levelHoles(record: MoveRecord, { stats, attributes }: Copy, work: MoveWork): Promise<boolean> {
  const { source, gfid } = record;
  const replicas = work.bricksOf(source).filter(({ isArbiter }) => !isArbiter);
  if (stats.size === 0n || replicas.length < 2 || attribute.fragmentSize in attributes) return false;
  const onAll = <T>(use: (copy: Copy) => T | Promise<T>) =>
    Promise.all(replicas.map(({ client }) => withMounted(client, { gfid }, work, use)));
  const sizes = await onAll((copy) => (copy.stats.blocks * 512n < stats.size ? copy.stats.blocks : null));
  if (new Set(sizes).size === 1) return false;
  const script = 'fallocate --keep-size --offset "$2" --length 1 "$1" && tail -c 1 "$1" >/dev/null';
  await onAll(({ pinned }) =>
    work.runCommand({
      file: 'sh',
      args: ['-c', script, 'sh', pinned, `${stats.size - 1n}`],
      timeoutMs: minuteMs,
      maxOutputBytes: 4_096,
    }),
  );
  return true;
}

/** Repeats a link, chown or chmod that has reached the old copy, and that GlusterFS has then dropped. */
async function mend(
  record: MoveRecord,
  { isTouched, chosenMode, last, source }: Migration & { readonly source: Copy },
  home: string,
  work: MoveWork,
): Promise<void> {
  const { gfid, state } = record;
  if (!isTouched) return;
  await settleLateNames(record, source, home, work);
  await withMounted(home, { gfid }, work, async ({ stats, pinned }) => {
    const hasOldOwner = (uid: number, gid: number): boolean => uid === state.uid && gid === state.gid;
    if (hasOldOwner(Number(stats.uid), Number(stats.gid)) && !hasOldOwner(last.uid, last.gid))
      await chown(pinned, last.uid, last.gid);
    if (chosenMode !== null && chosenMode !== state.mode && Number(stats.mode & 0o7777n) === state.mode)
      await chmod(pinned, chosenMode);
  });
}
