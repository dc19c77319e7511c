// A decision of the coordinator about a volume, with its reasons. Waiting is also a decision.
import { type Static, Type } from 'typebox';
import { PlanId, VolumeName } from '../names.ts';
import { Candidate } from '../plan/plan.ts';
import { Nullable, OneOf } from '../schema.ts';
import { decisionKinds } from '../volume/volume-words.ts';

export type DecisionKind = (typeof decisionKinds)[number];

const conclusion = {
  kind: OneOf(decisionKinds),
  /** One sentence that is clear without context. */
  sentence: Type.String(),
  /** All gates and limits that prevent the growth, or all reasons for it, one sentence each. */
  reasons: Type.Array(Type.String()),
  plan: Nullable(PlanId),
};
const explained = {
  ...conclusion,
  /** All slots considered, if any were. */
  candidates: Type.Array(Candidate),
};

export const Decision = Type.Object({ volume: VolumeName, ...conclusion });
export type Decision = Static<typeof Decision>;

export const ExplainedDecision = Type.Object({ volume: VolumeName, ...explained });
export type ExplainedDecision = Static<typeof ExplainedDecision>;

/** A decision about a user request, which may concern more than one volume. */
export const Verdict = Type.Object({ volume: Nullable(VolumeName), ...explained });
export type Verdict = Static<typeof Verdict>;
