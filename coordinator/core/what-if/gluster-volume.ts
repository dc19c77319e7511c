// Converts a described volume to Gluster's format, as `gluster volume info` would show it.

import type { VolumeId } from '../../../shared/model/names.ts';
import { ownHostsOption } from '../../../shared/model/volume/unsettable-options.ts';
import type { Volume, VolumeBrick } from '../../../shared/model/volume/volume.ts';
import { type Shape, shapeOf } from '../placement/brick-set.ts';
import type { DescribedVolume } from './described-cluster.ts';

/** Earlier changes to the volume other than to its bricks. */
interface Past {
  readonly rebalances: number;
  readonly options: Readonly<Record<string, string>>;
}

/** The volume with these bricks, after these changes. */
export function glusterVolume(
  { name, kind, members, redundancy, shares }: DescribedVolume,
  id: VolumeId,
  bricks: VolumeBrick[],
  { rebalances, options }: Past,
): Volume {
  const isDisperse = kind === 'disperse';
  return {
    id,
    name,
    kind,
    status: 'started',
    bricks,
    unsupported: [],
    options: {
      // The value after every plan that moves files (plans/move-steps.ts).
      'cluster.lookup-optimize': 'off',
      // Who may mount it has no effect on its growth.
      [ownHostsOption]: '*',
      ...(shares.length === 0 ? {} : { 'features.quota': 'on', 'performance.aggregate-size': '0' }),
      ...options,
    },
    replicaCount: isDisperse ? 1 : members,
    arbiterCount: kind === 'arbiter' ? 1 : 0,
    disperseCount: isDisperse ? members : 0,
    redundancyCount: redundancy,
    rebalance: {
      taskId: rebalances === 0 ? null : `task-${rebalances}`,
      status: rebalances === 0 ? 'not-started' : 'completed',
      failures: 0,
      skipped: 0,
      bytes: 0,
    },
    version: 2 + bricks.length + rebalances,
    checksum: 1000 + bricks.length + rebalances,
  };
}

/** The shape of a described volume's subvolumes. */
export function shapeOfDescribed(volume: DescribedVolume): Shape {
  return shapeOf(glusterVolume(volume, '' as VolumeId, [], { rebalances: 0, options: {} }));
}
