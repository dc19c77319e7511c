// Classifies error messages of Gluster. The text is used because opErrno is 30800 for almost all errors. The order matters: there may be
// one line per failing server, and the most cautious match of any line wins.

export type RefusalKind =
  /** The change may have happened on some or all servers. Check every server first. */
  | 'uncertain'
  /** Another transaction holds the lock, or a daemon is starting. Nothing happened; retry later. */
  | 'busy'
  /** glusterd is not running, or died during the request, or the caller is not root. The CLI prints the same text for all three. */
  | 'daemon-down'
  /** The requested state exists already, or seems to. */
  | 'already'
  /** The brick's directory belongs to a known brick, or lies inside or around one. */
  | 'brick-in-use'
  /** The brick's directory has a volume ID: it was a brick before, or a refused attempt marked it. */
  | 'brick-marked'
  | 'unknown-volume'
  /** A host or brick is offline, a peer is joining or leaving, or the pool has lost quorum. */
  | 'peer-unavailable'
  /** A rebalance or remove-brick is running on the volume, or has not moved all files yet. */
  | 'task-running'
  /** Nothing happened, and a retry will not help. */
  | 'refused';

const kinds: readonly (readonly [RegExp, RefusalKind])[] = [
  // Gluster does not roll back. A failed commit left the brick on one server and not on the others.
  [
    /Commit failed|Post Validation failed|Unlocking failed|Request timed out|Failed to create volume files/i,
    'uncertain',
  ],
  // A brick or the rebalance process did not respond on one server, for example just after its start. Other servers may have applied the
  // change.
  [/Brick ops failed on|brick op '.+' failed/i, 'uncertain'],
  [/Another transaction (is|could be) in progress|Locking failed on|Failed to get lock/i, 'busy'],
  // Each change of a brick restarts that daemon.
  [/Self-heal daemon is not running/i, 'busy'],
  [/Connection failed\. Please check if gluster daemon is operational/i, 'daemon-down'],
  [/Volume (\S+ )?does not exist|Unable to get volinfo for volume name/i, 'unknown-volume'],
  [/may be containing or be contained by an existing brick/i, 'brick-in-use'],
  [/is already part of a volume/i, 'brick-marked'],
  [
    /(rebalance|remove-brick|migration) is in progress|task (on volume \S+ )?is not yet committed|earlier remove-brick task exists/i,
    'task-running',
  ],
  [
    /not connected|is not in 'Peer in Cluster' state|quorum (is )?not met|is (probably )?(down|disconnected)|found (dead|stopped) brick|is already being detached/i,
    'peer-unavailable',
  ],
  [/Rebalance on \S+ is already started|Volume \S+ already (exists|started|stopped)/i, 'already'],
];

/** Classifies `text`, which is opErrstr or plain text of the CLI. */
export function classifyError(text: string): RefusalKind {
  return kinds.find(([pattern]) => pattern.test(text))?.[1] ?? 'refused';
}
