// Represents a volume that does not exist yet as one without bricks in the pool of a server. This way the checks and placement for growing
// volumes work for it too.
import type { ServerName, VolumeId, VolumeName } from '../../../shared/model/names.ts';
import type { VolumeKind } from '../../../shared/model/volume/volume.ts';
import type { VolumeCounts } from '../../../shared/model/volume/volume-type.ts';
import type { ClusterVolume } from '../cluster/cluster.ts';
import type { WantedOption } from '../cluster/declared-options.ts';

/** No real volume has this id. */
const noId = '00000000-0000-0000-0000-000000000000' as VolumeId;

/** The volume with these counts and options, known only to `server` and therefore in its pool. */
export function volumeToBe(
  name: VolumeName,
  counts: VolumeCounts,
  server: ServerName,
  options: readonly WantedOption[] = [],
): ClusterVolume {
  const { replicaCount, arbiterCount, disperseCount, redundancyCount } = counts;
  return {
    volume: {
      id: noId,
      name,
      kind: kindOf(counts),
      status: 'created',
      bricks: [],
      unsupported: [],
      options: Object.fromEntries(options.map(({ option, value }) => [option, value])),
      replicaCount,
      arbiterCount,
      disperseCount,
      redundancyCount,
      rebalance: { taskId: null, status: 'not-started', failures: 0, skipped: 0 },
      version: null,
      checksum: null,
    },
    knownBy: [server],
    isConsistent: true,
    subvolumes: [],
    fullest: null,
    space: { subvolumes: 0, bricks: 0, sizeBytes: 0, freeBytes: 0 },
    quota: { kind: 'none' },
    mounted: null,
  };
}

export function kindOf({ replicaCount, arbiterCount, disperseCount }: VolumeCounts): VolumeKind {
  if (disperseCount > 0) return 'disperse';
  if (arbiterCount > 0) return 'arbiter';
  return replicaCount > 1 ? 'replicate' : 'distribute';
}
