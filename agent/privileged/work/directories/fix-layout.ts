// Fixes the layout of each directory after an add-brick from a mount on this server, which saves the crawl by all servers. The order matters:
// 1. cluster.lookup-optimize is off, and the volume has a new commit hash. Otherwise clients miss the files whose names now belong elsewhere.
// 2. All subdirectories exist on the new bricks. Otherwise those whose names belong there vanish from listings.
// It can end at any point, because old and new layouts work side by side. The plan then runs the fix-layout of GlusterFS.
import { MortarError } from '../../../../shared/lib/errors.ts';
import { isOptionOn, subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { describeFailure } from '../../../../shared/runtime/failures.ts';
import { asUuid, rootGfid } from '../../brick/handles.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { change, limits, listSlice, ownBrickOf } from './ask-reader.ts';
import { mostBusy, type Slice, slicesOf } from './directory.ts';
import type { JobEdges, Pass } from './jobs.ts';
import type { Expansion, RecordStore } from './record-store.ts';

export const lookupOption = 'cluster.lookup-optimize';
export const visitPass: Pass = [0, 0.6];
const fixPass: Pass = [0.6, 1];

/** Clients get a changed option a moment later, and look at the commit hash at most once a second. */
const clientsFollowMs = 3_000;
/** Enough for a brick that restarts. After a longer fault, the plan waits for the gates of a fix-layout. */
const mostAttempts = 6;
/** Shares are rounded, and some filesystems vary in size. */
const shareTolerance = 1.01;

export interface LayoutEdges extends JobEdges {
  readonly storeDirectory: string;
}

export interface LayoutWork {
  readonly expansion: Expansion;
  readonly store: RecordStore;
  readVolume(): Promise<VolumeInfo | null>;
  /** Creates the directories on the new bricks that were created or renamed after `since`. */
  visitNew(part: Slice): Promise<unknown>;
}

/** Fixes the layouts of the busiest directories, before the others are visited. What it misses is left to `fixAllLayouts`. */
export async function fixBusyLayouts(work: LayoutWork, edges: LayoutEdges): Promise<void> {
  const { busy } = work.expansion;
  // A small volume is done in a moment.
  if (busy.length < mostBusy) return;
  await problemOf(edges, async () => {
    const volume = await volumeForLayout(work);
    await renewCommitHash(volume, edges);
    const gfids = busy.map(({ gfid }) => gfid);
    const families = await edges.runTask('list-families', { ...ownBrickOf(volume), gfids }, limits);
    await change('fix-families', volume, families, edges.runTask);
  });
}

/** Fixes all layouts, after all directories were visited. Resolves with the result in words. */
export async function fixAllLayouts(work: LayoutWork, edges: LayoutEdges): Promise<string> {
  const problem = await problemOf(edges, () => fixSlices(work, edges));
  if (problem === null) return 'fixed the layout of all directories';
  edges.setLayoutBricks(undefined);
  return `the layout is left to GlusterFS: ${problem.slice(0, 800)}`;
}

async function fixSlices(work: LayoutWork, edges: LayoutEdges): Promise<void> {
  const { expansion, store } = work;
  const { clock, runTask } = edges;
  const slices = slicesOf(expansion.sliceWidth);

  const attempt = async <T>(use: (volume: VolumeInfo) => Promise<T>): Promise<T> => {
    const volume = await volumeForLayout(work);
    return edges.patiently(mostAttempts, () => use(volume));
  };
  // A client that has not connected to the new bricks yet creates directories only on the old ones.
  const catchUp = async (): Promise<void> => {
    const [since, now] = [expansion.listedAt, clock.now()];
    for (const slice of slices) await work.visitNew({ ...slice, since });
    expansion.listedAt = now;
  };

  await attempt((volume) => renewCommitHash(volume, edges));
  await catchUp();
  const share = await attempt((volume) => fixRoot(volume, edges));
  for (const slice of slices.filter(({ from }) => from >= (expansion.layoutFrom ?? 0))) {
    expansion.layoutFrom = slice.from;
    await store.writeExpansion(expansion);
    await attempt(async (volume) => {
      const gfids = new Set((await listSlice(volume, slice, runTask)).map(({ gfid }) => gfid));
      await change('fix-layouts', volume, [...gfids], runTask);
      // GlusterFS also reports success if it has skipped a directory.
      const after = await listSlice(volume, slice, runTask);
      const old = after.find((each) => gfids.has(each.gfid) && each.share > share * shareTolerance);
      if (old !== undefined)
        throw new MortarError('conflict', `the directory ${old.gfid} has kept its layout`);
    });
    edges.advance(slice, fixPass);
  }
  await catchUp();
}

/** Throws MortarError unless the volume is as the add-brick should have left it. */
async function volumeForLayout({ expansion, readVolume }: LayoutWork): Promise<VolumeInfo> {
  const volume = await readVolume();
  if (volume === null || volume.bricks.length !== expansion.layoutBricks)
    throw new MortarError('conflict', 'the volume has other bricks than planned');
  if (isOptionOn(volume, lookupOption, true)) throw new MortarError('conflict', `${lookupOption} is on`);
  return withFirstSubvolume(volume);
}

/** If the disk of its first brick fails, the server must not list another brick instead, which may lack directories. */
export function withFirstSubvolume(volume: VolumeInfo): VolumeInfo {
  return { ...volume, bricks: volume.bricks.slice(0, subvolumeSize(volume)) };
}

async function renewCommitHash(
  { name }: VolumeInfo,
  { runTask, storeDirectory, pause }: LayoutEdges,
): Promise<void> {
  await runTask('renew-commit-hash', { volume: name, storeDirectory }, limits);
  await pause(clientsFollowMs);
}

/** Returns the share of this server's brick in the new layout, which is the same for all directories. */
async function fixRoot(volume: VolumeInfo, { runTask }: JobEdges): Promise<number> {
  await change('fix-layouts', volume, [asUuid(rootGfid)], runTask);
  const share = (await runTask('read-root-share', ownBrickOf(volume), limits)) ?? 1;
  if (share === 1) throw new MortarError('conflict', 'the root directory has kept its layout');
  return share;
}

async function problemOf({ pause }: JobEdges, work: () => Promise<void>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    const problem = describeFailure(error);
    // Throws if the process stops, so that the next one continues.
    await pause(0);
    return problem;
  }
}
