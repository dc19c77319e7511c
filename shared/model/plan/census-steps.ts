// The two steps of a plan that verify a move, and the chore by which each brick takes part. The orders of the steps only turn the changelog
// on and off.
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName, VolumeId, VolumeName } from '../names.ts';
import { CensusId, CensusKey, CensusTask, censusLists } from '../report/census.ts';
import { OneOf } from '../schema.ts';
import { BrickName } from './goal.ts';

const onVolume = { server: ServerName, volume: VolumeName, volumeId: VolumeId };

/** Set when the step is ordered. */
const census = Type.Optional(CensusId);

export const RecordFiles = Type.Object({ kind: Type.Literal('record-files'), ...onVolume, census });

export const VerifyFiles = Type.Object({
  kind: Type.Literal('verify-files'),
  ...onVolume,
  census,
  /** Set if the plan is being stopped. */
  isSkipped: Type.Optional(Type.Literal(true)),
});

const CensusSource = Type.Object({
  ...BrickName.properties,
  key: CensusKey,
  subvolume: Type.Integer({ minimum: 0 }),
  isLeaving: Type.Boolean(),
  lists: Type.Array(OneOf(censusLists), { maxItems: censusLists.length }),
});
export type CensusSource = Static<typeof CensusSource>;

export const TakeCensus = Type.Object({
  kind: Type.Literal('take-census'),
  ...onVolume,
  census: CensusId,
  path: AbsolutePath,
  task: CensusTask,
  /** For `compare`: all bricks of the volume. */
  sources: Type.Optional(Type.Array(CensusSource, { maxItems: 4096 })),
});

const tasks: { readonly [T in CensusTask]: string } = {
  open: 'check the changelog',
  before: 'list the files',
  after: 'list the files again',
  changes: 'read the changelog',
  compare: 'compare the lists of files',
  close: 'delete the lists of files',
};

export function describeCensusStep(
  step: Static<typeof RecordFiles | typeof VerifyFiles | typeof TakeCensus>,
): string {
  if (step.kind === 'take-census') return `${tasks[step.task]} on ${step.server}:${step.path}`;
  if (step.kind === 'record-files') return `turn on the changelog of ${step.volume}, and list its files`;
  return step.isSkipped
    ? `restore the changelog setting of ${step.volume}, without verifying its files`
    : `verify the names, owners, modes and attributes in ${step.volume}, but not the content; restore its changelog setting`;
}
