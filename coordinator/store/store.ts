// The data that the store saves and loads: everything that survives a restart.
import { type Static, Type } from 'typebox';
import type { ServerConfiguration } from '../../shared/model/configuration/server-configuration.ts';
import type { Declaration } from '../../shared/model/declared/declared-cluster.ts';
import type { Mute } from '../../shared/model/findings/mute.ts';
import { PlanId, ServerName, type VolumeId, VolumeName } from '../../shared/model/names.ts';
import { journalEvents } from '../../shared/model/plan/journal-events.ts';
import type { Order, Outcome } from '../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../shared/model/plan/plan.ts';
import type { ProvidedDisk } from '../../shared/model/plan/provided-disk.ts';
import type { ClusterIntent } from '../../shared/model/policy/cluster-intent.ts';
import type { Policy } from '../../shared/model/policy/policy.ts';
import type { Report } from '../../shared/model/report/report.ts';
import { Nullable, OneOf } from '../../shared/model/schema.ts';
import type { ShareIntents } from '../../shared/model/share/share-intents.ts';
import type { KnownVolume } from '../../shared/model/volume/known-volume.ts';
import type { VolumeScrubs } from '../../shared/model/volume/scrub-record.ts';
import type { LeftOut } from '../core/cluster/own-condition.ts';
import type { EndedVolume, VolumeChange } from '../core/cluster/state.ts';
import type { BusMember, JoinToken } from '../core/pool/admit-member.ts';

export type JournalEvent = (typeof journalEvents)[number];

/** One entry of the journal, which is only appended to. The events of a plan are read from it, not derived from the plan's record. */
export const JournalEntry = Type.Object({
  /** ms since 1970 on the coordinator's clock. */
  at: Type.Integer({ minimum: 0 }),
  plan: Nullable(PlanId),
  event: OneOf(journalEvents),
  volume: Type.Optional(Nullable(VolumeName)),
  server: Type.Optional(Nullable(ServerName)),
  stepIndex: Type.Optional(Nullable(Type.Integer({ minimum: 0 }))),
  /** One sentence. */
  message: Type.String(),
  /** For the beginning and the end of a finding. The store sets it when it reads them. */
  finding: Type.Optional(
    Type.Object({ sentence: Type.String(), endedAt: Nullable(Type.Integer({ minimum: 0 })) }),
  ),
});
export type JournalEntry = Static<typeof JournalEntry>;

/** Selects the entries that match all given values. */
export interface JournalFilter {
  readonly plan?: PlanId;
  readonly volume?: VolumeName;
  readonly server?: ServerName;
  readonly event?: JournalEvent;
}

/** A page of the journal or the audit log. */
export interface LogQuery {
  /** ms since 1970. Entries from `since` until before `until` are returned. */
  readonly since?: number;
  readonly until?: number;
  /** Newest first by default. */
  readonly order?: 'oldest-first' | 'newest-first';
  readonly limit: number;
  /** `next` of the previous page; null for the first page. */
  readonly from: number | null;
}

export interface JournalQuery extends JournalFilter, LogQuery {
  /** Events to leave out. */
  readonly without?: readonly JournalEvent[];
}

export interface JournalPage {
  readonly items: JournalEntry[];
  /**
   * The start of the next page; null at the end. A page may be short or empty without being the last, because each call searches only a
   * limited number of entries.
   */
  readonly next: number | null;
}

/**
 * The number of ended plans that are kept in memory and loaded at the start. They determine cooldowns and daily limits, so they must cover
 * the longest cooldown, 30 days: about sixty plans a day.
 */
export const endedPlansInMemory = 2_000;

export interface StoredIntents {
  readonly policies: Map<VolumeName, Policy>;
  readonly intent: ClusterIntent;
  readonly declaration: Declaration | null;
  readonly configurations: Map<ServerName, ServerConfiguration>;
  /** Every disk that was ever requested from a provider, by name. */
  readonly providedDisks: Map<string, ProvidedDisk>;
  readonly sharing: ShareIntents;
  readonly scrubs: Map<VolumeId, VolumeScrubs>;
  readonly knownVolumes: Map<VolumeName, KnownVolume>;
  readonly mutes: Mute[];
  /** Every open plan, and the newest ended ones. */
  readonly plans: Map<PlanId, PlanRecord>;
  /** Orders of open plans without an outcome, oldest first. The next coordinator withdraws them, or waits for their end. */
  readonly outbox: Order[];
  /** The outcome of the newest order of each step in open plans, by the order's id. */
  readonly outcomes: Map<string, Outcome>;
  /** Rows that this version of Mortar cannot read. */
  readonly leftOut: readonly LeftOut[];
}

export const HeldKeys = Type.Object({
  /** The bus refuses all older credentials, because a backup lacks the keys that joined after it. In ms since 1970. */
  revokedBefore: Type.Number(),
  /** The retired keys that an operator may confirm. */
  keys: Type.Array(Type.String()),
});
export type HeldKeys = Static<typeof HeldKeys>;

/** Join tokens and members. */
export interface StoredMembership {
  readonly tokens: readonly JoinToken[];
  readonly members: readonly BusMember[];
  /** Missing if no restore has ever held servers, and in a change that leaves it as it is. */
  readonly held?: HeldKeys;
}

/** The changes of one activation or one request. Either all of them are saved or none. */
export interface StoreChange {
  readonly plans?: readonly PlanRecord[];
  readonly orders?: readonly Order[];
  /** Null returns a volume to the default policy. */
  readonly policies?: readonly { readonly volume: VolumeName; readonly policy: Policy | null }[];
  /** Their policies are deleted. */
  readonly ended?: readonly EndedVolume[];
  readonly volumes?: readonly VolumeChange[];
  readonly intent?: ClusterIntent;
  readonly declaration?: Declaration;
  readonly configurations?: readonly ServerConfiguration[];
  readonly providedDisks?: readonly ProvidedDisk[];
  readonly sharing?: ShareIntents;
  /** One without sets is deleted. */
  readonly scrubs?: readonly VolumeScrubs[];
  readonly membership?: StoredMembership;
  /** Replaces all mutes. */
  readonly mutes?: readonly Mute[];
  readonly journal?: readonly JournalEntry[];
}

/** A server's last report and its arrival time, in ms since 1970 on the coordinator's clock. */
export interface StoredReport {
  readonly report: Report;
  readonly reportAt: number;
}
