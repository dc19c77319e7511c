// Saves and changes the copies on one brick that lose the repair of `copies-differ`. A file that has changed since the preview, or that a
// client has open, is left alone and named, so that it does not hold back hundreds of others. The last stage then fails for it.
// Other copies are read through mounts of single bricks, because a lookup in a set would already spread or delete a name.
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { CopyChange, LevelCopies, ShardedFile } from '../../../../shared/model/plan/level-copies.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { blockSizeOf, realSizeOf } from '../../brick/attributes.ts';
import { countFiles } from '../../brick/count-files.ts';
import { gfidLink } from '../../brick/handles.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import type { Applied } from '../verb.ts';
import { type Change, changeCopies, findOpen, saveCopies, type Target } from './executor/change-copies.ts';
import { atPath, type Copy, recordedPaths, withOwn } from './executor/copy.ts';
import { expectWitnesses, findChanged, isWithin } from './executor/must-remain.ts';
import { isOverwritten, type Overwriting, withFile } from './executor/overwrite-copies.ts';
import { expectDone, firstOf, type Left, leave, leftOf, problemsOf, valuesOf } from './executor/results.ts';
import type { Work } from './executor/work.ts';
import { saveShards } from './shards.ts';

/** Later, an order has too little time for an archive. It is then repeated, and skips what is done. */
const patienceMs = 1.5 * minuteMs;
/** For the programs that have a file open. */
const pauseMs = 5_000;
const mostPasses = 4;

/** Throws if it cannot save a copy that another brick would overwrite. That brick also notices a change, and then leaves the file. */
export async function saveLosers({ changes, sharded }: LevelCopies, work: Work): Promise<Applied> {
  let count = 0;
  for (const file of sharded) count += Number(await saveWhole(file, work));
  for (const change of changes) {
    const isChanged = (await findChanged(change, work)) !== null;
    // A client can undo its change before the discard, and another brick then overwrites this copy.
    if (isChanged && change.fate.kind !== 'overwrite') continue;
    const ifMissing = () => leave(`${change.path} has another name: run mortar repair again`, 'outdated');
    const isOfContent = change.fate.kind !== 'overwrite' || change.fate.isOfContent;
    const saved = await saveCopies([{ ...targetOf(change), ifMissing, isOfContent }], work);
    count += (isChanged ? valuesOf(saved) : expectDone(saved)).length;
  }
  return { kind: 'begun', message: `saved ${counted(count, 'file')}` };
}

export async function discardLosers({ changes }: LevelCopies, work: Work): Promise<Applied> {
  const { clock } = work;
  const endsAt = clock.elapsed() + patienceMs;
  let waiting = changes.map((change) => changeOf(change, work));
  let left: Left<Change>[] = [];
  let count = 0;
  for (let pass = 1; ; pass += 1) {
    const results = await changeCopies(waiting, work, endsAt);
    count += valuesOf(results).length;
    left = leftOf(results);
    if (leftOf(left, 'late').length > 0) return { kind: 'busy', message: 'not all copies are saved yet' };
    if (leftOf(left, 'open').length === 0 || pass === mostPasses || clock.elapsed() + pauseMs > endsAt) break;
    // The others may have been left because of an open file, such as a rename to its name.
    waiting = left.map(({ file }) => file);
    await wait(clock, pauseMs);
  }
  const changed = `changed ${counted(count, 'entry', 'entries')}`;
  return {
    kind: 'begun',
    message: left.length === 0 ? changed : `${changed}, and left ${firstOf(problemsOf(left))}`,
  };
}

function targetOf({ path, shown, group }: CopyChange): Target {
  return { path, place: { paths: [path], gfid: shown.gfid }, group };
}

function changeOf(change: CopyChange, work: Work): Change {
  const { fate, shown, witnesses } = change;
  const target = targetOf(change);
  const unchanged = { kind: 'witnesses', of: change } as const;
  const isDirectory = shown.type === 'directory';
  if (fate.kind === 'rename')
    return { ...target, fate: { ...fate, gfid: shown.gfid, isDirectory }, mustRemain: [{ kind: 'itself' }] };
  if (fate.kind === 'remove') {
    // Without the choice of an operator, no directory is small enough.
    const files = fate.lost === undefined ? -1 : (fate.lost.names ?? Infinity);
    const lost = isDirectory ? [{ kind: 'chosen-loss', most: { files } } as const] : [];
    const isDue = async (copy: Copy): Promise<boolean> => {
      await expectWitnesses(change, work);
      if (!copy.stats.isDirectory()) return true;
      expectSavable(copy);
      return (
        (isDirectory && isWithin({ files }, copy)) || leave('it has grown since the preview', 'outdated')
      );
    };
    return { ...target, isDue, fate: { kind: 'remove', names: 'one' }, mustRemain: [unchanged, ...lost] };
  }
  const shownAt = (position: number) => witnesses.find((each) => each.position === position)?.shown ?? shown;
  const overwriting: Overwriting = {
    ...fate,
    gfid: shown.gfid,
    keepers: new Map(fate.keepers.map((position) => [partsAt(work.graph, position), shownAt(position)])),
    source: partsAt(work.graph, fate.source),
  };
  const isDue = async (): Promise<boolean> => {
    if (await isOverwritten(overwriting, work)) return false;
    await expectWitnesses(change, work);
    return true;
  };
  const ifMissing = async () => (await isDue()) && leave('it has another name', 'outdated');
  return { ...target, isDue, ifMissing, fate: overwriting, mustRemain: [unchanged] };
}

function expectSavable({ root, path }: Copy): void {
  const tree = countFiles(root, path) ?? leave('it has too many entries to be saved');
  if (tree.sharded.length > 0)
    leave('its sharded files cannot be saved whole; keep it, and delete it through a mount');
}

/** Whether any brick has the first shard. */
async function saveWhole(file: ShardedFile, work: Work): Promise<boolean> {
  const { gfid, path, group } = file;
  if (await withFile(work.own, gfid, work, () => true)) {
    const names = (await withOwn(atPath(gfidLink(gfid)), work, recordedPaths)) ?? [];
    const paths = [...names.filter((name) => name === path), ...names, gfidLink(gfid)];
    const first = { path: path ?? gfid, place: { paths, gfid }, group, isOfContent: true };
    expectDone(await findOpen([first], work));
    expectDone(await saveCopies([first], work));
  }
  for (const brick of work.graph.bricks) {
    const size = await withFile(brick, gfid, work, (first) => ({
      sizeBytes: realSizeOf(first),
      blockBytes: blockSizeOf(first) ?? 0,
    }));
    if (size !== null) return (await saveShards({ ...file, ...size }, work)) !== null;
  }
  return false;
}
