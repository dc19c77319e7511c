// Starts or ends the job that steers new files past full subvolumes. The reports show its end.
import { isOptionOn, subvolumeSize } from '../../../shared/model/volume/volume.ts';
import { type Applied, refused, type Verb } from './verb.ts';
import { volumeOfStep } from './volume-of-step.ts';

export const steerFiles: Verb<'steer-files'> = {
  isDone: () => Promise.resolve(false),

  async apply(step, edges): Promise<Applied> {
    if (step.spared.length === 0) {
      edges.directories.stopSteering(step.volumeId);
      return { kind: 'begun', message: `stopped steering the new files of ${step.volume}` };
    }
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const { volume } = found;
    const newest = volume.bricks.length / subvolumeSize(volume) - 1;
    if (volume.bricks.length !== step.brickCount || step.spared.some((index) => index >= newest))
      return refused(`the bricks of ${step.volume} have changed since the plan was written`);
    if (isOptionOn(volume, 'cluster.lookup-optimize', true))
      return refused(
        `cluster.lookup-optimize of ${step.volume} is on, so clients could miss its older files`,
      );
    return (await edges.directories.steer(volume, step.spared))
      ? { kind: 'begun', message: `steering the new files of ${step.volume}` }
      : { kind: 'busy', message: `other work on the directories of ${step.volume} has not ended` };
  },
};
