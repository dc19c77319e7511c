// The view of one server's glusterd of itself, its peers and the volumes. It is read without a cluster-wide lock.

import { type Static, Type } from 'typebox';
import { AbsolutePath, PeerUuid, VolumeId, VolumeName } from '../names.ts';
import { Nullable, OneOf } from '../schema.ts';
import { Volume } from '../volume/volume.ts';
import { FoundFiles } from './brick-walk.ts';
import { DamagedFiles } from './damaged-files.ts';
import { DirectoryJob } from './directory-job.ts';
import { BrickMove, DoubtfulFile, mostDoubtfulFiles, UnsettledMove } from './moves.ts';
import { BrickScrub } from './scrub.ts';

/** The directory with glusterd's configuration. */
export const glusterdStore = '/var/lib/glusterd';

export const Peer = Type.Object({
  uuid: PeerUuid,
  /** All names of the peer on this server, the primary one first. */
  hostNames: Type.Array(Type.String({ maxLength: 253 }), { minItems: 1, maxItems: 64 }),
  /** The first name with its original capital letters, if it has any. glusterd sometimes compares names case-sensitively. */
  writtenAs: Type.Optional(Type.String({ maxLength: 253 })),
  isConnected: Type.Boolean(),
  /** Only "Peer in Cluster" is a full member. A rejected or partially probed peer may still be connected. */
  isMember: Type.Boolean(),
  state: Type.String({ maxLength: 128 }),
});
export type Peer = Static<typeof Peer>;

/** The maximum number of peers, and of volumes, in a report. */
export const mostEntries = 1000;

/** An unreadable peer or volume: the known values and the reason. */
export const Unread = Type.Object({
  kind: OneOf(['peer', 'volume']),
  /** Null if the name or the UUID itself is unreadable. */
  name: Nullable(Type.String({ minLength: 1, maxLength: 255 })),
  id: Nullable(Type.String({ minLength: 1, maxLength: 64 })),
  problem: Type.String({ maxLength: 512 }),
  /** The number of bricks that glusterd lists, if its clients get fewer. The rest of such a volume can still be in `volumes`. */
  listedBrickCount: Type.Optional(Type.Integer({ minimum: 1 })),
});
export type Unread = Static<typeof Unread>;

/** A brick of this server whose rebalance or removal was interrupted, until it is known to have no half-moved files. */
const InterruptedMove = Type.Object({
  volumeId: VolumeId,
  path: AbsolutePath,
  /** Null until the search for them has ended. */
  halfMoved: Nullable(FoundFiles),
  damaged: Type.Optional(DamagedFiles),
  /** Why the last read of the brick failed; null if it did not. */
  problem: Nullable(Type.String({ maxLength: 512 })),
});
export type InterruptedMove = Static<typeof InterruptedMove>;

/** What is wrong with one set of the TLS files of GlusterFS on this server. */
const TlsProblem = Type.Object({
  /** Whether new connections still work. */
  isUsable: Type.Boolean(),
  sentence: Type.String({ maxLength: 1024 }),
  /** The volumes that use these files, with or without a brick on this server. */
  volumes: Type.Array(VolumeName, { maxItems: mostEntries }),
  /** Whether connections to glusterd use them. */
  isOfGlusterd: Type.Boolean(),
});
export type TlsProblem = Static<typeof TlsProblem>;

export const Gluster = Type.Object({
  uuid: PeerUuid,
  version: Type.String({ maxLength: 64 }),
  opVersion: Type.Integer({ minimum: 1 }),
  /** cluster.server-quorum-ratio. Missing if it is not set. */
  quorumPercent: Type.Optional(Type.Number({ minimum: 0, maximum: 100 })),
  /** All other members as this server sees them, without the server itself. */
  peers: Type.Array(Peer, { maxItems: mostEntries }),
  volumes: Type.Array(Volume, { maxItems: mostEntries }),
  /** Missing if there are none. */
  interruptedMoves: Type.Optional(Type.Array(InterruptedMove, { minItems: 1, maxItems: mostEntries })),
  /** Missing as above. */
  directoryJobs: Type.Optional(Type.Array(DirectoryJob, { minItems: 1, maxItems: mostEntries })),
  /** Missing as above. */
  moves: Type.Optional(Type.Array(BrickMove, { minItems: 1, maxItems: mostEntries })),
  /** The newest of the last week. Missing as above. */
  doubtfulFiles: Type.Optional(Type.Array(DoubtfulFile, { minItems: 1, maxItems: mostDoubtfulFiles })),
  /** Missing as above. */
  unsettledMoves: Type.Optional(Type.Array(UnsettledMove, { minItems: 1, maxItems: mostDoubtfulFiles })),
  /** Missing as above. */
  scrubs: Type.Optional(Type.Array(BrickScrub, { minItems: 1, maxItems: mostEntries })),
  /** Missing as above. */
  tlsProblems: Type.Optional(Type.Array(TlsProblem, { minItems: 1, maxItems: mostEntries + 1 })),
  /**
   * Whether the quota daemon of this server is running, which it only needs while a volume has a quota. Missing if glusterd does not report
   * it.
   */
  isQuotaServed: Type.Optional(Type.Boolean()),
  /**
   * Unreadable peers and volumes. Missing if there are none.
   */
  unread: Type.Optional(Type.Array(Unread, { minItems: 1, maxItems: 2 * mostEntries })),
  /**
   * Why `gluster get-state` failed, in which case the data comes from another source. Missing if it succeeded.
   */
  stateProblem: Type.Optional(Type.String({ maxLength: 1024 })),
});
export type Gluster = Static<typeof Gluster>;
