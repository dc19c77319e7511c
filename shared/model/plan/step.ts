// A step is one idempotent change on one server. This file joins the records of all kinds, and answers questions from them. The compiler
// ensures that every table over StepKind is complete: the rules in the coordinator, and the verbs in the privileged process.

import { Type } from 'typebox';
import type { ServerName } from '../names.ts';
import type { NewBrick } from './brick-name.ts';
import { brickSteps, proveExpansion } from './brick-steps.ts';
import { choreSteps } from './chore-steps.ts';
import { copySteps } from './copy-steps.ts';
import { crashSteps } from './crash-steps.ts';
import type { ChangedSection, StepIn, StepTrait } from './define-step.ts';
import { diskSteps } from './disk-steps.ts';
import { formerSteps } from './former-steps.ts';
import { levelCopies } from './level-copies.ts';
import { poolSteps } from './pool-steps.ts';
import { emptyingSteps, taskSteps } from './removal-steps.ts';
import { repairFiles } from './repair-files.ts';
import { restoreAcls } from './restore-acls.ts';
import { savedSteps } from './saved-steps.ts';
import { scrubBrick } from './scrub-steps.ts';
import { sessionSteps } from './session-steps.ts';
import { snapshotSteps } from './snapshot-steps.ts';
import { upkeepSteps } from './upkeep-steps.ts';
import { endingSteps, volumeSteps } from './volume-steps.ts';
import { wasteSteps } from './waste-steps.ts';

/** The API lists the kinds in this order. */
const records = [
  ...brickSteps,
  repairFiles,
  levelCopies,
  ...emptyingSteps,
  scrubBrick,
  ...taskSteps,
  ...diskSteps,
  ...poolSteps,
  ...volumeSteps,
  ...sessionSteps,
  ...snapshotSteps,
  ...copySteps,
  ...choreSteps,
  ...upkeepSteps,
  proveExpansion,
  ...savedSteps,
  ...endingSteps,
  ...crashSteps,
  ...wasteSteps,
  restoreAcls,
  ...formerSteps,
];

export type Step = StepIn<typeof records>;
export const Step = Type.Unsafe<Step>(Type.Union(records.map(({ schema }) => schema)));
export type StepKind = Step['kind'];
export type StepOf<K extends StepKind> = Extract<Step, { kind: K }>;

type KindIn<Each, Trait> = Each extends { kind: infer Kind; traits: readonly (infer Own)[] }
  ? Trait extends Own
    ? Kind
    : never
  : never;
export type KindWith<Trait extends StepTrait> = KindIn<(typeof records)[number], Trait>;
export type StepWith<Trait extends StepTrait> = Extract<Step, { kind: KindWith<Trait> }>;

interface StepRecord {
  describe(step: Step): string;
  readonly traits: readonly StepTrait[];
  readonly changes: readonly ChangedSection[];
}

const recordOf = Object.fromEntries(
  records.map((record): [string, StepRecord] => [record.kind, record]),
) as Record<StepKind, StepRecord>;

/** Describes the step and its location in one line. */
export function describeStep(step: Step): string {
  return recordOf[step.kind].describe(step);
}

export function sectionsOf(kind: StepKind): readonly ChangedSection[] {
  return recordOf[kind].changes;
}

function testFor<Trait extends StepTrait>(trait: Trait) {
  return (step: Step): step is StepWith<Trait> => recordOf[step.kind].traits.includes(trait);
}

// `StepTrait` explains each of these.
export const hasOwnLane = testFor('hasOwnLane');
export const givesWay = testFor('givesWay');
export const isPlacing = testFor('isPlacing');
export const isAdding = testFor('isAdding');
export const completesBricks = testFor('completesBricks');
export const isSetting = testFor('isSetting');
export const movesFiles = testFor('movesFiles');
export const renewsLayout = testFor('renewsLayout');
export const isRearranging = testFor('isRearranging');
export const startsHeals = testFor('startsHeals');
export const isOfSession = testFor('isOfSession');
export const isDoneWithoutVolume = testFor('isDoneWithoutVolume');

/** A server runs one order of each lane at a time. A thin pool cannot wait for a long order, and a long trim delays nothing else. */
export function laneOf(step: Step): string {
  return hasOwnLane(step) || givesWay(step) ? step.kind : 'main';
}

/** Empty for steps that add no bricks. */
export function newBricksOf(step: Step): readonly NewBrick[] {
  if (!isAdding(step)) return [];
  return step.kind === 'replace-brick' ? [step.new] : step.bricks;
}

/** Returns the name of the probed server in Mortar. */
export function probedServer({ name, member }: StepOf<'probe-peer'>): ServerName {
  return member ?? (name as ServerName);
}
