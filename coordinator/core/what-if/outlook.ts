// The result of a simulation: the output of `mortar what-if`, with the same fields as its JSON.
import type { VolumeName } from '../../../shared/model/names.ts';
import type { Candidate, Space } from '../../../shared/model/plan/plan.ts';
import type { ShareName } from '../../../shared/model/share/share.ts';
import type { Balance } from './balance.ts';

export interface ForeseenBrick {
  /** Null if no zone is set. */
  readonly zone: string | null;
  readonly server: string;
  readonly path: string;
  readonly isArbiter: boolean;
}

export interface PlacedSubvolume {
  readonly volume: VolumeName;
  /** From 0, in Gluster's order. */
  readonly index: number;
  readonly sizeBytes: number;
  /** The day on which it was added, with the volume or by a growth. */
  readonly sinceDay: number;
  readonly bricks: readonly ForeseenBrick[];
}

export interface Growth {
  /** ms since 1970. */
  readonly at: number;
  readonly day: number;
  readonly volume: VolumeName;
  readonly plan: string;
  /** The trigger first, then the size and its reason. */
  readonly reasons: readonly string[];
  readonly subvolumesAdded: number;
  readonly before: Space;
  readonly after: Space;
  /** `server:path` of each brick, in Gluster's order. */
  readonly bricks: readonly string[];
}

/** A separate plan that moved files from full subvolumes to emptier ones. */
export interface Rebalance {
  /** ms since 1970. */
  readonly at: number;
  readonly day: number;
  readonly volume: VolumeName;
  readonly plan: string;
  /** The trigger first. */
  readonly reasons: readonly string[];
  readonly movedBytes: number;
}

/** A period in which a volume could not be created or expanded. */
export interface Stop {
  readonly volume: VolumeName;
  readonly kind: 'unplaced' | 'no-room' | 'blocked' | 'failed';
  readonly fromDay: number;
  /** The day on which it ended; null if it did not. */
  readonly untilDay: number | null;
  readonly sentence: string;
  readonly reasons: readonly string[];
  /** Every slot that was considered on its first day. */
  readonly candidates: readonly Candidate[];
}

export interface VolumeOutlook {
  readonly name: VolumeName;
  /** The space at its creation and on the last day. Null if it could not be created. */
  readonly atStart: Space | null;
  readonly atEnd: Space | null;
  /** For its fullest subvolume on the last day. */
  readonly freePercent: number | null;
  /** The first day on which Gluster refuses writes to a subvolume, or null. */
  readonly fullOnDay: number | null;
}

export interface ShareOutlook {
  readonly name: ShareName;
  readonly volume: VolumeName;
  readonly sizeBytes: number;
  /** At the creation of its volume and on the last day. Null if the volume could not be created. */
  readonly usedAtStart: number | null;
  readonly usedAtEnd: number | null;
  /** The first day on which its clients cannot write, or null. */
  readonly fullOnDay: number | null;
}

export interface Outlook {
  readonly summary: string;
  /** Whether no volume or share fills up and nothing is refused. */
  readonly isFine: boolean;
  readonly startAt: number;
  readonly days: number;
  readonly volumes: readonly VolumeOutlook[];
  readonly shares: readonly ShareOutlook[];
  readonly subvolumes: readonly PlacedSubvolume[];
  readonly growths: readonly Growth[];
  readonly rebalances: readonly Rebalance[];
  readonly stops: readonly Stop[];
  readonly atStart: Balance;
  readonly atEnd: Balance;
}
