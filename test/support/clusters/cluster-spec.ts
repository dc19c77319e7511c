// The short description of a cluster from which tests build its reports.

import type { BrickQuota, BrickShare } from '../../../shared/model/report/brick.ts';
import type { Gluster } from '../../../shared/model/report/gluster.ts';
import type { Volume, VolumeKind } from '../../../shared/model/volume/volume.ts';
import type { DiskSpec } from './disk-spec.ts';

export interface VolumeSpec {
  kind: VolumeKind;
  /** Members of a subvolume: the replica or disperse count, including an arbiter. */
  members?: number;
  redundancy?: number;
  /** `server:disk/directory` in Gluster's order. */
  bricks: string[];
  /** Host names that Gluster uses for bricks, if they differ from the server names. */
  hosts?: Record<string, string>;
  status?: Volume['status'];
  rebalance?: Partial<Volume['rebalance']>;
  leaving?: string[];
  unsupported?: Volume['unsupported'];
  options?: Record<string, string>;
  /** Open to all hosts as GlusterFS creates it, and not on purpose. */
  isUndeclaredOpen?: true;
  /** storage.reserve: less than a byte by default, so that tests have round numbers; null if it is not set. */
  reserve?: string | null;
  /** The quota on the root that each brick reports; if omitted, the agents do not support it. */
  quota?: BrickQuota | null;
  /** The shares that each brick reports. */
  shares?: BrickShare[];
}

/** Servers by name with their disks by name (mounted at /bricks/<disk>), and volumes by name. */
export interface ClusterSpec {
  servers: Record<string, Record<string, DiskSpec>>;
  volumes: Record<string, VolumeSpec>;
  /** Zones and own tags of the servers, by name. */
  zones?: Record<string, string>;
  tags?: Record<string, string[]>;
  /** The servers of each pool, if there are several. A server that is not listed is alone. */
  pools?: string[][];
  /** Servers whose glusterd is not running. */
  withoutGlusterd?: string[];
  /** What each server reports about its rebalances, by its name. */
  moves?: Record<string, Pick<Gluster, 'moves' | 'doubtfulFiles' | 'unsettledMoves'>>;
}
