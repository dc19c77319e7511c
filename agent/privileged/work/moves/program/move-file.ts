// Moves one file of the local brick to the subvolume that its name selects. The caller has the lock of that destination.
import { randomUUID } from 'node:crypto';
import { chmod, chown, link } from 'node:fs/promises';
import { posix } from 'node:path';
import { systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { mostShownPathChars } from '../../../../../shared/model/report/moves.ts';
import { attribute, gfidIn, isLinkFile } from '../../../brick/attributes.ts';
import { withEntry, withPlace } from '../../../brick/entries/open-entry.ts';
import { attributeOf, removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import { type Copy, hasGfid, withMounted } from '../../copies/executor/copy.ts';
import type { Stay } from '../stays.ts';
import { closedAcl, readContent } from './file-state.ts';
import { judgeWatch } from './judge-watch.ts';
import { type MoveWork, syncBricks } from './move-mounts.ts';
import { type MoveRecord, placeIn, writeRecord } from './move-record.ts';
import { noteMove, settleMove } from './settle-move.ts';
import { type Migration, takeSample, watchMove } from './watch-move.ts';

export interface FileMove {
  readonly id: string;
  readonly source: Copy;
  /** The gfid of its directory. */
  readonly parent: string;
  readonly destination: string;
  isStopped(): boolean;
}

export async function moveFile(move: FileMove, work: MoveWork): Promise<'moved' | Stay> {
  const { id, source, parent, destination, isStopped } = move;
  const first = takeSample(source.descriptor);
  const gfid = gfidIn(source.attributes) ?? '';
  // This lookup makes the link file.
  const result = await withEntry(await work.rootOf(work.graph.distribute), source.path, async (mounted) => {
    const content = await readContent(mounted.pinned, isStopped).catch((error: unknown) =>
      systemCodeOf(error) === 'EIO' ? undefined : Promise.reject(error),
    );
    if (content === undefined) return 'failed';
    if (content === null || judgeWatch([first, takeSample(source.descriptor)]).isTouched) return 'touched';
    const { onDisk: _, ...state } = first;
    const record: MoveRecord = {
      ...{
        move: id,
        gfid,
        parent,
        name: posix.basename(source.path),
        path: source.path.slice(-mostShownPathChars),
      },
      ...{ source: work.own.subvolume, destination, state, content },
      pin: `.mortar-pin-${randomUUID()}`,
      capability: attributeOf(source.descriptor, attribute.capability),
    };
    if (!(await prepareLinkFile(record, source, work))) return 'failed';
    await addPin(record, work);
    const migration = await watchMove({ source, mounted, first }, isStopped, work);
    if (migration.isDoubtful && !migration.isDeleted) await noteMove(record, 'touched', work);
    const witness = { ...migration, mend: (home: string) => mend(record, migration, home, work) };
    if (await settleMove(record, work, witness)) return 'moved';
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

/** Resolves when record and pin are durable. With a quota, bricks accept no link in a directory that clients cannot reach. */
async function addPin(record: MoveRecord, work: MoveWork): Promise<void> {
  await writeRecord(record, work);
  const root = await work.rootOf(record.destination);
  await withPlace(root, placeIn(record), (file) =>
    withPlace(root, placeIn(record, record.pin), (pin) => link(file, pin)),
  );
  await syncBricks(work.bricksOf(record.destination), work);
}

/** Repeats a chown or chmod that has reached the old copy, and that GlusterFS has then dropped. */
async function mend(
  { gfid, state }: MoveRecord,
  migration: Migration,
  home: string,
  work: MoveWork,
): Promise<void> {
  const { isTouched, chosenMode, last } = migration;
  if (!isTouched) return;
  await withMounted(home, { gfid }, work, async ({ stats, pinned }) => {
    const hasOldOwner = (uid: number, gid: number): boolean => uid === state.uid && gid === state.gid;
    if (hasOldOwner(Number(stats.uid), Number(stats.gid)) && !hasOldOwner(last.uid, last.gid))
      await chown(pinned, last.uid, last.gid);
    if (chosenMode !== null && chosenMode !== state.mode && Number(stats.mode & 0o7777n) === state.mode)
      await chmod(pinned, chosenMode);
  });
}
