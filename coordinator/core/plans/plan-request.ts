// The goals that operators can request, before it is checked whether they are possible.

import type { DeclaredVolume } from '../../../shared/model/declared/declared-volumes.ts';
import type { FindingName } from '../../../shared/model/findings/finding.ts';
import type { AbsolutePath, ServerName, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { BrickName, GoalKind, GoalOf } from '../../../shared/model/plan/goal.ts';
import type { RepairChoices } from '../../../shared/model/plan/repair.ts';
import type { ReplicaTarget } from '../../../shared/model/report/replication.ts';
import type { Throttle } from '../../../shared/model/volume/throttles.ts';

/** The place for a brick: any slot of a server, or the one at that path. */
export interface Target {
  readonly server: ServerName;
  readonly slot: AbsolutePath | null;
}

export type PlanRequest =
  | { readonly kind: 'grow'; readonly volume: VolumeName }
  | {
      readonly kind: 'replace-brick';
      readonly volume: VolumeName;
      readonly brick: BrickName;
      /** Null: placement chooses. */
      readonly onto: Target | null;
    }
  | {
      readonly kind: 'shrink';
      readonly volume: VolumeName;
      /** Index of the subvolume to remove, from 0; null selects the one with the least data to move. */
      readonly subvolume: number | null;
    }
  | {
      readonly kind: 'rebalance';
      readonly volume: VolumeName;
      readonly isLayoutOnly: boolean;
      /** Null: as set in the policy of the volume. */
      readonly throttle: Throttle | null;
    }
  | { readonly kind: 'retire'; readonly server: ServerName }
  /** One pool of the declared servers. */
  | { readonly kind: 'form-pool' }
  | { readonly kind: 'prepare-disk'; readonly server: ServerName; readonly mountPoint: AbsolutePath }
  | { readonly kind: 'add-disks'; readonly volume: VolumeName }
  /** Enlarge a disk that Mortar has created; null removes it. */
  | {
      readonly kind: 'change-disk';
      readonly server: ServerName;
      readonly mountPoint: AbsolutePath;
      readonly sizeBytes: number | null;
    }
  /** Create a volume, or set its options, as declared. `requested` describes one that is not declared yet. */
  | { readonly kind: 'create-volume'; readonly volume: VolumeName; readonly requested?: DeclaredVolume }
  | { readonly kind: 'set-options'; readonly volume: VolumeName }
  | {
      readonly kind: 'change-options';
      readonly volume: VolumeName;
      readonly options: Readonly<Record<string, string>>;
    }
  | Omit<GoalOf<'change-access'>, 'volumeId' | 'cutOff'>
  | { readonly kind: 'start-volume'; readonly volume: VolumeName }
  | { readonly kind: 'stop-volume'; readonly volume: VolumeName }
  | { readonly kind: 'delete-volume'; readonly volume: VolumeName }
  /** The ID is needed if several deleted volumes had the name. */
  | { readonly kind: 'purge-volume'; readonly volume: VolumeName; readonly formerId: VolumeId | null }
  /** Give the shares of a volume their sizes and clients. */
  | { readonly kind: 'set-shares'; readonly volume: VolumeName }
  /** Null names it after the volume and the time. */
  | { readonly kind: 'create-snapshot'; readonly volume: VolumeName; readonly snapshot: string | null }
  | { readonly kind: 'delete-snapshot'; readonly volume: VolumeName; readonly snapshot: string }
  | {
      readonly kind: 'geo-replicate';
      readonly volume: VolumeName;
      readonly target: ReplicaTarget;
      /** The server that logs in to the other cluster. Null: the one that created the session, or the first online one. */
      readonly from: ServerName | null;
    }
  | {
      readonly kind: 'restore-saved';
      readonly copy: string;
      /** Null: at its former path, or beside that. */
      readonly to: string | null;
      readonly isBeside: boolean;
      readonly isReplacing: boolean;
      readonly isPartial: boolean;
    }
  | { readonly kind: 'delete-saved'; readonly copies: readonly string[] }
  | ({ readonly kind: 'repair'; readonly choices: RepairChoices } & FindingName);

export type PlanRequestOf<K extends GoalKind> = Extract<PlanRequest, { kind: K }>;
