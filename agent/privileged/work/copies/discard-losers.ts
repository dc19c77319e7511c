// Saves and changes the losing copies on one brick. A file that has changed since the preview, or that a client has open, is left alone and
// named, so that it does not hold back hundreds of others. The last stage then fails for it.
import { rename } from 'node:fs/promises';
import { counted } from '../../../../shared/lib/counted.ts';
import { minuteMs } from '../../../../shared/lib/time.ts';
import type { CopyChange, ShardedFile } from '../../../../shared/model/plan/level-copies.ts';
import { wait } from '../../../../shared/runtime/clock.ts';
import { countTree } from '../../brick/count-tree.ts';
import { gfidIn, readAttributes } from '../../brick/entries/entry-attributes.ts';
import { blockSizeOf, realSizeOf } from '../../brick/entries/entry-parts.ts';
import { gfidLink, pathsOfFile } from '../../brick/entries/gfid-paths.ts';
import { expectClosed } from '../../brick/entries/open-clients.ts';
import { type OpenEntry, placeOf, withEntry } from '../../brick/entries/open-entry.ts';
import { type RemoveEdges, releaseCopy, removeName } from '../../brick/entries/remove-copy.ts';
import { saveAttributes, saveCopy } from '../../brick/entries/save-copy.ts';
import { hasGfid, withMounted } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { withPlace } from '../saved/write-entries.ts';
import type { Applied } from '../verb.ts';
import { leave, tryEach } from './file-work.ts';
import { expectUnchanged, findChanged, firstProblems, type LevelWork, withGfid } from './level-work.ts';
import { isOverwritten, type Overwriting, overwriteCopies } from './overwrite-copies.ts';
import { saveReadings } from './save-readings.ts';
import { originOf, saveShards } from './shards.ts';

/** Later, an order has too little time for an archive. It is then repeated, and skips what is done. */
const patienceMs = 1.5 * minuteMs;
/** For the programs that have a file open. */
const pauseMs = 5_000;
const mostPasses = 4;

/** Throws if it cannot save a copy that another brick would overwrite. That brick also notices a change, and then leaves the file. */
export async function saveLosers(work: LevelWork): Promise<Applied> {
  const { changes, sharded, volume } = work.step;
  let count = 0;
  for (const file of sharded) count += Number(await saveWhole(file, work));
  for (const change of changes) {
    if ((await findChanged(change, work)) !== null) continue;
    const save = change.fate.kind === 'overwrite' && !change.fate.isOfContent ? saveAttributes : saveCopy;
    const saved = await withOwn(
      change,
      work,
      (entry) => save(entry, volume, edgesFor(change, work)) as Promise<unknown>,
    );
    if (saved === null)
      return { kind: 'failed', message: `${change.path} has another name: run mortar repair again` };
    count += 1;
  }
  return { kind: 'begun', message: `saved ${counted(count, 'file')}` };
}

export async function discardLosers(work: LevelWork): Promise<Applied> {
  const { clock, step } = work;
  const endsAt = clock.elapsed() + patienceMs;
  const released: Overwriting[] = [];
  const done = new Set<CopyChange>();
  let problems: string[] = [];
  for (let pass = 1; pass <= mostPasses; pass += 1) {
    const left = step.changes.filter((change) => !done.has(change));
    const tried = await tryEach(left, async (change) => {
      if (clock.elapsed() > endsAt) return null;
      if (isOverwriting(change)) released.push(...(await release(change, work)));
      else await (change.fate.kind === 'rename' ? move(change, change.fate.to, work) : remove(change, work));
      return done.add(change);
    });
    problems = [...tried.problems, ...(await overwriteCopies(released.splice(0), work))];
    if (tried.results.length + tried.problems.length < left.length)
      return { kind: 'busy', message: 'not all copies are saved yet' };
    if (!problems.some((problem) => problem.includes(' open; ')) || clock.elapsed() + pauseMs > endsAt) break;
    await wait(clock, pauseMs);
  }
  const changed = `changed ${counted(step.changes.length - problems.length, 'entry', 'entries')}`;
  return {
    kind: 'begun',
    message: problems.length === 0 ? changed : `${changed}, and left ${firstProblems(problems)}`,
  };
}

function isOverwriting(change: CopyChange): change is Overwriting {
  return change.fate.kind === 'overwrite';
}

