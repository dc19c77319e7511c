// The steps that empty and remove bricks, and those that stop or throttle moving files.

import { Type } from 'typebox';
import { Nullable, OneOf } from '../schema.ts';
import { throttles } from '../volume/throttles.ts';
import { BrickName, specsOf } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { onBrick, onVolume } from './step-fields.ts';

/** The bricks to remove from a volume, and the number of its bricks before. */
const removal = {
  brickCountBefore: Type.Integer({ minimum: 2 }),
  bricks: Type.Array(BrickName, { minItems: 1, maxItems: 1000 }),
};

export const emptyingSteps = [
  /** Marks a subvolume as leaving, so that it receives no new files. It moves none. */
  defineStep('remove-brick-start', {
    fields: { ...onVolume, ...removal },
    describe: ({ volume, bricks }) =>
      `start the removal of ${specsOf(bricks)} from ${volume}, so that they get no new files`,
    traits: ['isRearranging'],
  }),
  /** Searches a leaving brick for remaining files, which its removal takes out of the volume. */
  defineStep('check-emptied', {
    fields: {
      ...onBrick,
      /** Set for the search after the commit, when no client can write to the brick any more. */
      isRemoved: Type.Optional(Type.Literal(true)),
    },
    describe: ({ server, path, isRemoved }) =>
      `check that no file is left on ${isRemoved ? 'the removed brick ' : ''}${server}:${path}`,
    traits: ['isHarmless'],
  }),
];

export const taskSteps = [
  /** Removes the marked bricks from the volume after their files have moved, and then the mark. */
  defineStep('remove-brick-commit', {
    fields: { ...onVolume, ...removal },
    describe: ({ volume, bricks }) => `remove ${specsOf(bricks)} from ${volume}`,
    traits: ['completesBricks'],
  }),
  /** Removes the mark, or cancels a removal of GlusterFS. The bricks stay in the volume and receive files again. */
  defineStep('remove-brick-stop', {
    fields: { ...onVolume, ...removal },
    describe: ({ volume, bricks }) => `stop the removal of ${specsOf(bricks)} from ${volume}`,
    traits: ['isHarmless', 'isDoneWithoutVolume'],
  }),
  /** Stops a rebalance or fix-layout. Files that were already moved stay at their new location. */
  defineStep('rebalance-stop', {
    fields: {
      ...onVolume,
      /** The task before the one to stop, which must not be stopped itself. */
      sparedTaskId: Type.Optional(Nullable(Type.String({ maxLength: 64 }))),
    },
    describe: ({ volume }) => `stop the rebalance of ${volume}`,
    traits: ['isHarmless', 'isDoneWithoutVolume'],
  }),
  /** Sets how many files each server moves at the same time in later rebalances of the volume. */
  defineStep('set-throttle', {
    fields: { ...onVolume, throttle: OneOf(throttles) },
    describe: ({ volume, throttle }) => `set cluster.rebal-throttle of ${volume} to ${throttle}`,
    traits: ['isHarmless', 'isSetting'],
  }),
];
