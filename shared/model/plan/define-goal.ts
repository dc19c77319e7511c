// The one record of a kind of goal: how it is requested, its fields, its words, and the steps that reach it.

import { type Static, type TLiteral, type TObject, type TProperties, Type } from 'typebox';
import { VolumeId, VolumeName } from '../names.ts';
import type { StepKind } from './step.ts';

/** What kinds of goals have in common. Code asks for a trait instead of listing kinds. */
export type GoalTrait =
  /** It gives a volume more space. */
  | 'isGrowth'
  /** Its preview names the connected clients that lose their access, so the API first asks the servers for them. */
  | 'cutsOffClients';

type SchemaOf<Kind extends string, Fields extends TProperties> = TObject<{ kind: TLiteral<Kind> } & Fields>;

interface GoalDefinition<Kind extends string, Request extends TProperties, Fields extends TProperties> {
  /** What an operator or a decision asks for, before it is checked whether that is possible. */
  readonly request: Request;
  /** What the plan changes exactly. They are part of its hash, so they contain no values that change over time. */
  readonly fields: Fields;
  /** A short description: `expand vol1`. */
  describe(goal: Static<SchemaOf<Kind, Fields>>): string;
  /** The first word in the IDs of its plans. */
  readonly prefix: string;
  /** The steps that its plans may use. The check of the goal covers their order and number. */
  readonly steps: readonly StepKind[];
  readonly traits?: readonly GoalTrait[];
}

export function defineGoal<Kind extends string, Request extends TProperties, Fields extends TProperties>(
  kind: Kind,
  { request, fields, traits = [], ...others }: GoalDefinition<Kind, Request, Fields>,
) {
  const withKind = <Own extends TProperties>(own: Own): SchemaOf<Kind, Own> =>
    Type.Object({ kind: Type.Literal(kind), ...own });
  return { kind, request: withKind(request), schema: withKind(fields), traits, ...others };
}

/** A request names a volume, and a goal also has its ID. */
export const byName = { volume: VolumeName };
export const ofVolume = { ...byName, volumeId: VolumeId };

export const placing = ['format-disk', 'make-brick-directory'] as const;
export const replicating = ['create-session', 'start-session'] as const;
