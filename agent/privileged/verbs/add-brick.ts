// Adds whole subvolumes to a volume. Gluster does not validate enough (it accepted two bricks for a replica 3 volume), so structure,
// identity and brick count are checked here first. `force` is never used.
import type { StepOf } from '../../../shared/model/step.ts';
import { subvolumeSize } from '../../../shared/model/volume.ts';
import type { VolumeInfo } from '../gluster/parse-volume-info.ts';
import { nameOf, whyNoSets } from './brick-sets.ts';
import { markDirectories } from './mark-directories.ts';
import type { Applied, Verb } from './verb.ts';
import { volumeToRearrange } from './volume-of-step.ts';

type AddBrick = StepOf<'add-brick'>;

export const addBrick: Verb<'add-brick'> = {
  async isDone(step, edges) {
    const volume = await edges.gluster.readVolume(step.volume);
    if (volume?.id !== step.volumeId) return false;
    const added = volume.bricks.slice(step.brickCountBefore, step.brickCountBefore + step.bricks.length);
    return added.length === step.bricks.length && added.map(nameOf).join() === step.bricks.map(nameOf).join();
  },

  async apply(step, edges): Promise<Applied> {
    const found = await volumeToRearrange(step, edges);
    if (!found.ok) return { kind: 'refused', message: found.sentence };
    const sentence = whyNotAdd(step, found.volume);
    if (sentence) return { kind: 'refused', message: sentence };
    const unmarked = await markDirectories(found.volume, edges.runCommand);
    const bricks = step.bricks.map(({ host, path }) => `${host}:${path}`);
    const answer = await edges.gluster.change(['volume', 'add-brick', step.volume, ...bricks]);
    if (answer.kind !== 'accepted') return { kind: answer.kind, message: answer.message };
    const risk =
      unmarked === null
        ? ''
        : `; some of its directories were not protected against a reset to mode 000: ${unmarked}`;
    return { kind: 'applied', message: `added ${bricks.length} bricks to ${step.volume}${risk}` };
  },
};

function whyNotAdd(step: AddBrick, volume: VolumeInfo): string | null {
  const present = new Set(volume.bricks.map(nameOf));
  const there = step.bricks.map(nameOf).filter((name) => present.has(name));
  if (there.length > 0) {
    return `${there.length} of the ${step.bricks.length} bricks are in ${volume.name} already, but not where this step puts them: ${there.slice(0, 5).join(', ')}`;
  }
  if (volume.bricks.length !== step.brickCountBefore) {
    return `${volume.name} has ${volume.bricks.length} bricks now, and the step was written for ${step.brickCountBefore}`;
  }
  return whyNoSets(step.bricks, subvolumeSize(volume));
}
