// The beat: every second, the free space of each slot and brick, and whether each brick process runs. It only reads kernel memory (statfs,
// /proc), starts no program and writes nothing.

import type { MountTable } from '../../shared/lib/mount-table.ts';
import type { AbsolutePath } from '../../shared/model/names.ts';
import { mostFilesystems } from '../../shared/model/report/filesystem.ts';
import type { Beat } from '../../shared/model/report/report.ts';
import { seen } from '../../shared/model/report/section.ts';
import { tryOrNull } from '../../shared/runtime/failures.ts';
import type { Space } from '../observe/files.ts';
import { holdersOf } from '../observe/filesystems.ts';
import { createLoadMeter } from '../observe/load/load-meter.ts';
import type { Sources } from '../observe/observer.ts';
import { createBrickWatch } from './brick-watch.ts';
import type { Origin } from './origin.ts';

export interface BeatEdges extends Sources {
  origin: () => Origin;
}

/** A healthy disk responds in microseconds. A disk that exceeds this limit is left out, so the beat is sent on time. */
const answerLimitMs = 500;
/** A filesystem whose numbers did not change is only measured in every fifth beat, which saves most of the work on a server with many disks. */
const restingBeats = 4;
/** The load is measured as often as Prometheus usually scrapes. */
const beatsPerLoad = 15;

/** Returns a function that takes the next beat. Values that cannot be read are omitted, because unknown is neither zero nor down. */
export function createBeats(edges: BeatEdges): () => Promise<Beat> {
  const { slots, files, mounts, oneAtATime, sections, origin } = edges;
  // The observers report errors in their sections; the beat only omits the number.
  const answered = <T>(key: string, call: () => Promise<T>): Promise<T | null> =>
    oneAtATime.run(key, answerLimitMs, call).catch(() => null);
  const watchBricks = createBrickWatch(files, answered);
  const measureLoad = createLoadMeter(edges);
  let taken = 0;
  /** By mount point and device, with the number of beats for which the last numbers are repeated. */
  let known = new Map<string, { readonly space: Space; readonly beats: number }>();

  async function measureFilesystems(): Promise<Beat['filesystems']> {
    // The table from the last beat is recent enough; one read per second suffices. Errors are ignored here and below, because the
    // observers report a table that cannot be read.
    const table = mounts.newest() ?? tryOrNull(() => mounts.read());
    const holders = table
      ? [...holdersOf(table, slots(), seen(sections().bricks))].slice(0, mostFilesystems)
      : [];
    const last = known;
    known = new Map();
    const measured = await Promise.all(
      holders.map((mountPoint) => measure(mountPoint, last, `${deviceAt(table, mountPoint)} ${mountPoint}`)),
    );
    // If a disk was unmounted in the meantime, the numbers are those of the filesystem below it.
    const after = tryOrNull(() => mounts.read());
    const isSame = (mountPoint: string) => deviceAt(table, mountPoint) === deviceAt(after, mountPoint);
    return holders.flatMap((mountPoint, index) => {
      const space = measured[index];
      return space && isSame(mountPoint) ? ofMount(mountPoint, space) : [];
    });
  }

  async function measure(mountPoint: string, last: typeof known, key: string): Promise<Space | null> {
    const before = last.get(key);
    if (before !== undefined && before.beats > 0) {
      known.set(key, { ...before, beats: before.beats - 1 });
      return before.space;
    }
    const space = await answered(`the beat's statfs of ${mountPoint}`, () => files.statfs(mountPoint));
    if (space === null) return null;
    const isSame =
      space.freeBytes === before?.space.freeBytes && space.inodesFree === before.space.inodesFree;
    known.set(key, { space, beats: isSame ? restingBeats : 0 });
    return space;
  }

  return async () => {
    const [filesystems, bricks] = await Promise.all([
      measureFilesystems(),
      watchBricks(seen(sections().bricks) ?? []),
    ]);
    const load = ++taken % beatsPerLoad === 0 ? measureLoad() : null;
    return { ...origin(), filesystems, bricks, ...(load && { load }) };
  };
}

function deviceAt(table: MountTable | null, mountPoint: string): string | undefined {
  return table?.mountAt(mountPoint)?.deviceNumber;
}

function ofMount(mountPoint: string, { freeBytes, inodesFree }: Space): Beat['filesystems'][number] {
  return { mountPoint: mountPoint as AbsolutePath, freeBytes, inodesFree };
}
