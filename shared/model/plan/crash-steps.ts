// The steps that follow the crash of a brick (report/crash.ts).
import { Type } from 'typebox';
import { CrashId } from '../report/crash.ts';
import { Nullable } from '../schema.ts';
import { defineStep, type StepIn } from './define-step.ts';
import { onBrick } from './step-fields.ts';

export const crashSteps = [
  /**
   * A chore on a fenced brick, after `approve-heal` or if the other bricks are known to be complete. Once the brick serves, it only starts
   * an index heal.
   */
  defineStep('mend-brick', {
    fields: {
      ...onBrick,
      crash: CrashId,
      /** In ms since 1970, by the slowest clock of the subvolume. Null if no other bricks can repair it, so that it only starts. */
      since: Nullable(Type.Integer({ minimum: 0 })),
      /** Set if an operator has asked for it. */
      isApproved: Type.Optional(Type.Literal(true)),
    },
    describe: ({ server, path }) => `repair ${server}:${path} from the other bricks, and start it`,
    traits: ['isHarmless', 'isChore'],
    changes: ['bricks'],
  }),
  /** The step of the repair, on a crashed brick. The chores do the rest. */
  defineStep('approve-heal', {
    fields: { ...onBrick, crash: CrashId },
    describe: ({ server, path }) =>
      `save the files of ${server}:${path} that differ from those of the other bricks, repair them, and start the brick`,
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
