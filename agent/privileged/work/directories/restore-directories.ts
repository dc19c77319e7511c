// Creates the directories of a volume on its new bricks one by one, compares them with their record, and repairs the damage. The fix-layout
// would create them from all servers at once. That damages owners and modes, and makes about one mkdir in a thousand fail: such a directory
// stays missing on the new brick, and disappears from listings if its name belongs there.
import { counted } from '../../../../shared/lib/counted.ts';
import { MortarError } from '../../../../shared/lib/errors.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { change, listSlice } from './ask-reader.ts';
import { allGfids, compare, type Directory, type Recorded, type Slice, slicesOf } from './directory.ts';
import {
  fixAllLayouts,
  fixBusyLayouts,
  type LayoutEdges,
  type LayoutWork,
  visitPass,
  withFirstSubvolume,
} from './fix-layout.ts';
import type { RecordStore } from './record-store.ts';

/** Together more than a server with new bricks needs to restart. */
const mostAttempts = 60;

/**
 * Also fixes the layout, if the record says so. Resolves with what was done, or null. Throws MortarError if a part of the volume stays
 * unreachable, or if damage remains.
 */
export async function restoreDirectories(
  readVolume: (name: string) => Promise<VolumeInfo | null>,
  store: RecordStore,
  edges: LayoutEdges,
): Promise<string | null> {
  const { runTask, patiently } = edges;
  const expansion = await store.readExpansion();
  const { volume: name, sliceWidth, listedAt, recent, layoutBricks } = expansion;
  edges.setLayoutBricks(layoutBricks);
  const found = await patiently(mostAttempts, () => readVolume(name));
  if (found === null) {
    edges.setLayoutBricks(undefined);
    return store.clear().then(() => null);
  }
  const volume = layoutBricks === undefined ? found : withFirstSubvolume(found);
  const repaired = new Set<string>();

  const repair = (record: Map<string, Recorded>, part: Slice, isVisited: (directory: Directory) => boolean) =>
    patiently(mostAttempts, async () => {
      const before = await listSlice(volume, part, runTask);
      compare(record, before);
      const visited = before.filter(isVisited).map(({ gfid }) => gfid);
      await change('visit-directories', volume, visited, runTask);
      const after = visited.length === 0 ? before : await listSlice(volume, part, runTask);
      const damaged = compare(record, after);
      await change('put-back', volume, damaged, runTask);
      for (const { gfid } of damaged) repaired.add(gfid);
      return after.filter(({ gfid }) => !record.has(gfid)).length;
    });

  const layout: LayoutWork | null =
    layoutBricks === undefined
      ? null
      : {
          expansion,
          store,
          readVolume: () => readVolume(name),
          visitNew: (part) => repair(new Map(), part, () => true),
        };

  let lost = 0;
  if (expansion.layoutFrom === undefined) {
    // The newest directories come first: they may lack their mark, and clients are using them.
    if (recent.size > 0)
      await repair(new Map(recent), { ...allGfids, since: listedAt }, ({ isMarked }) => !isMarked);
    if (layout !== null) await fixBusyLayouts(layout, edges);
    for (const slice of slicesOf(sliceWidth)) {
      lost += await repair(new Map([...(await store.readSlice(slice)), ...recent]), slice, () => true);
      edges.advance(slice, layout === null ? undefined : visitPass);
    }
  }
  const ofLayout = layout === null || lost > 0 ? [] : [await fixAllLayouts(layout, edges)];
  await store.clear();
  if (lost > 0)
    throw new MortarError(
      'conflict',
      `GlusterFS has reset ${directories(lost)} to mode 000 before owner and mode were recorded`,
    );
  const ofOwners =
    repaired.size === 0 ? [] : [`restored the owner and mode of ${directories(repaired.size)}`];
  return [...ofOwners, ...ofLayout].join('; ') || null;
}

function directories(count: number): string {
  return counted(count, 'directory', 'directories');
}
