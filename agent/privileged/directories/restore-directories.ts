// Creates the directories of a volume on its new bricks one by one, compares them with their record, and repairs the damage. The fix-layout
// would create them from all servers at once. That damages owners and modes, and makes about one mkdir in a thousand fail: such a directory
// stays missing on the new brick, and disappears from listings if its name belongs there.
import { AssertionError } from '../../../shared/lib/assert.ts';
import { counted } from '../../../shared/lib/counted.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { putBack, visit } from './change-directories.ts';
import { compare, type Directory, type Recorded } from './directory.ts';
import type { JobEdges } from './jobs.ts';
import { allGfids, listDirectories, type Slice, slicesOf } from './list-directories.ts';
import type { RecordStore } from './record-store.ts';

/** Together more than a server with new bricks needs to restart. */
const mostAttempts = 60;
const pauseMs = 10_000;

/** Resolves with what was repaired, or null. Throws MortarError if a part of the volume stays unreachable, or if damage remains. */
export async function restoreDirectories(
  readVolume: (name: string) => Promise<VolumeInfo | null>,
  store: RecordStore,
  edges: JobEdges,
): Promise<string | null> {
  const { runCommand } = edges;
  const { volume: name, sliceWidth, listedAt, recent } = await store.readExpansion();
  const volume = await patiently(edges, () => readVolume(name));
  if (volume === null) return store.clear().then(() => null);
  const repaired = new Set<string>();

  const repair = (
    record: Map<string, Recorded>,
    part: Slice & { since?: number },
    isVisited: (directory: Directory) => boolean,
  ) =>
    patiently(edges, async () => {
      const before = await listDirectories(volume, part, runCommand);
      compare(record, before);
      const visited = before.filter(isVisited);
      await visit(volume, visited, runCommand);
      const after = visited.length === 0 ? before : await listDirectories(volume, part, runCommand);
      const damaged = compare(record, after);
      await putBack(volume, damaged, runCommand);
      for (const { gfid } of damaged) repaired.add(gfid);
      return after.filter(({ gfid }) => !record.has(gfid)).length;
    });

  // The newest directories come first: they may lack their mark, and clients are using them.
  if (recent.size > 0)
    await repair(new Map(recent), { ...allGfids, since: listedAt }, ({ isMarked }) => !isMarked);
  let lost = 0;
  for (const slice of slicesOf(sliceWidth)) {
    lost += await repair(new Map([...(await store.readSlice(slice)), ...recent]), slice, () => true);
    edges.advance(slice);
  }
  await store.clear();
  if (lost > 0)
    throw new MortarError(
      'conflict',
      `GlusterFS has reset ${directories(lost)} to mode 000 before owner and mode were recorded`,
    );
  return repaired.size === 0 ? null : `restored the owner and mode of ${directories(repaired.size)}`;
}

function directories(count: number): string {
  return counted(count, 'directory', 'directories');
}

async function patiently<T>({ pause }: JobEdges, attempt: () => Promise<T>): Promise<T> {
  for (let attempts = 1; ; attempts += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof AssertionError || attempts >= mostAttempts) throw error;
      await pause(pauseMs);
    }
  }
}
