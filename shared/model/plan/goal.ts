// The goal of a plan, and the request for it. This file joins the records of all kinds, and answers questions from them. The compiler
// ensures that the coordinator has a rule for every kind.

import { type Static, Type } from 'typebox';
import type { FindingName } from '../findings/finding.ts';
import type { VolumeId, VolumeName } from '../names.ts';
import type { GoalTrait } from './define-goal.ts';
import { spaceGoals } from './space-goals.ts';
import type { StepKind } from './step.ts';
import { changeGoals, creationGoal, repairGoal, savedGoals, serviceGoals } from './volume-goals.ts';

const records = [...spaceGoals, creationGoal, ...changeGoals, ...serviceGoals, ...savedGoals, repairGoal];

export type Goal = Static<(typeof records)[number]['schema']>;
export const Goal = Type.Unsafe<Goal>(Type.Union(records.map(({ schema }) => schema)));
export type GoalKind = Goal['kind'];
export type GoalOf<K extends GoalKind> = Extract<Goal, { kind: K }>;

/** In the order in which the API lists them. */
export const goalKinds = [
  ...spaceGoals,
  creationGoal,
  ...serviceGoals,
  repairGoal,
  ...changeGoals,
  ...savedGoals,
].map(({ kind }) => kind);

export type PlanRequest = Static<(typeof records)[number]['request']>;
export type PlanRequestOf<K extends GoalKind> = Extract<PlanRequest, { kind: K }>;

interface GoalRecord {
  describe(goal: Goal): string;
  readonly prefix: string;
  readonly steps: readonly StepKind[];
  readonly traits: readonly GoalTrait[];
}

export const goalTable = Object.fromEntries(
  records.map((record): [string, GoalRecord] => [record.kind, record]),
) as Readonly<Record<GoalKind, GoalRecord>>;

/** Returns a short description: `expand vol1`. */
export function describeGoal(goal: Goal): string {
  return goalTable[goal.kind].describe(goal);
}

function testFor(trait: GoalTrait) {
  return ({ kind }: { readonly kind: GoalKind }): boolean => goalTable[kind].traits.includes(trait);
}

// `GoalTrait` explains each of these.
export const isGrowth = testFor('isGrowth');
export const cutsOffClients = testFor('cutsOffClients');

/** Returns the existing volumes that a plan for `goal` changes. */
export function volumesOf(goal: Goal): { readonly volume: VolumeName; readonly volumeId: VolumeId }[] {
  if ('volumes' in goal) return goal.volumes;
  return 'volumeId' in goal && goal.volumeId !== null
    ? [{ volume: goal.volume, volumeId: goal.volumeId }]
    : [];
}

/** Whether a plan for `goal` changes the volume with this ID. */
export function concerns(goal: Goal, volumeId: string): boolean {
  return volumesOf(goal).some((subject) => subject.volumeId === volumeId);
}

/** Returns the volume of `goal`. Null if the goal is about a server, or about several volumes. */
export function volumeOf(goal: Goal): VolumeName | null {
  if (goal.kind === 'repair' && goal.volumes.length === 1) return goal.volumes[0]?.volume ?? null;
  return 'volume' in goal ? goal.volume : null;
}

export function repairsFinding(goal: Goal, { code, subject }: FindingName): boolean {
  return goal.kind === 'repair' && goal.code === code && goal.subject === subject;
}
