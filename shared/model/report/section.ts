// The part of a report from one observer. A failed observer reports the reason and the time of its last success, because an empty list
// would mean that nothing exists.
import { type Static, type TSchema, Type } from 'typebox';
import { Nullable } from '../schema.ts';

const FailedSection = Type.Object({
  kind: Type.Literal('failed'),
  failedAt: Type.Integer({ minimum: 0 }),
  code: Type.String({ maxLength: 64 }),
  message: Type.String({ maxLength: 2048 }),
  lastSeenAt: Nullable(Type.Integer({ minimum: 0 })),
});
export type FailedSection = Static<typeof FailedSection>;

/** Returns the schema for the result of an observer: its value, or the error. Times are in ms since 1970. */
export function Section<T extends TSchema>(value: T) {
  return Type.Union([
    Type.Object({ kind: Type.Literal('seen'), seenAt: Type.Integer({ minimum: 0 }), value }),
    FailedSection,
  ]);
}

export type Section<T> = { kind: 'seen'; seenAt: number; value: T } | FailedSection;

/** Returns the value of a section. Null if its observer failed, or without a report. */
export function seen<T>(section: Section<T> | undefined): T | null {
  return section?.kind === 'seen' ? section.value : null;
}

/** Whether an observer failed to read existing data. A missing glusterd is not a failure. */
export function hasFailed(section: Section<unknown>): section is FailedSection {
  return section.kind === 'failed' && section.code !== 'not-installed';
}

/** Whether the privileged process of the agent did not respond. */
export function isWithoutRoot(section: Section<unknown> | undefined): boolean {
  return section?.kind === 'failed' && section.code === 'privileged-unavailable';
}
