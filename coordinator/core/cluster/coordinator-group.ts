// The leader and its standby coordinators, as one of them sees them.

export interface GroupMember {
  readonly name: string;
  /** Null without a majority. */
  readonly isOnline: boolean | null;
  /** The number of changes that its database lacks; null if unknown, like the version. */
  readonly lag: number | null;
  readonly version: string | null;
  /** Why it cannot apply changes; null if it can. */
  readonly problem: string | null;
  /** A problem of a follower that does not prevent a takeover. */
  readonly warning?: string;
  /** The settings that must be those of the leader, but are not. */
  readonly otherSettings?: readonly string[];
}

export interface CoordinatorGroup {
  readonly self: string;
  readonly leader: string | null;
  /** Whether a majority of the etcd members answers. */
  readonly hasMajority: boolean;
  readonly members: readonly GroupMember[];
}
