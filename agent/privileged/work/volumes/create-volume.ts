// Creates a volume. Gluster accepts brick counts that do not form complete subvolumes, and leaves marks behind when it then fails, so
// structure and servers are checked here first. `force` is only used for a root slot (root-brick.ts).

import { counted } from '../../../../shared/lib/counted.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import { subvolumeSize } from '../../../../shared/model/volume/volume.ts';
import { nameOf, specOf, whyNoSets } from '../../gluster/brick-sets.ts';
import type { VolumeInfo } from '../../gluster/parse-volume-info.ts';
import { type Applied, applyChange, refused, type Verb } from '../verb.ts';
import { forceWords } from './root-brick.ts';

type CreateVolume = StepOf<'create-volume'>;

export const createVolume: Verb<'create-volume'> = {
  async isDone(step, { gluster }) {
    const volume = await gluster.readVolume(step.volume);
    return volume !== null && isAsWanted(step, volume);
  },

  async apply(step, edges): Promise<Applied> {
    const volume = await edges.gluster.readVolume(step.volume);
    const sentence =
      volume === null
        ? whyNoSets(step.bricks, subvolumeSize(step))
        : `the volume ${step.volume} already exists, with other bricks or another type`;
    if (sentence !== null) return refused(sentence);
    const bricks = step.bricks.map(specOf);
    const words = ['volume', 'create', step.volume, ...shapeWords(step), ...bricks, ...forceWords(step)];
    return applyChange(words, `created ${step.volume} with ${counted(bricks.length, 'brick')}`, edges);
  },
};

function isAsWanted(step: CreateVolume, volume: VolumeInfo): boolean {
  return (
    volume.replicaCount === step.replicaCount &&
    volume.arbiterCount === step.arbiterCount &&
    volume.disperseCount === step.disperseCount &&
    volume.redundancyCount === step.redundancyCount &&
    volume.bricks.map(nameOf).join() === step.bricks.map(nameOf).join()
  );
}

function shapeWords({ replicaCount, arbiterCount, disperseCount, redundancyCount }: CreateVolume): string[] {
  if (disperseCount > 0) return ['disperse', `${disperseCount}`, 'redundancy', `${redundancyCount}`];
  if (replicaCount === 1) return [];
  return ['replica', `${replicaCount}`, ...(arbiterCount > 0 ? ['arbiter', `${arbiterCount}`] : [])];
}
