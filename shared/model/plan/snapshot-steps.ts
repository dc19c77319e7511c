// The steps for snapshots. Operators request them with a plan, and the schedule orders them without one.
import { Type } from 'typebox';
import { NewSnapshotName, SnapshotId } from '../volume/volume-snapshot.ts';
import { defineStep } from './define-step.ts';
import { onVolume } from './step-fields.ts';

export const snapshotSteps = [
  defineStep('create-snapshot', {
    fields: {
      ...onVolume,
      snapshot: NewSnapshotName,
      /** Marks it as one that the schedule may delete. */
      isScheduled: Type.Boolean(),
    },
    describe: ({ volume, snapshot }) => `create the snapshot ${snapshot} of ${volume}`,
    traits: ['isHarmless', 'isChore'],
  }),
  defineStep('delete-snapshot', {
    fields: {
      ...onVolume,
      /** No name that `gluster` would read as an option. */
      snapshot: Type.String({ pattern: '^[A-Za-z0-9_][A-Za-z0-9_.-]{0,254}$' }),
      /** A later snapshot with the same name is not deleted. */
      snapshotId: SnapshotId,
      /** Set by the schedule, because an active snapshot may be mounted. */
      unlessActive: Type.Optional(Type.Literal(true)),
    },
    describe: ({ volume, snapshot }) => `delete the snapshot ${snapshot} of ${volume}`,
    traits: ['isChore'],
  }),
];
