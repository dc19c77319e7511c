// Starts a volume that is new or was stopped by an operator. `force` is never used.
import type { Verb } from '../verb.ts';
import { changeVolume } from '../volume-of-step.ts';

export const startVolume: Verb<'start-volume'> = {
  async isDone({ volume, volumeId }, { gluster }) {
    const found = await gluster.readVolume(volume);
    return found?.id === volumeId && found.status === 'started';
  },

  apply: (step, edges) =>
    changeVolume(step, ['volume', 'start', step.volume], `started ${step.volume}`, edges),
};
