// Saves what a dispersed file would be if the operator's choice of fragments were wrong. A fragment alone cannot be restored, so each loser
// in turn takes the place of each keeper, and the file that they decode to is saved whole.
import { saveCopy } from '../../brick/entries/save-copy.ts';
import { hasGfid, neededAttributes, withMounted } from '../../mount/fresh-mounts.ts';
import { partsAt } from '../../mount/volume-graph.ts';
import { leave } from './file-work.ts';
import { type LevelWork, setOf, withFragments } from './level-work.ts';
import type { Overwriting } from './overwrite-copies.ts';

export async function saveReadings({ path, shown, fate }: Overwriting, work: LevelWork): Promise<void> {
  const { graph, step } = work;
  const { subvolume } = partsAt(graph, step.position);
  const indexOf = (position: number): number => setOf(work).indexOf(partsAt(graph, position));
  for (const doubted of fate.keepers) {
    const mask = fate.keepers.map((position) => indexOf(position === doubted ? step.position : position));
    const saved = await withFragments(mask, work, (mounted) =>
      withMounted(subvolume, { path }, mounted, (file) =>
        hasGfid(file, shown.gfid)
          ? saveCopy(file, step.volume, { ...work, attributePattern: neededAttributes })
          : null,
      ),
    );
    if (saved === null) leave('it has another name');
  }
}
