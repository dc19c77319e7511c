// Stops and deletes volumes, never with `force`. GlusterFS keeps the files on the bricks.
import { applyChange, refused, type Verb } from '../verb.ts';
import { changeVolume, volumeOfStep } from '../volume-of-step.ts';

export const stopVolume: Verb<'stop-volume'> = {
  async isDone({ volume, volumeId }, { gluster }) {
    const found = await gluster.readVolume(volume);
    return found?.id === volumeId && found.status !== 'started';
  },

  async apply(step, edges) {
    const { volume, mustBeUnused } = step;
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    const clients = mustBeUnused ? await edges.gluster.readClients(volume) : [];
    // A refusal would be retried, and delete the volume when its client restarts.
    if (clients.length > 0) {
      const message = `${volume} is in use by clients (${clients.slice(0, 5).join(', ')}). To list them: gluster volume status ${volume} clients`;
      return { kind: 'failed', message };
    }
    return applyChange(['volume', 'stop', volume], `stopped ${volume}`, edges);
  },
};

export const deleteVolume: Verb<'delete-volume'> = {
  isDone: async ({ volume, volumeId }, { gluster }) => (await gluster.readVolume(volume))?.id !== volumeId,
  apply: (step, edges) =>
    changeVolume(step, ['volume', 'delete', step.volume], `deleted ${step.volume}`, edges),
};
