// What a group of coordinators shares: a log of the writes to intents.db, and the lease of the one coordinator that may append to it.
import type { ApiPort } from '../core/cluster/coordinator-group.ts';
import type { CommonSettings } from './common-settings.ts';

/** How long a lease lasts without a renewal. A takeover after a power cut takes this time and an election of etcd. */
export const leaseMs = 5_000;

export interface LogEntry {
  readonly number: number;
  readonly bytes: Uint8Array;
}

/** What a coordinator tells the others about itself. */
export interface Progress {
  readonly version: string;
  /** The newest format of entries that it can read. */
  readonly format: number;
  readonly applied: number;
  /** Why it cannot apply the next entry; null if it can. */
  readonly problem: string | null;
  readonly warning?: string;
  readonly settings?: CommonSettings | undefined;
  readonly api?: ApiPort | undefined;
}

export interface LogState {
  /** Null until the first leader has begun the log. */
  readonly identity: string | null;
  /** The number of the newest entry. */
  readonly head: number;
  readonly leader: string | null;
  /** By name. A coordinator is online for `leaseMs` after its last announcement. */
  readonly members: ReadonlyMap<string, Progress & { readonly isOnline: boolean }>;
}

/** The access of one process. Every promise rejects within seconds if no majority answers. */
export interface ChangeLog {
  look(): Promise<LogState>;
  /** Some of the entries after `number`, in order. Trimmed ones are missing. */
  readAfter(number: number): Promise<LogEntry[]>;
  announce(progress: Progress): Promise<void>;
  /** Takes the lease if it is free, and if `applied` is the newest entry of the log `identity`. With 0, it also begins a missing log. */
  campaign(identity: string, applied: number): Promise<boolean>;
  /** Whether the lease is certainly still held, by the monotonic clock. It is renewed only as long as this is called. */
  holdsLease(): boolean;
  /**
   * Appends the entry if this process holds the lease and the entry before it is the newest. Blocks until a majority has it. After `false`,
   * the entry may be in the log nevertheless.
   */
  append(entry: LogEntry): boolean;
  /** Deletes the entries up to `number`. */
  trim(number: number): Promise<void>;
  /** Gives up the lease, so another coordinator takes over at once, and goes offline. */
  leave(): Promise<void>;
}
