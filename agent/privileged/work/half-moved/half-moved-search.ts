// Searches bricks for half-moved files after an interrupted rebalance or removal, and checks those files until they are repaired. A server
// only moves files of its own subvolumes, so its own bricks have the marks. The search is reported together with the failed task, so the
// coordinator never sees the failure without it.
import { type Static, Type } from 'typebox';
import { pathText } from '../../../../shared/lib/path-text.ts';
import { dayMs } from '../../../../shared/lib/time.ts';
import { AbsolutePath, VolumeId } from '../../../../shared/model/names.ts';
import { foundFiles, mostWatched } from '../../../../shared/model/report/brick-walk.ts';
import { firstDamaged } from '../../../../shared/model/report/damaged-files.ts';
import { type Gluster, type InterruptedMove, mostEntries } from '../../../../shared/model/report/gluster.ts';
import { Nullable } from '../../../../shared/model/schema.ts';
import type { Volume } from '../../../../shared/model/volume/volume.ts';
import type { WithReader } from '../../brick/run-task.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { openStateFile } from '../../host/state-file.ts';
import type { WithRunner } from '../../jobs/runner.ts';
import { keyOfBrick } from '../scan/own-bricks.ts';
import { type TaskEdges, watchInterruptions } from './interrupted-tasks.ts';

/** It is stored, because glusterd forgets a failed task when it is stopped, so a restart could not repeat it. */
const Search = Type.Object({
  volumeId: VolumeId,
  path: AbsolutePath,
  /** The interrupted task; null once glusterd shows another state, because the same task can be interrupted again. */
  taskId: Nullable(Type.String()),
  /** The files that are not repaired yet; null until the whole brick was read. */
  files: Nullable(Type.Array(Type.Object({ gfid: Type.String(), path: Type.String() }))),
  /** Of the last read. */
  problem: Type.Optional(Type.String()),
});
type Search = Static<typeof Search>;

/** The pause after a failed read, as a multiple of its duration, which spares a damaged disk. */
const pauseFactor = 10;
/** Enough for several hundred million inodes on a hard disk. */
const limits = { timeoutMs: 7 * dayMs, isIdle: true };

export interface HalfMovedSearch {
  /** Adds `interruptedMoves` to `gluster`. Starts the reads that are due, whose results a later call returns. */
  withMoves(gluster: Gluster): Promise<Gluster>;
}

export async function openHalfMovedSearch(
  edges: TaskEdges & Pick<HostEdges, 'stateDirectory'> & WithReader & WithRunner,
): Promise<HalfMovedSearch> {
  const interruptedIn = watchInterruptions(edges);
  const file = openStateFile(edges, {
    name: 'half-moved.json',
    schema: Type.Array(Search),
    ifDamaged: 'throw',
  });
  /** Without the stored searches, any brick may have half-moved files. */
  let isForgotten = (await file.read().catch(() => false)) === false;
  const searches = await edges.runner.addStored<Search, Search>(
    {
      failure: 'cannot search a brick for half-moved files',
      keyOf: keyOfBrick,
      async run(search, { signal }): Promise<Search> {
        const { volumeId, path, files } = search;
        const marked = await edges.runTask(
          'half-moved',
          { brick: path, volumeId, files },
          { ...limits, signal },
        );
        const { taskId } = searches.resultOf(keyOfBrick(search)) ?? search;
        // A full list may have left files out. It stays until all are repaired, and then the search starts again.
        if (files?.length !== mostWatched) return { volumeId, path, taskId, files: marked };
        return { volumeId, path, taskId, files: marked.length === 0 ? null : files };
      },
      ifFailed: (problem, _, last) => last && { ...last, problem },
      restMs: ({ status, tookMs }) => (status === 'failed' ? pauseFactor * tookMs : 0),
    },
    file,
    keyOfBrick,
  );

  /** Returns the searches that the bricks of `volume` on the server `uuid` should have now. */
  function searchesOf(volume: Volume, uuid: string, taskId: string | null): Search[] {
    return volume.bricks
      .filter(({ peer }) => peer === uuid)
      .flatMap(({ path }) => {
        const known = searches.resultOf(keyOfBrick({ volumeId: volume.id, path }));
        if (taskId !== null)
          return known?.taskId === taskId ? known : { volumeId: volume.id, path, taskId, files: null };
        if (known === undefined && isForgotten) return { volumeId: volume.id, path, taskId, files: null };
        if (known === undefined || isClean(known)) return [];
        return known.taskId === null ? known : { ...known, taskId };
      });
  }

  return {
    async withMoves(gluster) {
      const { uuid, volumes } = gluster;
      const tasks = await interruptedIn(volumes);
      const wanted = [
        ...volumes.flatMap((volume) => searchesOf(volume, uuid, tasks.get(volume.id) ?? null)),
        ...searches.results().filter(({ volumeId }) => mayBeUnread(volumeId, gluster)),
      ];
      isForgotten &&= gluster.unread?.some(({ kind }) => kind === 'volume') === true;
      const changed = wanted.filter((search) => search !== searches.resultOf(keyOfBrick(search)));
      searches.keepOnly(wanted.map(keyOfBrick));
      // This also repeats a write that has failed.
      const saved = wanted.map((search) => searches.setResult(keyOfBrick(search), search));
      const open = wanted.filter((search) => !isClean(search)).slice(0, mostEntries);
      // A read that began before the interruption may have missed its files.
      for (const search of changed) if (search.taskId !== null) searches.start(search);
      for (const search of open) searches.startIfDue(search);
      await Promise.all(saved);
      return open.length === 0 ? gluster : { ...gluster, interruptedMoves: open.map(describe) };
    },
  };
}

function describe({ volumeId, path, files, problem }: Search): InterruptedMove {
  const halfMoved = foundFiles(files?.map((file) => file.path) ?? []);
  const damaged = firstDamaged(
    (files ?? []).map((file) => ({
      sign: 'half-moved',
      gfid: file.gfid,
      path: pathText(Buffer.from(file.path)),
    })),
  );
  return { volumeId, path, halfMoved, ...(damaged.length > 0 && { damaged }), problem: problem ?? null };
}

function isClean({ files }: Search): boolean {
  return files?.length === 0;
}

function mayBeUnread(volumeId: VolumeId, { volumes, unread = [] }: Gluster): boolean {
  return unread.some(({ kind }) => kind === 'volume') && !volumes.some(({ id }) => id === volumeId);
}
