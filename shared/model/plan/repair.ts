// What an operator can choose for a repair, and what is shown to help with that. Each repair accepts only some of the choices.
import { type Static, Type } from 'typebox';
import { AbsolutePath, ServerName } from '../names.ts';
import { OneOf, Strict } from '../schema.ts';
import { choiceNames } from './typed-choices.ts';

const text = { minLength: 1, maxLength: 4096 };

export const RepairChoices = Strict({
  keep: Type.Optional(Type.String({ ...text, description: 'The copy to keep, or a rule that selects it' })),
  paths: Type.Optional(
    Type.Array(Type.String(text), { minItems: 1, maxItems: 100, description: 'Only these files' }),
  ),
  discard: Type.Optional(
    Type.Array(Type.String(text), {
      minItems: 1,
      maxItems: 100,
      description: 'Files and directories that may leave the volume',
    }),
  ),
  onto: Type.Optional(Strict({ server: ServerName, slot: Type.Optional(AbsolutePath) })),
  device: Type.Optional(AbsolutePath),
  add: Type.Optional(OneOf(['arbiter', 'copy'] as const, { description: 'The kind of the new bricks' })),
  sizeBytes: Type.Optional(
    Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER, description: 'New limit' }),
  ),
  files: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: Number.MAX_SAFE_INTEGER,
      description: 'New limit on the number of files',
    }),
  ),
});
export type RepairChoices = Static<typeof RepairChoices>;
export type ChoiceName = keyof RepairChoices;

/** A table for people, such as the copies of a file. */
export const Details = Type.Object({
  title: Type.String(),
  columns: Type.Array(Type.String()),
  rows: Type.Array(Type.Array(Type.String())),
});
export type Details = Static<typeof Details>;

export const Guidance = Type.Object({
  details: Type.Array(Details),
  /** The choices that the repair accepts. `offers` has their values as they are typed, if they can be listed. */
  choices: Type.Array(Type.Object({ name: OneOf(choiceNames), offers: Type.Array(Type.String()) })),
});
export type Guidance = Static<typeof Guidance>;
