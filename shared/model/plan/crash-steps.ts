// The steps that follow the crash of a brick (report/crash.ts).
import { Type } from 'typebox';
import { CrashId, mostCrashesInSet } from '../report/crash.ts';
import { BrickName, specsOf } from './brick-name.ts';
import { defineStep, type StepIn } from './define-step.ts';
import { onBrick } from './step-fields.ts';

export const crashSteps = [
  /**
   * A chore on a surviving brick, after `approve-heal` or if the other bricks are known to be complete. It allows the marking for a short
   * time, so the coordinator checks the set again and again.
   */
  defineStep('mark-changes', {
    fields: {
      ...onBrick,
      crashed: Type.Array(Type.Object({ ...BrickName.properties, crash: CrashId }), {
        minItems: 1,
        maxItems: mostCrashesInSet,
      }),
      /** By the clock of `server`, ms since 1970. */
      since: Type.Integer({ minimum: 0 }),
      /** Set if an operator has asked for it. */
      isApproved: Type.Optional(Type.Literal(true)),
    },
    describe: ({ server, path, crashed }) =>
      `mark the recent changes of ${server}:${path} for a heal of ${specsOf(crashed)}`,
    traits: ['isHarmless', 'isChore'],
    changes: ['bricks'],
  }),
  /** The step of the repair, on a crashed brick. The chores do the rest. */
  defineStep('approve-heal', {
    fields: { ...onBrick, crash: CrashId },
    describe: ({ server, path }) =>
      `heal the files of ${server}:${path} that changed shortly before its crash, from the bricks that did not crash`,
    changes: ['bricks'],
  }),
  /** A chore on a crashed brick whose copies are proved. It syncs the brick, and forgets the crash. */
  defineStep('settle-crash', {
    fields: { ...onBrick, crash: CrashId },
    describe: ({ server, path }) => `record that ${server}:${path} is checked after its crash`,
    traits: ['isHarmless', 'isChore'],
    changes: ['bricks'],
  }),
];
export type CrashStep = StepIn<typeof crashSteps>;
