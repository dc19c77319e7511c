// The leader and its standby coordinators, as one of them sees them.

/** The URL of an API, and the fingerprint of its certificate, which is null without TLS. */
export interface ApiPort {
  readonly url: string;
  readonly fingerprint: string | null;
}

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
  /** As it last said. Missing if other hosts cannot reach its API, or its version is older. */
  readonly api?: ApiPort;
}

export interface CoordinatorGroup {
  readonly self: string;
  readonly leader: string | null;
  /** Whether a majority of the etcd members answers. */
  readonly hasMajority: boolean;
  /** Set while etcd has its alarm NOSPACE. */
  readonly isFull?: boolean;
  readonly members: readonly GroupMember[];
}
