// The two steps of a plan that verify a move, and the chore by which each brick takes part. The orders of the steps only turn the changelog
// on and off.
import { type Static, Type } from 'typebox';
import { AbsolutePath } from '../names.ts';
import { CensusId, CensusKey, CensusTask, censusLists } from '../report/census.ts';
import { OneOf } from '../schema.ts';
import { BrickName } from './brick-name.ts';
import { defineStep } from './define-step.ts';
import { onVolume } from './step-fields.ts';

/** Set when the step is ordered. */
const census = Type.Optional(CensusId);

const CensusSource = Type.Object({
  ...BrickName.properties,
  key: CensusKey,
  subvolume: Type.Integer({ minimum: 0 }),
  isLeaving: Type.Boolean(),
  lists: Type.Array(OneOf(censusLists), { maxItems: censusLists.length }),
});
export type CensusSource = Static<typeof CensusSource>;

const tasks: { readonly [T in CensusTask]: string } = {
  open: 'check the changelog',
  before: 'list the files',
  after: 'list the files again',
  changes: 'read the changelog',
  compare: 'compare the lists of files',
  close: 'delete the lists of files',
};

export const censusSteps = [
  defineStep('record-files', {
    fields: { ...onVolume, census },
    describe: ({ volume }) => `turn on the changelog of ${volume}, and list its files`,
    traits: ['isHarmless', 'isOfCensus'],
  }),
  defineStep('verify-files', {
    fields: {
      ...onVolume,
      census,
      /** Set if the plan is being stopped. */
      isSkipped: Type.Optional(Type.Literal(true)),
    },
    describe: ({ volume, isSkipped }) =>
      isSkipped
        ? `restore the changelog setting of ${volume}, without verifying its files`
        : `verify the names, owners, modes and attributes in ${volume}, but not the content; restore its changelog setting`,
    traits: ['isHarmless', 'isOfCensus'],
  }),
  defineStep('take-census', {
    fields: {
      ...onVolume,
      census: CensusId,
      path: AbsolutePath,
      task: CensusTask,
      /** For `compare`: all bricks of the volume. */
      sources: Type.Optional(Type.Array(CensusSource, { maxItems: 4096 })),
    },
    describe: ({ task, server, path }) => `${tasks[task]} on ${server}:${path}`,
    traits: ['isHarmless', 'isChore'],
    changes: ['gluster'],
  }),
];
