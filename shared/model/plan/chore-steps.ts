// The steps that the coordinator orders without a plan. They change neither the pool nor the content of a file, so they may run at any time.
import { Type } from 'typebox';
import { formatBytes } from '../../lib/bytes.ts';
import { AbsolutePath } from '../names.ts';
import { mostFilesystems } from '../report/filesystem.ts';
import { ThinPoolName } from '../report/thin-pool.ts';
import { defineStep } from './define-step.ts';
import { onBrick, onVolume } from './step-fields.ts';

export const choreSteps = [
  /** Frees the blocks that XFS has allocated beyond the end of growing files. */
  defineStep('reclaim-space', {
    fields: { ...onVolume, mountPoint: AbsolutePath },
    describe: ({ server, mountPoint }) =>
      `reclaim the space that XFS has preallocated on ${server}:${mountPoint}`,
    traits: ['isHarmless', 'isChore'],
    // An expansion may follow, which depends on the deleted files of the bricks.
    changes: ['filesystems', 'bricks'],
  }),
  /** Returns the blocks of deleted files on these filesystems to their thin pool. */
  defineStep('trim-thin-pool', {
    fields: {
      ...onVolume,
      pool: ThinPoolName,
      mountPoints: Type.Array(AbsolutePath, { minItems: 1, maxItems: mostFilesystems }),
    },
    describe: ({ server, pool }) => `trim the filesystems in the thin pool ${pool} on ${server}`,
    traits: ['isHarmless', 'isChore', 'hasOwnLane'],
    changes: ['thinPools'],
  }),
  /** Ensures that a thin pool has at least these sizes. It is also the step of a repair. */
  defineStep('extend-thin-pool', {
    fields: {
      ...onVolume,
      pool: ThinPoolName,
      dataBytes: Type.Integer({ minimum: 1 }),
      metadataBytes: Type.Integer({ minimum: 1 }),
    },
    describe: ({ server, pool, dataBytes, metadataBytes }) =>
      `extend the thin pool ${pool} on ${server} to ${formatBytes(dataBytes)}, with ${formatBytes(metadataBytes)} of metadata`,
    traits: ['isHarmless', 'isChore', 'hasOwnLane'],
    changes: ['thinPools'],
  }),
  /** Starts an index heal. On a dispersed brick, it first makes the times of marked directories equal where their heal needs that. */
  defineStep('resume-heals', {
    fields: onBrick,
    describe: ({ server, path }) => `resume the pending heals of ${server}:${path}`,
    traits: ['isHarmless', 'isChore'],
  }),
];
