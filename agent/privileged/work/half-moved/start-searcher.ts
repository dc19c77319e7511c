// Searches bricks for half-moved files after an interrupted rebalance or removal, and checks those files until they are repaired. A server
// only moves files of its own subvolumes, so its own bricks have the marks. The search is reported together with the failed task, so the
// coordinator never sees the failure without it.
import { AssertionError } from '../../../../shared/lib/assert.ts';
import { describeError } from '../../../../shared/lib/errors.ts';
import { pathText } from '../../../../shared/lib/path-text.ts';
import type { VolumeId } from '../../../../shared/model/names.ts';
import { foundFiles, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { firstDamaged } from '../../../../shared/model/report/damaged-files.ts';
import { type Gluster, type InterruptedMove, mostEntries } from '../../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import type { RunCommand } from '../../../../shared/runtime/run-command.ts';
import { expectBrick } from '../../brick/read-brick-attributes.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { type TaskEdges, watchInterruptions } from './interrupted-tasks.ts';
import { findMarked, stillMarked } from './marked-files.ts';
import { openSearchStore, type Search, type SearchStoreEdges } from './search-store.ts';

/** The pause after a failed read, as a multiple of its duration, which spares a damaged disk. */
const pauseFactor = 10;

export interface Searcher {
  /** Adds `interruptedMoves` to `gluster`. Starts the reads that are due, whose results a later call returns. */
  withMoves(gluster: Gluster): Promise<Gluster>;
  /** Resolves when no read is in progress. */
  stop(): Promise<void>;
}

export async function startSearcher(
  edges: SearchStoreEdges & TaskEdges & Pick<HostEdges, 'runCommand'>,
): Promise<Searcher> {
  const { clock, log } = edges;
  const store = await openSearchStore(edges);
  let searches = store.stored;
  const interruptedIn = watchInterruptions(edges);
  const reads = new Map<Search, { stopping: AbortController; ended: Promise<unknown> }>();
  const failures = new WeakMap<Search, { problem: string; retryAt: number }>();

  function searchesOf(volume: Volume, uuid: string, taskId: string | null): Search[] {
    const known = searches.filter(({ volumeId }) => volumeId === volume.id);
    if (taskId === null && known.length === 0) return [];
    const own = volume.bricks.filter(({ peer }) => peer === uuid);
    return own.flatMap(({ path }) => {
      const search = known.find((each) => each.path === path);
      if (taskId !== null)
        return search?.taskId === taskId ? search : { volumeId: volume.id, path, taskId, files: null };
      if (search === undefined || isClean(search)) return [];
      search.taskId = null;
      return search;
    });
  }

  function startRead(search: Search): void {
    if (reads.has(search) || clock.elapsed() < (failures.get(search)?.retryAt ?? 0)) return;
    const stopping = new AbortController();
    reads.set(search, { stopping, ended: read(search, stopping.signal).finally(() => reads.delete(search)) });
  }

  async function read(search: Search, signal: AbortSignal): Promise<void> {
    const run: RunCommand = (command) => edges.runCommand({ ...command, signal });
    const { path, files } = search;
    const beganAt = clock.elapsed();
    try {
      await expectBrick(search, run);
      const marked = await (files === null ? findMarked(path, run) : stillMarked(path, files, run));
      // If the disk was unmounted meanwhile, its files look deleted.
      await expectBrick(search, run);
      // A full list may have left files out. It stays until all are repaired, and then the search starts again.
      if (files?.length !== mostWatched) search.files = marked;
      else if (marked.length === 0) search.files = null;
      failures.delete(search);
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      const retryAt = clock.elapsed() + (clock.elapsed() - beganAt) * pauseFactor;
      const problem = describeError(error).slice(0, 512);
      if (!failures.has(search) && !signal.aborted)
        log.warn({ error: problem }, `cannot search ${path} for half-moved files`);
      failures.set(search, { problem, retryAt });
    }
  }

  function describe(search: Search): InterruptedMove {
    const { volumeId, path, files } = search;
    const halfMoved = foundFiles(files?.map((file) => file.path) ?? []);
    const damaged = firstDamaged(
      (files ?? []).map((file) => ({
        sign: 'half-moved',
        gfid: file.gfid,
        path: pathText(Buffer.from(file.path)),
      })),
    );
    const problem = failures.get(search)?.problem ?? null;
    return { volumeId, path, halfMoved, ...(damaged.length > 0 && { damaged }), problem };
  }

  return {
    async withMoves(gluster) {
      const { uuid, volumes } = gluster;
      const tasks = await interruptedIn(volumes);
      searches = [
        ...volumes.flatMap((volume) => searchesOf(volume, uuid, tasks.get(volume.id) ?? null)),
        ...searches.filter(({ volumeId }) => mayBeUnread(volumeId, gluster)),
      ];
      for (const [search, { stopping }] of reads) if (!searches.includes(search)) stopping.abort();
      const open = searches.filter((search) => !isClean(search)).slice(0, mostEntries);
      const interruptedMoves = open.map(describe);
      for (const search of open) startRead(search);
      await store.save(searches);
      return open.length === 0 ? gluster : { ...gluster, interruptedMoves };
    },
    async stop() {
      for (const { stopping } of reads.values()) stopping.abort();
      await Promise.all([...reads.values()].map(({ ended }) => ended));
    },
  };
}

function isClean({ files }: Search): boolean {
  return files?.length === 0;
}

function mayBeUnread(volumeId: VolumeId, { volumes, unread = [] }: Gluster): boolean {
  return unread.some(({ kind }) => kind === 'volume') && !volumes.some(({ id }) => id === volumeId);
}