/** Returns the change if it may now be carried out, and nothing if an earlier attempt has. */
async function release(change: Overwriting, work: LevelWork): Promise<Overwriting[]> {
  if (await isOverwritten(change, work)) return [];
  const { volume } = work.step;
  const edges = edgesFor(change, work);
  await edges.expectKept();
  if (change.fate.isUnproved && change.fate.cut === undefined) await saveReadings(change, work);
  const isSaved = await withOwn(change, work, async (entry) => {
    if (change.fate.isOfContent) await releaseCopy(entry, volume, edges);
    else await saveAttributes(entry, volume, edges);
    return true;
  });
  return isSaved ? [change] : leave('it has another name');
}

async function remove(change: CopyChange, work: LevelWork): Promise<void> {
  await withOwn(change, work, async (entry) => {
    const edges = edgesFor(change, work);
    await edges.expectKept();
    if (entry.stats.isDirectory()) await expectNoMore(entry, change, work);
    await removeName(entry, work.step.volume, edges);
  });
}

async function expectNoMore({ root, path }: OpenEntry, { fate }: CopyChange, work: LevelWork): Promise<void> {
  const tree = (await countTree(root, path, work.runCommand)) ?? leave('it has too many entries to be saved');
  if (tree.sharded.length > 0)
    leave('its sharded files cannot be saved whole; keep it, and delete it through a mount');
  const lost = fate.kind === 'remove' ? fate.lost : undefined;
  if (lost === undefined || tree.files > (lost.names ?? Infinity)) leave('it has grown since the preview');
}

/** Through the brick's own process, which keeps the records of the names. A directory must have one name on all subvolumes. */
async function move({ path, shown }: CopyChange, to: string, work: LevelWork): Promise<void> {
  const { graph, step } = work;
  for (const { client, spec } of shown.type === 'directory' ? graph.bricks : [partsAt(graph, step.position)])
    await withMounted(client, { path }, work, async (entry) => {
      if (!hasGfid(entry, shown.gfid)) return;
      const isTaken = await withEntry(entry.root, to, async () => true);
      // That brick has a step of its own.
      if (isTaken && client !== partsAt(graph, step.position).client) return;
      if (isTaken) leave(`${spec} has another ${to}`);
      await withPlace(entry.root, to, (place) => rename(placeOf(entry), place));
    });
}

/** Whether any brick has the first shard. */
async function saveWhole({ gfid, path, group }: ShardedFile, work: LevelWork): Promise<boolean> {
  const { step, graph } = work;
  const edges = { ...work, origin: originOf(partsAt(graph, step.position), group, work) };
  if (await withGfid(step.position, gfid, work, () => true)) {
    const names = await withEntry(step.path, gfidLink(gfid), async (entry) =>
      pathsOfFile(step.path, await readAttributes(entry, work.runCommand)),
    );
    const own = [...(names ?? []).filter((name) => name === path), ...(names ?? []), gfidLink(gfid)];
    for (const name of own) {
      const saved = await withOwn({ path: name, shown: { gfid } }, work, async (entry) => {
        await expectClosed(entry, work.runCommand);
        return saveCopy(entry, step.volume, edges);
      });
      if (saved !== null) break;
    }
  }
  for (const position of graph.bricks.keys()) {
    const size = await withGfid(position, gfid, work, (first) => ({
      sizeBytes: realSizeOf(first),
      blockBytes: blockSizeOf(first) ?? 0,
    }));
    if (size !== null) return (await saveShards({ gfid, path, ...size }, step, edges)) !== null;
  }
  return false;
}

/** Null if the brick of the step no longer has the file under this name. */
function withOwn<T>(
  { path, shown }: { readonly path: string; readonly shown: { readonly gfid: string } },
  { step, runCommand }: LevelWork,
  use: (entry: OpenEntry) => Promise<T>,
): Promise<T | null> {
  return withEntry(step.path, path, async (entry) =>
    path === '.' || gfidIn(await readAttributes(entry, runCommand)) === shown.gfid ? use(entry) : null,
  );
}

function edgesFor(change: CopyChange, work: LevelWork): RemoveEdges & { expectKept(): Promise<void> } {
  return {
    ...work,
    origin: originOf(partsAt(work.graph, work.step.position), change.group, work),
    expectKept: () => expectUnchanged(change, work),
  };
}
