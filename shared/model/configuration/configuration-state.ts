// The state of the configuration on a server: the applied generation, and for each part whether the host matches it.
import { type Static, type TSchema, Type } from 'typebox';
import { mostMountsOnOne } from '../declared/declared-mounts.ts';
import { AbsolutePath, VolumeName } from '../names.ts';
import { mountStates } from '../report/mount-words.ts';
import { Nullable, OneOf, otherwise, unknownProblem } from '../schema.ts';
import { ShareName } from '../share/share.ts';
import { Generation } from './bundle.ts';
import type { PartKind } from './part-kinds.ts';

/** The maximum number of lines in a difference. One more line reports the rest. */
export const mostDifferenceLines = 20;
export const mostLineChars = 300;

const Difference = Type.Array(Type.String({ maxLength: mostLineChars }), {
  maxItems: mostDifferenceLines + 1,
});

/**
 * applied: written. pending: accepted, but not written yet or not confirmed. drifted: changed manually since. refused: cannot be written.
 */
export const stateWords = ['applied', 'pending', 'drifted', 'refused'] as const;

/** A reverted manual change, with its time in ms since 1970 by the server’s clock. */
export const PartRepair = Type.Object({ at: Type.Integer({ minimum: 0 }), difference: Difference });
export type PartRepair = Static<typeof PartRepair>;

/** The state that all parts have in common. */
export const PartState = Type.Object({
  state: OneOf(stateWords),
  /** Why the part is refused, in one sentence. Otherwise null. */
  problem: Nullable(Type.String({ maxLength: 2048 }), otherwise(unknownProblem)),
  /** For a drifted part: `- ` for missing lines, `+ ` for the lines found instead. */
  difference: Difference,
  /** The last reverted manual change, for an hour. */
  repaired: Nullable(PartRepair),
});
export type PartState = Static<typeof PartState>;

/** A line outside of Mortar’s block that assigns another address to a declared name. */
export const HostsConflict = Type.Object({
  /** Counts from 1. */
  line: Type.Integer({ minimum: 1 }),
  name: Type.String({ maxLength: 253 }),
  /** The address in that line, and the declared one. */
  address: Type.String({ maxLength: 64 }),
  declared: Type.String({ maxLength: 64 }),
});
export type HostsConflict = Static<typeof HostsConflict>;

/** The maximum in a report. There may be more. */
export const mostConflicts = 50;

export const HostsState = Type.Object({
  ...PartState.properties,
  conflicts: Type.Array(HostsConflict, { maxItems: mostConflicts }),
});
export type HostsState = Static<typeof HostsState>;

/** Reverted firewall rules, with their generation, the time and the reason. */
export const Reverted = Type.Object({
  generation: Generation,
  at: Type.Integer({ minimum: 0 }),
  sentence: Type.String({ maxLength: 512 }),
});

export const FirewallState = Type.Object({
  ...PartState.properties,
  /** Rules on trial. They are reverted at the time `until` (ms since 1970, the server’s clock) unless they are confirmed before. */
  unconfirmed: Nullable(Type.Object({ generation: Generation, until: Type.Integer({ minimum: 0 }) })),
  /** Set as long as the same rules are still desired. They are not tried again. */
  reverted: Nullable(Reverted),
});
export type FirewallState = Static<typeof FirewallState>;
export type MountState = (typeof mountStates)[number];

export const MountsState = Type.Object({
  ...PartState.properties,
  /** All mounts that Mortar manages, sorted by mount point. */
  mounts: Type.Array(
    Type.Object({
      at: AbsolutePath,
      volume: VolumeName,
      state: OneOf(mountStates),
      /** Why the volume is not mounted, or not as declared, in one sentence. */
      reason: Nullable(Type.String({ maxLength: 1024 })),
    }),
    { maxItems: 2 * mostMountsOnOne },
  ),
});
export type MountsState = Static<typeof MountsState>;

/** The maximum in a report. There may be more. */
export const mostMissingExports = 50;

/** The shares that a gateway does not export now, with the reason in one sentence. */
const missing = Type.Array(
  Type.Object({
    share: ShareName,
    /** Whether its volume is not available yet, which has findings of its own. */
    isWaiting: Type.Boolean(),
    reason: Type.String({ maxLength: 512 }),
  }),
  { maxItems: mostMissingExports },
);

export const NfsState = Type.Object({
  ...PartState.properties,
  missing,
  /** Of NFS-Ganesha, such as `4.3`. Missing if it is unknown. */
  version: Type.Optional(Type.String({ maxLength: 32 })),
});
export type NfsState = Static<typeof NfsState>;

export const S3State = Type.Object({
  ...PartState.properties,
  missing,
  /** The certificate that Mortar created for the gateway, in PEM. Null before its first start, and if the operator provides one. */
  certificate: Nullable(Type.String({ maxLength: 4_096 })),
});

/** The state of each part. */
export const partStates = {
  hosts: HostsState,
  firewall: FirewallState,
  mounts: MountsState,
  nfs: NfsState,
  s3: S3State,
  retired: PartState,
} as const satisfies { [K in PartKind]: TSchema };
export type StateOf<K extends PartKind> = Static<(typeof partStates)[K]>;
/** The fields that only this part has. */
export type PartFacts<K extends PartKind> = Omit<StateOf<K>, keyof PartState>;

export const ConfigurationState = Type.Object({
  /** The newest accepted generation. 0 before the first one. */
  generation: Generation,
  /** The hash of its content. Null before the first one. */
  hash: Nullable(Type.String({ pattern: '^[0-9a-f]{64}$' })),
  /** The parts that the agent supports. Empty before the first generation. */
  parts: Type.Partial(Type.Object(partStates)),
});
export type ConfigurationState = Static<typeof ConfigurationState>;
