// The input of the core (everything the coordinator knows, as plain values) and the result of one activation. All times are ms since 1970
// on the coordinator's clock, so a wrong clock on a server cannot make old data look recent.

import type { Bundle } from '../../../shared/model/configuration/bundle.ts';
import type { ServerConfiguration } from '../../../shared/model/configuration/server-configuration.ts';
import type { Declaration } from '../../../shared/model/declared/declared-cluster.ts';
import type { Finding } from '../../../shared/model/findings/finding.ts';
import type { Notified } from '../../../shared/model/findings/notification.ts';
import type { PlanId, ServerName, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { Order, Outcome } from '../../../shared/model/plan/order.ts';
import type { PlanRecord } from '../../../shared/model/plan/plan.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import type { ClusterIntent } from '../../../shared/model/policy/cluster-intent.ts';
import type { Decision } from '../../../shared/model/policy/decision.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { Dropped } from '../../../shared/model/report/dropped.ts';
import type { Share } from '../../../shared/model/share/share.ts';
import type { ShareChanges, ShareIntents } from '../../../shared/model/share/share-intents.ts';
import type { KnownVolume } from '../../../shared/model/volume/known-volume.ts';
import type { VolumeScrubs } from '../../../shared/model/volume/scrub-record.ts';
import type { History } from '../forecast/fold-history.ts';
import type { MissingSince } from './brick-up.ts';
import type { Chores } from './chore.ts';
import type { ServerState } from './cluster.ts';
import type { GrowthConclusion } from './conclusion.ts';
import type { DiskSupply } from './disks/disk-supply.ts';
import type { HostLoads } from './host-load.ts';
import type { OwnCondition } from './own-condition.ts';
import type { SeenView } from './seen-view.ts';
import type { SubvolumeKey } from './subvolume-key.ts';
import type { LastTurns } from './take-turns.ts';

export interface State {
  readonly epoch: number;
  /**
   * Since when the coordinator's clock has run without being set, at the earliest since the coordinator started. Earlier times are an
   * unknown time ago.
   */
  readonly steadySince: number;
  readonly servers: ReadonlyMap<ServerName, ServerState>;
  /** What the agent of each server reports about the others, by the `server` of the view. */
  readonly views: ReadonlyMap<ServerName, SeenView>;
  readonly policies: ReadonlyMap<VolumeName, Policy>;
  /** The default policy, and whether all changes are frozen. */
  readonly intent: ClusterIntent;
  /** The declared machines; null if nothing is declared. */
  readonly declaration: Declaration | null;
  /** The shares that operators requested, sorted by name. */
  readonly shares: readonly Share[];
  /** What is left to do for deleted shares; missing if there never was a share. */
  readonly shareChanges?: ShareChanges | undefined;
  /** The configuration of each machine that is or was declared. */
  readonly configurations: ReadonlyMap<ServerName, ServerConfiguration>;
  /** Since when each online server has not applied its configuration. */
  readonly behindSince: ReadonlyMap<ServerName, number>;
  readonly plans: ReadonlyMap<PlanId, PlanRecord>;
  /** The orders of running plans without a known end, by their ids. */
  readonly orders: ReadonlyMap<string, Order>;
  /** The newest outcome of each order in flight, by the order's id. */
  readonly outcomes: ReadonlyMap<string, Outcome>;
  /** Since when each volume's fullest subvolume has been below its threshold without interruption, by reports of online servers. */
  readonly crossedSince: ReadonlyMap<VolumeName, number>;
  /** The same for the emergency threshold. */
  readonly emergencySince: ReadonlyMap<VolumeName, number>;
  /** The last conclusion about each volume that needs planning, by its id. */
  readonly volumeTurns?: LastTurns<GrowthConclusion>;
  /** The same for the pieces of the declaration: why each had to wait. */
  readonly declaredTurns?: LastTurns<string | null>;
  /** The same for the repairs that need no request. */
  readonly repairTurns?: LastTurns<null>;
  /** The findings of the last activation, muted or not. */
  readonly findings?: readonly Finding[];
  /** The recent orders without a plan. */
  readonly chores?: Chores;
  /** Since when bricks are missing on online servers. */
  readonly missingSince: MissingSince;
  /** Since when bricks lack most files of their set. */
  readonly unfilledSince?: MissingSince;
  /** Since when bricks are seen being rebuilt. */
  readonly rebuildingSince?: MissingSince;
  /** The same for clients that miss a brick (clients/cut-off-clients.ts). */
  readonly cutOffSince?: MissingSince;
  /**
   * The use of each subvolume: one sample per minute for the current hour, and one value per hour for the four weeks before. Histories are
   * immutable, and so is the map. Nothing is added while the space of a subvolume is unknown.
   */
  readonly histories: ReadonlyMap<SubvolumeKey, History>;
  /** The load of disks and processes. It is not saved. */
  readonly loads?: HostLoads;
  /** How often an earlier run of an agent has sent messages after a newer one, and when last. */
  readonly returnedRuns: ReadonlyMap<ServerName, { readonly count: number; readonly at: number }>;
  /** Messages that the coordinator itself has dropped recently. */
  readonly dropped: readonly Dropped[];
  /** The notification targets and their state. */
  readonly notified: readonly Notified[];
  /** The condition of the coordinator itself. */
  readonly own: OwnCondition;
  /** The disk provider; missing if none is configured. */
  readonly diskSupply?: DiskSupply | undefined;
  /** The disks that Mortar has requested from a provider, by name; missing if there are none. */
  readonly providedDisks?: ReadonlyMap<string, ProvidedDisk> | undefined;
  /** The scrubs of each volume that has had one, or a crash without a survivor. */
  readonly scrubs?: ReadonlyMap<VolumeId, VolumeScrubs> | undefined;
  /** The volume that each name stands for; missing where no volume is ever deleted, as in `what-if`. */
  readonly knownVolumes?: ReadonlyMap<VolumeName, KnownVolume> | undefined;
}

/** Null if the name stands for no volume any more. */
export interface VolumeChange {
  readonly name: VolumeName;
  readonly known: KnownVolume | null;
}

/** A deleted volume. Its `bricks` are written as in findings. */
export interface EndedVolume {
  readonly name: VolumeName;
  readonly bricks: readonly string[];
}

/** What an activation passes on to the next one. It is not saved. */
export type CarriedOver = Pick<
  State,
  | 'behindSince'
  | 'crossedSince'
  | 'emergencySince'
  | 'volumeTurns'
  | 'declaredTurns'
  | 'repairTurns'
  | 'findings'
  | 'chores'
  | 'missingSince'
  | 'unfilledSince'
  | 'rebuildingSince'
  | 'cutOffSince'
>;

/** The result of one activation. Nothing has been done yet: the loop saves it, then sends the orders. */
export interface Reconciliation extends CarriedOver {
  readonly findings: Finding[];
  readonly decisions: Decision[];
  /** New or changed plans. */
  readonly plans: PlanRecord[];
  /** New orders, to be saved. */
  readonly orders: Order[];
  /** The orders to send now, repeatedly, until an activation leaves them out. */
  readonly ordersToSend: Order[];
  /** New or changed configurations. */
  readonly configurations: ServerConfiguration[];
  /** The configurations to send, again, to servers that have not applied them. */
  readonly bundles: Bundle[];
  /** Changes to the maintenance and the retired servers that must be saved, and what has ended; omitted if nothing has changed. */
  readonly followed?: { readonly intent: ClusterIntent; readonly message: string | null };
  /** The shares without deleted ones that have left nothing in their volume; omitted if nothing has changed. */
  readonly sharing?: ShareIntents;
  /** The declaration after the steps that were finished; omitted if it has not changed. */
  readonly declaration?: Declaration;
  /** The changed records of scrubs; omitted if there are none. */
  readonly scrubs?: readonly VolumeScrubs[];
  /** The changed known volumes, and those whose policies and mutes end; each omitted if there are none. */
  readonly volumes?: readonly VolumeChange[];
  readonly ended?: readonly EndedVolume[];
  /** When the result may change without a new message; null if it cannot. */
  readonly wakeAt: number | null;
}

/** The maximum age of a beat or report to act on it: ten missed beats, and one repeated report. */
export const freshBeatMs = 10_000;
export const freshReportMs = 75_000;

/** Messages of an earlier run are counted together if they are less than this apart; each run has sent a report by then. */
export const returnWindowMs = 2 * freshReportMs;

/** How long an emergency must last: ten beats, so one bad sample of zero bytes does not cause a growth. */
export const emergencyHoldMs = 10_000;
