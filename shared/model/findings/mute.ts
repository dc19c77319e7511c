// A mute hides a known finding for a while. It always expires.
import { type Static, Type } from 'typebox';
import { Nullable, OneOf } from '../schema.ts';
import { acceptedCodes } from './finding.ts';

export const Mute = Type.Object({
  code: OneOf(acceptedCodes),
  /** The muted subject. Null for all findings with the code. */
  subject: Nullable(Type.String()),
  /** ms since 1970. */
  until: Type.Integer({ minimum: 0 }),
  reason: Nullable(Type.String()),
  /** The user who muted it. */
  by: Type.String(),
});
export type Mute = Static<typeof Mute>;
