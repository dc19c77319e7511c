// Groups the bricks of online servers that have lost their disk. Findings and repairs are about the disk, however many bricks it has.
import { memoize } from '../../../../shared/lib/memoize.ts';
import { isWithin } from '../../../../shared/lib/mount-table.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import { isDead, type LostDisk } from '../../../../shared/model/report/lost-disk.ts';
import { seen } from '../../../../shared/model/report/section.ts';
import { isBlankDisk, type Slot } from '../../../../shared/model/report/slot.ts';
import {
  bricksOf,
  type Cluster,
  type ClusterBrick,
  type ClusterServer,
  type ClusterVolume,
} from '../cluster.ts';

export interface BrickOfDisk {
  readonly volume: ClusterVolume;
  readonly member: ClusterBrick;
}

export interface DiskWithBricks {
  /** `gluster1:/bricks/b1` */
  readonly subject: string;
  readonly server: ClusterServer;
  readonly mountPoint: AbsolutePath;
  /** Undefined if the agent has never seen the disk. */
  readonly lost: LostDisk | undefined;
  /** Whether it has failed, is missing, or a blank disk is declared instead. Otherwise it only needs to be mounted. */
  readonly isDead: boolean;
  readonly bricks: readonly BrickOfDisk[];
}

/** By subject. */
export const lostDisks = memoize((cluster: Cluster): ReadonlyMap<string, DiskWithBricks> => {
  const disks = new Map<string, DiskWithBricks>();
  for (const volume of cluster.volumes) {
    for (const member of bricksOf(volume)) {
      const disk = lostDiskOf(member);
      if (disk === null) continue;
      const bricks = [...(disks.get(disk.subject)?.bricks ?? []), { volume, member }];
      disks.set(disk.subject, { ...disk, bricks });
    }
  }
  return disks;
});

/** Null if the brick has its disk, or if that is unknown. */
export function lostDiskOf({
  server,
  seen: brick,
  isUp,
}: ClusterBrick): Omit<DiskWithBricks, 'bricks'> | null {
  if (isUp !== false || brick === null || server?.isFresh !== true) return null;
  const lost = brick.lostDisk;
  const slot = seen(server.state.report.sections.slots)?.find(
    (each) => isWithin(brick.path, each.mountPoint) && isUnmounted(each, server),
  );
  const mountPoint = lost?.mountPoint ?? brick.missingDisk ?? slot?.mountPoint;
  if (mountPoint === undefined) return null;
  const isSuperseded = slot?.mountPoint === mountPoint && isBlankDisk(slot);
  return {
    subject: `${server.name}:${mountPoint}`,
    server,
    mountPoint,
    lost,
    isDead: isDead(lost) || isSuperseded,
  };
}

function isUnmounted(slot: Slot, { filesystems }: ClusterServer): boolean {
  if (filesystems.some(({ mountPoint }) => mountPoint === slot.mountPoint)) return false;
  return isBlankDisk(slot) || slot.problem?.code === 'unmounted';
}
