// The description of a cluster for a simulation, planned or existing: its initial hardware, later additions, failures, and how fast the
// volumes fill. Days are counted from 0, the first day.
import type { ServerName, VolumeName, Zone } from '../../../shared/model/names.ts';
import type { Policy } from '../../../shared/model/policy/policy.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';

export interface DescribedDisk {
  /** The size of its filesystem. */
  readonly sizeBytes: number;
  /** Its own tags and those of its server, which policies use to allow or exclude slots. */
  readonly tags: readonly string[];
  readonly fromDay: number;
}

export interface DescribedServer {
  readonly name: ServerName;
  readonly zone: Zone | null;
  readonly disks: readonly DescribedDisk[];
  readonly fromDay: number;
}

/** The data written to a volume or share per day, in bytes or in percent of its content. */
export type GrowthRate =
  | { readonly kind: 'bytes'; readonly bytesPerDay: number }
  | { readonly kind: 'percent'; readonly percentPerDay: number };

export interface DescribedShare {
  readonly name: ShareName;
  readonly sizeBytes: number;
  /** Its content when its volume is created, in addition to that of the volume. */
  readonly usedBytes: number;
  /** In addition to that of the volume, until the share is full. */
  readonly growth: GrowthRate;
}

export interface DescribedVolume {
  readonly name: VolumeName;
  readonly kind: VolumeKind;
  /** Bricks of a subvolume: the replica or disperse count, including the arbiter; 1 for distribute. */
  readonly members: number;
  /** For a disperse set; else 0. */
  readonly redundancy: number;
  /** Its size when it is created, as `df` shows it; null if `subvolumes` or the used space determines it. */
  readonly sizeBytes: number | null;
  readonly subvolumes: number | null;
  /** Its content when it is created: bytes, or a share of `sizeBytes`. If that is null, a share of the placed size. */
  readonly used: { readonly bytes: number } | { readonly percent: number };
  readonly growth: GrowthRate;
  /** The part of its growth that goes to existing files, and so to the subvolumes that hold them; 0 if missing. */
  readonly appendPercent?: number;
  readonly shares: readonly DescribedShare[];
  readonly policy: Policy;
  readonly fromDay: number;
}

export interface Loss {
  readonly servers: readonly ServerName[];
  readonly fromDay: number;
  /** When they are back; null for never. */
  readonly untilDay: number | null;
}

export interface DescribedCluster {
  /** The first hour of day 0, ms since 1970; maintenance windows depend on the weekday. */
  readonly startAt: number;
  readonly days: number;
  /** How long a proposal waits for the operator's approval. */
  readonly approvalMs: number;
  readonly servers: readonly DescribedServer[];
  readonly volumes: readonly DescribedVolume[];
  readonly losses: readonly Loss[];
}
