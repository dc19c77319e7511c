// Searches bricks for half-moved files after an interrupted rebalance or removal, and checks those files until they are repaired. A server
// only moves files of its own subvolumes, so its own bricks have the marks. The search is reported together with the failed task, so the
// coordinator never sees the failure without it.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { describeError } from '../../../shared/lib/errors.ts';
import { foundFiles } from '../../../shared/model/brick-walk.ts';
import { type Gluster, type InterruptedMove, mostEntries } from '../../../shared/model/gluster.ts';
import type { VolumeId } from '../../../shared/model/names.ts';
import type { Volume } from '../../../shared/model/volume.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import type { HostEdges } from '../host-edges.ts';
import { expectBrick } from '../root-observers/read-brick-attributes.ts';
import { findMarked, stillMarked } from './marked-files.ts';
import { openSearchStore, type Search, type SearchStoreEdges } from './search-store.ts';

/** glusterd shows a task as running for about five seconds before it starts the process. */
const processGraceMs = 15_000;
/** The pause after a failed read, as a multiple of its duration, which spares a damaged disk. */
const pauseFactor = 10;

export interface Searcher {
  /** Adds `interruptedMoves` to `gluster`. Starts the reads that are due, whose results a later call returns. */
  withMoves(gluster: Gluster): Promise<Gluster>;
  /** Resolves when no read is in progress. */
  stop(): Promise<void>;
}

export async function startSearcher(
  edges: SearchStoreEdges & Pick<HostEdges, 'clock' | 'runCommand'>,
): Promise<Searcher> {
  const { clock } = edges;
  const store = await openSearchStore(edges);
  let searches = store.stored;
  let goneSince = new Map<VolumeId, number>();
  const reads = new Map<Search, { stopping: AbortController; ended: Promise<unknown> }>();
  const failures = new WeakMap<Search, { problem: string; retryAt: number }>();

  function timeLostProcesses(volumes: readonly Volume[]): void {
    const lost = volumes.filter(({ rebalance }) => rebalance.status === 'started' && rebalance.isProcessGone);
    goneSince = new Map(lost.map(({ id }) => [id, goneSince.get(id) ?? clock.elapsed()]));
  }

  function interruptedTask({ id, rebalance }: Volume): string | null {
    const isLost = clock.elapsed() - (goneSince.get(id) ?? Number.POSITIVE_INFINITY) >= processGraceMs;
    return isLost || rebalance.status === 'failed' ? rebalance.taskId : null;
  }

  function searchesOf(volume: Volume, uuid: string): Search[] {
    const taskId = interruptedTask(volume);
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
    const run: RunCommand = (command) => edges.runCommand({ ...command, signal: stopping.signal });
    reads.set(search, { stopping, ended: read(search, run).finally(() => reads.delete(search)) });
  }

  async function read(search: Search, run: RunCommand): Promise<void> {
    const { path, files } = search;
    const beganAt = clock.elapsed();
    try {
      await expectBrick(search, run);
      search.files = await (files === null ? findMarked(path, run) : stillMarked(path, files, run));
      failures.delete(search);
    } catch (error) {
      if (error instanceof AssertionError) throw error;
      const retryAt = clock.elapsed() + (clock.elapsed() - beganAt) * pauseFactor;
      failures.set(search, { problem: describeError(error).slice(0, 512), retryAt });
    }
  }

  function describe(search: Search): InterruptedMove {
    const { volumeId, path, files } = search;
    const halfMoved = foundFiles(files?.map((file) => file.path) ?? []);
    return { volumeId, path, halfMoved, problem: failures.get(search)?.problem ?? null };
  }

  return {
    async withMoves(gluster) {
      const { uuid, volumes } = gluster;
      timeLostProcesses(volumes);
      searches = [
        ...volumes.flatMap((volume) => searchesOf(volume, uuid)),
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
