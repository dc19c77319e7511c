// The one record of a kind of step: its fields, its words, and what the coordinator and the agent must know about it.
import { type Static, type TLiteral, type TObject, type TProperties, Type } from 'typebox';

/** What kinds of steps have in common. Code asks for a trait instead of listing kinds. */
export type StepTrait =
  /** It destroys nothing, has no risks, and is no operation in the table of hazards. Any other step needs a row in the table of harm. */
  | 'isHarmless'
  /** The coordinator may order it without a plan. */
  | 'isChore'
  /** It runs beside any other order of its server. */
  | 'hasOwnLane'
  /** It is long, and can be continued. It holds back no other order, and its withdrawal also stops it once it has begun. */
  | 'givesWay'
  /** It only prepares the place of a new brick. The ports are checked meanwhile. */
  | 'isPlacing'
  /** It gives a volume new bricks. */
  | 'isAdding'
  /** After it, the disks show what the new bricks of the plan will hold. */
  | 'completesBricks'
  /** It only sets an option, often for the step that follows. */
  | 'isSetting'
  /** It moves files between subvolumes. */
  | 'movesFiles'
  /** It gives all directories a layout that includes all bricks. */
  | 'renewsLayout'
  /** In a retirement, it waits for other plans of its volume, or for all of them if it has no volume. */
  | 'isRearranging'
  /** It starts heals, and does not wait for them. */
  | 'startsHeals'
  /** It sets up geo-replication. */
  | 'isOfSession'
  /** If its volume was deleted, it is done instead of failed. */
  | 'isDoneWithoutVolume';

const usualSections = ['gluster', 'slots', 'bricks', 'filesystems', 'ports'] as const;
export const sectionsOfSaving = [...usualSections, 'savedCopies'] as const;

/** The sections of a report that a step can change. Reports import the steps, so their type cannot be used here. */
export type ChangedSection = (typeof sectionsOfSaving)[number] | 'thinPools' | 'mounts';

type SchemaOf<Kind extends string, Fields extends TProperties> = TObject<{ kind: TLiteral<Kind> } & Fields>;

interface StepDefinition<Kind extends string, Fields extends TProperties, Trait extends StepTrait> {
  readonly fields: Fields;
  /** The step and its location in one line, for previews, the journal and logs. */
  describe(step: Static<SchemaOf<Kind, Fields>>): string;
  readonly traits?: readonly Trait[];
  /** The sections that its agent reads again after an order, if they are not the usual ones. */
  readonly changes?: readonly ChangedSection[];
}

export function defineStep<Kind extends string, Fields extends TProperties, Trait extends StepTrait = never>(
  kind: Kind,
  { fields, describe, traits = [], changes = usualSections }: StepDefinition<Kind, Fields, Trait>,
) {
  const schema: SchemaOf<Kind, Fields> = Type.Object({ kind: Type.Literal(kind), ...fields });
  return { kind, schema, describe, traits, changes };
}

/** The steps of a list of records. */
export type StepIn<Records extends readonly { schema: TObject }[]> = Static<Records[number]['schema']>;
