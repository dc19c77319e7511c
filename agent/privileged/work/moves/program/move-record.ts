// The record of a move, in the stamp of each brick of its destination. So the full source needs no room for it.
import { chmod, utimes } from 'node:fs/promises';
import { deflateSync, inflateSync } from 'node:zlib';
import { type Static, Type } from 'typebox';
import { MortarError, systemCodeOf } from '../../../../../shared/lib/errors.ts';
import { Compile } from '../../../../../shared/model/compile.ts';
import { DoubtfulFile, MoveId } from '../../../../../shared/model/report/moves.ts';
import { Nullable } from '../../../../../shared/model/schema.ts';
import { attribute } from '../../../brick/attributes.ts';
import { type OpenEntry, withExisting } from '../../../brick/entries/open-entry.ts';
import { attributeOf, removeAttribute, setAttribute } from '../../../brick/system-calls.ts';
import type { GraphBrick } from '../../../gluster/parse-client-graph.ts';
import { stampGfid } from '../../crash/stamp.ts';
import { noteDoubt } from '../doubtful-files.ts';
import { hasOpenMove, stampModes } from '../stamp-modes.ts';
import type { MoveWork } from './move-mounts.ts';

const Gfid = Type.String({ pattern: '^[0-9a-f-]{36}$' });
const [Whole, Text] = [Type.Integer({ minimum: 0 }), Type.String()];

/** A directory and a name in it, which outlast the rename of a directory. */
const Name = Type.Object({ parent: Gfid, name: Text });
export type Name = Static<typeof Name>;

const MoveRecord = Type.Object({
  move: MoveId,
  gfid: Gfid,
  ...Name.properties,
  /** For people. */
  path: DoubtfulFile.properties.path,
  /** Its hard links. */
  others: Type.Array(Name),
  /** Whether it is a symbolic link or special file, which needs no pin. */
  isSpecial: Type.Boolean(),
  /** The second name of the new copy in that directory. Clients do not see it while the copy is a link file. */
  pin: Text,
  /** The names of the subvolumes in the graph of a client. */
  source: Text,
  destination: Text,
  /** The file before the move. */
  state: Type.Object({ mode: Whole, uid: Whole, gid: Whole, ctime: Text, mtime: Text, attributes: Text }),
  content: Text,
  capability: Nullable(Text),
});
export type MoveRecord = Static<typeof MoveRecord>;

const validRecord = Compile(MoveRecord);

/** The path of the file in any mount, or that of another `name` beside it. */
export function placeIn(record: Name, name = record.name): string {
  return `.gfid/${record.parent}/${name}`;
}

export function namesIn({ parent, name, others }: MoveRecord): Name[] {
  return [{ parent, name }, ...others];
}

async function withStamp<T>(
  { client }: GraphBrick,
  work: MoveWork,
  use: (stamp: OpenEntry) => Promise<T>,
): Promise<T> {
  return withExisting(await work.rootOf(client), `.gfid/${stampGfid}`, use);
}

/** It is not durable yet. Returns false if its hard links do not fit into an attribute. */
export async function writeRecord(record: MoveRecord, work: MoveWork): Promise<boolean> {
  const packed = deflateSync(JSON.stringify(record)).toString('hex');
  const onAll = (use: (stamp: OpenEntry) => Promise<void>) =>
    Promise.all(work.bricksOf(record.destination).map((brick) => withStamp(brick, work, use)));
  try {
    await onAll(async ({ descriptor }) => setAttribute(descriptor, attribute.moveRecord, packed));
  } catch (error) {
    if (record.others.length > 0 && ['ENOSPC', 'E2BIG'].includes(systemCodeOf(error) ?? '')) return false;
    throw error;
  }
  await onAll(async ({ pinned }) => {
    await utimes(pinned, new Date(), new Date());
    await chmod(pinned, stampModes.withMove);
  });
  return true;
}

/** Null if the brick has no open move. */
export function readRecord(brick: GraphBrick, work: MoveWork): Promise<MoveRecord | null> {
  return withStamp(brick, work, async ({ stats, descriptor }) => {
    if (!hasOpenMove(Number(stats.mode))) return null;
    const packed = Buffer.from(attributeOf(descriptor, attribute.moveRecord) ?? '', 'hex');
    const record: unknown = packed.length > 0 && JSON.parse(inflateSync(packed).toString());
    if (validRecord.Check(record)) return record;
    throw new MortarError('bad-input', `the stamp of ${brick.spec} has no valid record of its move`);
  });
}

/** It need not be durable: a move that is settled again stays as it is. */
export async function dropRecord({ destination, pin }: MoveRecord, work: MoveWork): Promise<void> {
  const drop = async (brick: GraphBrick): Promise<void> => {
    if ((await readRecord(brick, work))?.pin !== pin) return;
    await withStamp(brick, work, async ({ descriptor, pinned }) => {
      await chmod(pinned, stampModes.usual);
      removeAttribute(descriptor, attribute.moveRecord);
    });
  };
  await Promise.all(work.bricksOf(destination).map(drop));
}

export function noteMove(
  { gfid, move, path }: MoveRecord,
  doubt: DoubtfulFile['doubt'],
  work: MoveWork,
): Promise<void> {
  return noteDoubt(gfid, { volumeId: work.volumeId, move, path, doubt, at: Date.now() }, work);
}
