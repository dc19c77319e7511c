// Finds the blank disks with which a volume without a free slot could be expanded. The expansion is planned as if they were slots, so
// zones, tags, sizes and the number of servers count as they will later.
import type { AbsolutePath, ServerName } from '../../../shared/model/names.ts';
import { isMadeByKernel, leastDiskBytes, type SeenDisk } from '../../../shared/model/report/disk.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { freeDisks } from '../cluster/disks/server-disks.ts';
import { offersOf } from './choose-disks.ts';
import { withDisks } from './disks-to-be.ts';
import { planGrowth } from './plan-growth.ts';
import type { Growth } from './size-growth.ts';

/** The disks that the expansion would use, as `alpha:/dev/sdb`; empty if all blank disks together are not enough. */
export function offerBlankDisks(growth: Growth): string[] {
  const { cluster } = growth;
  for (const offered of offersOf(advisableDisks(cluster), cluster)) {
    const found = planGrowth({ ...growth, cluster: withDisks(cluster, offered), isExplained: false });
    if (found.kind !== 'planned') continue;
    const used = new Set(
      found.plan.steps.flatMap((step) =>
        step.kind === 'format-disk' ? `${step.server}:${step.mountPoint}` : [],
      ),
    );
    return offered
      .filter(({ server, mountPoint }) => used.has(`${server}:${mountPoint}`))
      .map(({ server, device }) => `${server}:${device}`);
  }
  return [];
}

interface BlankDisk extends Pick<SeenDisk, 'device' | 'sizeBytes'> {
  readonly sectorBytes: number | undefined;
  readonly server: ServerName;
  readonly mountPoint: AbsolutePath;
}

/** The blank disks that could become slots, each with a mount point that stands in for the real one. */
export function advisableDisks(cluster: Cluster): BlankDisk[] {
  return cluster.servers
    .filter(({ isFresh, role }) => isFresh && role === 'server')
    .flatMap((server) =>
      freeDisks(server, cluster)
        .filter(isAdvisable)
        .map(({ device, sizeBytes, sectorBytes }) => {
          const mountPoint = `/blank${device}` as AbsolutePath;
          return { server: server.name, device, sizeBytes, sectorBytes, mountPoint };
        }),
    );
}

function isAdvisable({ device, sizeBytes, smart }: SeenDisk): boolean {
  const hasDefects = smart?.health === 'warning' || smart?.health === 'failing';
  return !isMadeByKernel(device) && sizeBytes >= leastDiskBytes && !hasDefects;
}
