// Locks the directories under the Gluster mounts that Mortar has not made. A lock outlasts its mount, because a client that is cut off
// unmounts itself, which looks like umount. An operator removes it with chattr, and a purge of the package removes all that are recorded.
import { join } from 'node:path';
import { hourMs } from '../../../../shared/lib/time.ts';
import { mostGlusterMounts } from '../../../../shared/model/report/gluster-mount.ts';
import { warnOfFailure } from '../../../../shared/runtime/failures.ts';
import { createPeriodic } from '../../../../shared/runtime/periodic.ts';
import { readFstab } from '../../host/fstab-mounts.ts';
import { isGlusterMount } from '../../host/gluster-source.ts';
import type { HostEdges } from '../../host/host-edges.ts';
import { findOwnUnits, type UnitEdges } from './find-units.ts';
import { createMountPointLocks } from './mount-point-locks.ts';

/** mortar-agent.postrm reads it. */
const recordName = 'locked-mount-points';

/** Places that must be writable after the unmount. They are only locked if fstab has them. */
const temporary = [
  // It has other mount points.
  /^\/mnt$/,
  // Made by mktemp, or by the commands of findings.
  /\/tmp\.[A-Za-z0-9]{10}(\/|$)|^\/run\/mortar-/,
  // Geo-replication.
  /\/gsyncd-aux-mount-|\/mb_hive\//,
  // Container runtimes and OpenStack.
  /\/kubelet\/|^\/var\/lib\/(docker|containers|nova|cinder)\//,
];

export interface OtherLocks {
  /** Checks the mounts in the background. `hasOthers`: whether any of them is not Mortar's. */
  follow(hasOthers: boolean): void;
  hasFiles(at: string): boolean;
  stop(): Promise<void>;
}

export function createOtherLocks(
  edges: UnitEdges &
    Pick<HostEdges, 'clock' | 'log' | 'runCommand' | 'readMounts' | 'fstabPath' | 'stateDirectory'>,
): OtherLocks {
  const locks = createMountPointLocks(edges, join(edges.stateDirectory, recordName));
  /** The ID of the mount on each place. */
  let known = new Map<string, number>();
  const periodic = createPeriodic({
    clock: edges.clock,
    periodMs: hourMs,
    task: lockAll,
    onError: warnOfFailure(edges.log, 'cannot lock the mount points'),
  });

  async function findMounts(): Promise<Map<string, number>> {
    const { visible } = await edges.readMounts();
    // A bind mount of a part stays when its client ends, and gives errors.
    const mounts = visible.filter((mount) => isGlusterMount(mount) && mount.root === '/');
    return new Map(mounts.slice(0, mostGlusterMounts).map(({ mountPoint, id }) => [mountPoint, id]));
  }

  async function lockAll(): Promise<void> {
    const found = await findMounts();
    for (const [at, id] of known) if (found.get(at) !== id) locks.forget(at);
    known = found;
    const due = new Set(found.keys().filter(locks.isDue));
    for (const { at } of await findOwnUnits(edges, due)) due.delete(at);
    if (due.size === 0) return;
    const inFstab = new Set((await readFstab(edges)).map(({ where }) => where.replace(/\/+$/, '')));
    // A declared mount may have been removed meanwhile, with its lock and its unit.
    const still = await findMounts();
    const lasts = (at: string) => inFstab.has(at) || !temporary.some((pattern) => pattern.test(at));
    await locks.lock([...due].filter((at) => still.has(at) && lasts(at)));
  }

  return {
    follow(hasOthers) {
      periodic.trigger();
      if (hasOthers) periodic.start();
    },
    hasFiles: locks.hasFiles,
    stop: periodic.stop,
  };
}
