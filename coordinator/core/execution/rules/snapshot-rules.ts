// The rules of the steps for snapshots. They are done when the list of the volume's snapshots shows the change.
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { VolumeSnapshot } from '../../../../shared/model/volume/volume-snapshot.ts';
import type { ClusterVolume } from '../../cluster/cluster.ts';
import { describeUnknownSnapshots, snapshotsOf } from '../../cluster/volume-snapshots.ts';
import { whyNoSnapshot, whySnapshotsUnchangeable } from '../../gates/snapshot-gates.ts';
import { observeVolume } from '../observe-change.ts';
import { changeByCommand, ownServer, type StepRule, unknown, volumeOfStep } from '../step-rule.ts';

export const createSnapshotRule = snapshotRule<'create-snapshot'>(
  (step, snapshots) => snapshots.some(({ name }) => name === step.snapshot),
  whyNoSnapshot,
);

export const deleteSnapshotRule = snapshotRule<'delete-snapshot'>(
  (step, snapshots) => snapshots.every(({ id }) => id !== step.snapshotId),
  whySnapshotsUnchangeable,
);

function snapshotRule<K extends 'create-snapshot' | 'delete-snapshot'>(
  isShown: (step: StepOf<K>, snapshots: readonly VolumeSnapshot[]) => boolean,
  whyNot: (volume: ClusterVolume) => string | null,
): StepRule<K> {
  return {
    ...changeByCommand,
    isWholeAtAnyTime: true,
    witnesses: ownServer,
    observe: (step, cluster) =>
      observeVolume(step, cluster, (volume) => {
        const known = snapshotsOf(volume);
        if (known === null) return unknown(describeUnknownSnapshots(volume));
        return isShown(step, known.snapshots) ? { kind: 'shown', note: null } : { kind: 'absent' };
      }),
    whyNotYet(step, cluster) {
      const volume = volumeOfStep(step, cluster);
      return volume === undefined ? 'no server knows the volume' : whyNot(volume);
    },
  };
}
