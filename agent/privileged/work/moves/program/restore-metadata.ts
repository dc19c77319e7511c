// Gives a file what GlusterFS drops in its move, unless a client has changed that since.
import { setTimeout as sleep } from 'node:timers/promises';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import { attribute, isPending, markAttributes, nsOf } from '../../../brick/attributes.ts';
import { attributeOf, setAttribute, setModifiedAt } from '../../../brick/system-calls.ts';
import { type Copy, withMounted } from '../../copies/executor/copy.ts';
import { contentOn, onEach, statesOn } from './move-copies.ts';
import { type MoveWork, syncBricks } from './move-mounts.ts';
import { type MoveRecord, noteMove } from './move-record.ts';

/** In seconds. The marks of a write end by themselves within two. */
const [longestHeal, healEvery] = [60, 10];
const metadata = ['mode', 'uid', 'gid', 'attributes'] as const;

/** GlusterFS drops it also if the file stays. A write or a chown of a client drops it rightly. */
export async function restoreCapability(record: MoveRecord, home: string, work: MoveWork): Promise<void> {
  const { gfid, capability, state } = record;
  if (capability === null) return;
  const states = await statesOn(home, gfid, work);
  if (!states.every((now) => now?.uid === state.uid && now.gid === state.gid)) return;
  const isTouched = states.some((now) => now !== null && now.ctime > state.ctime);
  if (isTouched && (await contentOn(home, gfid, work)) !== record.content) return;
  const lacks = await onEach(
    home,
    { gfid },
    work,
    ({ descriptor }) => attributeOf(descriptor, attribute.capability) === null,
  );
  if (lacks.includes(true))
    await withMounted(home, { gfid }, work, ({ descriptor }) =>
      setAttribute(descriptor, attribute.capability, capability),
    );
}

/** GlusterFS sets it only after the mode, so a copy can be in use without it. */
export async function restoreTime(record: MoveRecord, work: MoveWork): Promise<void> {
  const { gfid, destination, state } = record;
  if (state.mtime === '') return;
  const times = await onEach(destination, { gfid }, work, ({ stats }) => stats.mtimeNs);
  if (times.every((time) => time === nsOf(state.mtime))) return;
  if (await isUntouched(record, destination, work))
    await withMounted(destination, { gfid }, work, ({ descriptor }) =>
      setModifiedAt(descriptor, nsOf(state.mtime)),
    );
}

/** An interrupted move leaves marks, and their heal drops the capability on each brick that it writes. So it must come first. */
export async function outlastHeal(record: MoveRecord, home: string, work: MoveWork): Promise<void> {
  if (record.capability === null) return;
  const isHealed = await awaitHeal(record, home, work);
  await restoreCapability(record, home, work);
  await syncBricks(work.bricksOf(home), work);
  if (!isHealed && (await isUntouched(record, home, work))) await noteMove(record, 'unhealed', work);
}

async function awaitHeal(record: MoveRecord, home: string, work: MoveWork): Promise<boolean> {
  for (let second = 0; second < longestHeal; second += 1) {
    const marks = (await onEach(home, { gfid: record.gfid }, work, marksOf)).flatMap((each) => each ?? []);
    if (marks.length === 0) return true;
    if (second > 1 && marks.every((name) => name === attribute.dirty)) return dropFlags(record, home, work);
    const args = ['volume', 'heal', work.volume];
    if (second % healEvery === 2)
      await work.runCommand({ file: 'gluster', args, timeoutMs: minuteMs, maxOutputBytes: 4_096 });
    await sleep(1_000);
  }
  return false;
}

async function isUntouched({ gfid, state }: MoveRecord, home: string, work: MoveWork): Promise<boolean> {
  return (await statesOn(home, gfid, work)).every((now) => now !== null && now.ctime <= state.ctime);
}

function marksOf({ attributes, descriptor }: Copy): string[] {
  const marks = {
    ...attributes,
    [attribute.fragmentDirty]: attributeOf(descriptor, attribute.fragmentDirty) ?? '',
  };
  return Object.keys(marks).filter((name) => markAttributes.test(name) && isPending(marks, name));
}

/** Their heal waits for the proof after a crash (crash/hold-heals.ts), and that for this move. Replicas that are as recorded need none. */
async function dropFlags(record: MoveRecord, home: string, work: MoveWork): Promise<boolean> {
  const { gfid, content, state } = record;
  for (const { client, isArbiter } of work.bricksOf(home))
    if (!isArbiter && (await contentOn(client, gfid, work)) !== content) return false;
  const isAsRecorded = async (): Promise<boolean> =>
    (await statesOn(home, gfid, work)).every(
      (now) =>
        now !== null && now.ctime <= state.ctime && metadata.every((field) => now[field] === state[field]),
    );
  const setFlags = (hex: string) =>
    onEach(home, { gfid }, work, ({ descriptor }) => setAttribute(descriptor, attribute.dirty, hex));
  if (!(await isAsRecorded())) return false;
  await setFlags('00000000'.repeat(3));
  await sleep(1_000);
  if (await isAsRecorded()) return true;
  // A client has begun a change meanwhile, which needs its flag.
  await setFlags(`${'00000001'.repeat(2)}00000000`);
  return false;
}
