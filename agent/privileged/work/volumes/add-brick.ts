// Adds whole subvolumes to a volume. Gluster does not validate enough (it accepted two bricks for a replica 3 volume), so structure,
// identity and brick count are checked here first. `force` is only used for a root slot (root-brick.ts).

import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { nameOf, specOf, whyNoSets } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { withHold } from '../hold/holds.ts';
import { type Applied, applyChange, refused, type StepEdges, type Verb } from '../verb.ts';
import { type FoundVolume, volumeToRearrange, volumeToReconnect } from '../volume-of-step.ts';
import { forceWords, problemOfReserve } from './root-brick.ts';

type AddBrick = StepOf<'add-brick'>;

export const addBrick: Verb<'add-brick'> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId) return false;
    const added = volume.bricks.slice(step.brickCountBefore, step.brickCountBefore + step.bricks.length);
    return added.length === step.bricks.length && added.map(nameOf).join() === step.bricks.map(nameOf).join();
  },

  async apply(step, edges): Promise<Applied> {
    const before = ifExpandable(step, await volumeToReconnect(step, edges));
    if (!before.ok) return refused(before.sentence);
    // A stopped volume has no clients, and cannot be mounted.
    if (before.volume.status !== 'started') return add(step, before.volume, edges);
    return withHold({ ...step, volume: before.volume, isExpansion: true }, edges, async () => {
      // The volume may have changed meanwhile.
      const found = ifExpandable(step, await volumeToRearrange(step, edges));
      return found.ok ? add(step, found.volume, edges) : refused(found.sentence);
    });
  },
};

async function add(step: AddBrick, volume: VolumeInfo, edges: StepEdges): Promise<Applied> {
  const words = ['volume', 'add-brick', step.volume, ...step.bricks.map(specOf), ...forceWords(step)];
  const message = `added ${counted(step.bricks.length, 'brick')} to ${step.volume}`;
  return (await problemOfReserve(step, volume, edges)) ?? applyChange(words, message, edges);
}

function ifExpandable(step: AddBrick, found: FoundVolume): FoundVolume {
  const sentence = found.ok ? whyNotAdd(step, found.volume) : null;
  return sentence === null ? found : { ok: false, sentence };
}

function whyNotAdd(step: AddBrick, volume: VolumeInfo): string | null {
  const present = new Set(volume.bricks.map(nameOf));
  const there = step.bricks.map(nameOf).filter((name) => present.has(name));
  if (there.length > 0) {
    return `${there.length} of the ${step.bricks.length} bricks are in ${volume.name} already, but not where this step puts them: ${there.slice(0, 5).join(', ')}`;
  }
  if (volume.bricks.length !== step.brickCountBefore) {
    return `${volume.name} has ${counted(volume.bricks.length, 'brick')} now, and the step was written for ${step.brickCountBefore}`;
  }
  return whyNoSets(step.bricks, subvolumeSize(volume));
}
