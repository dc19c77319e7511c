// The space that a volume can get without new disks, but only with an approval. It is named first, and no expansion waits for it.
import { describeAmount } from '../../../shared/model/volume/usage-words.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import { neighboursWithTrash, trashOf } from '../cluster/space/waste.ts';

export interface AtHand {
  readonly code: 'trash-kept';
  /** A clause. */
  readonly words: string;
}

/** What the volume itself has. */
export function spaceAtHand(whole: ClusterVolume): AtHand[] {
  return inTrash(whole);
}

/** One clause for all sources, with their commands; null without any. The trash of other volumes on the same disks is one too. */
export function adviseSpaceAtHand(whole: ClusterVolume): string | null {
  const sources = [
    ...spaceAtHand(whole).map(({ code, words }) => `${words} (mortar repair ${code} ${whole.volume.name})`),
    ...neighboursWithTrash(whole).map(
      (name) => `the trash of ${name} is on the same disks (mortar repair trash-kept ${name})`,
    ),
  ];
  return sources.length === 0 ? null : `space is at hand without new disks: ${sources.join('; ')}`;
}

function inTrash(whole: ClusterVolume): AtHand[] {
  const { inodes, bytes } = trashOf(whole);
  const words = `the trash of ${whole.volume.name} holds ${describeAmount({ count: inodes, bytes })}`;
  return inodes === 0 ? [] : [{ code: 'trash-kept', words }];
}
