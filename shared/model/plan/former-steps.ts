// What only the stored plans of earlier releases have. It is shown, and never ordered (coordinator/store/older-moves.ts).
import { Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';
import { defineStep } from './define-step.ts';
import { onVolume } from './step-fields.ts';

export const formerSteps = [
  defineStep('former-step', {
    fields: { ...onVolume, description: Type.String() },
    describe: ({ description }) => description,
    traits: ['isHarmless'],
  }),
  defineStep('former-rebalance', {
    fields: onVolume,
    describe: ({ volume }) => `rebalance ${volume}: fix its layout and move files to emptier subvolumes`,
    traits: ['isHarmless', 'movesFiles', 'renewsLayout'],
  }),
];

const Count = Type.Integer({ minimum: 0 });
const Names = Type.Object({ count: Count, examples: Type.Array(Type.String()) });

/** The comparison of the names in a volume before and after a move. */
export const Verification = Type.Union([
  Type.Object({
    kind: Type.Literal('compared'),
    server: ServerName,
    names: Count,
    ...{ lost: Names, doubtful: Names, doubled: Names, changed: Names, directories: Names },
    report: AbsolutePath,
  }),
  Type.Object({ kind: Type.Literal('failed'), problem: Type.String() }),
]);
