// Creates and deletes snapshots. New ones are not activated, because an active snapshot takes a process and a port for each brick.
import { isGlusterWord } from '../../../../shared/model/volume/volume-snapshot.ts';
import { scheduledDescription } from '../../gluster/parse-store.ts';
import { readSnapshot } from '../../gluster/read-snapshots.ts';
import { applyChange, refused, type Verb } from '../verb.ts';
import { changeVolume, volumeOfStep } from '../volume-of-step.ts';

export const createSnapshot: Verb<'create-snapshot'> = {
  async isDone({ snapshot, volume, isScheduled }, edges) {
    const found = await readSnapshot(snapshot, edges);
    return found?.volume === volume && found.snapshot.isScheduled === isScheduled;
  },

  apply(step, edges) {
    const { snapshot, volume, isScheduled } = step;
    const mark = isScheduled ? ['description', scheduledDescription] : [];
    const words = ['snapshot', 'create', snapshot, volume, 'no-timestamp', ...mark];
    return changeVolume(step, words, `created the snapshot ${snapshot} of ${volume}`, edges);
  },
};

export const deleteSnapshot: Verb<'delete-snapshot'> = {
  async isDone({ snapshot, snapshotId }, edges) {
    return (await readSnapshot(snapshot, edges))?.snapshot.id !== snapshotId;
  },

  async apply(step, edges) {
    const { snapshot, volume } = step;
    if (isGlusterWord(snapshot))
      return refused(`gluster would not read "${snapshot}" as the name of a snapshot`);
    const found = await volumeOfStep(step, edges);
    if (!found.ok) return refused(found.sentence);
    // This comes last, because glusterd can take seconds to answer, and deletes active snapshots too.
    if (step.unlessActive && (await readSnapshot(snapshot, edges))?.snapshot.isActive)
      return refused(`the snapshot ${snapshot} is active`);
    return applyChange(
      ['snapshot', 'delete', snapshot],
      `deleted the snapshot ${snapshot} of ${volume}`,
      edges,
    );
  },
};
