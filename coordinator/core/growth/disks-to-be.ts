// The disks that a provider could create for each server, and the cluster as it would be with them.
import { sortedByText } from '../../../shared/lib/compare-text.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import type { ProvidedDisk } from '../../../shared/model/plan/provided-disk.ts';
import type { Step, StepOf } from '../../../shared/model/plan/step.ts';
import type { Slot } from '../../../shared/model/report/slot.ts';
import { withinPool } from '../../../shared/model/report/thin-space.ts';
import type { Cluster, ClusterServer, ClusterSlot } from '../cluster/cluster.ts';
import { slotsOfServer } from '../cluster/cluster-index.ts';
import { filesystemToBe } from '../cluster/disks/blank-disk.ts';
import { type DiskSupply, existingDisks } from '../cluster/disks/disk-supply.ts';
import { limitOf, thinPoolNamed } from '../cluster/space/thin-pools.ts';
import type { State } from '../cluster/state.ts';

export type NewDisk = StepOf<'provide-disk'> & { readonly sizeBytes: number };

/**
 * The steps that provide `servers` with as many disks as allowed. A disk that was requested without a known result comes first, with its
 * own name, because it may exist already. It follows the current settings, which may have been corrected since.
 */
export function disksFor(
  state: State,
  cluster: Cluster,
  servers: readonly ClusterServer[],
  { sizeBytes, disksPerServer, volumeGroup, thinPool, listed }: DiskSupply,
): NewDisk[] {
  return servers.flatMap((owner) => {
    const { name: server, gluster } = owner;
    if (gluster === null) return [];
    if (thinPool !== undefined && thinPoolNamed(owner, thinPool) === undefined) return [];
    const own = existingDisks(state).filter((disk) => disk.server === server);
    const requested = own
      .filter((disk) => disk.state === 'requested')
      .map(({ name, mountPoint }) => {
        // One that exists keeps its size: not every provider can enlarge it.
        const listedBytes = listed?.disks.find((disk) => disk.name === name)?.sizeBytes || sizeBytes;
        return { name, mountPoint, sizeBytes: Math.min(sizeBytes, listedBytes), volumeGroup };
      });
    // The UUID distinguishes clusters that use the same provider.
    const prefix = `mortar-${server.split('.')[0]?.slice(0, 30)}-${gluster.uuid.slice(0, 8)}-`;
    const taken = new Set([
      ...(state.providedDisks?.keys() ?? []),
      ...(listed?.disks ?? []).map(({ name }) => name),
    ]);
    const paths = new Set(slotsOfServer(cluster, server).map(({ slot }) => slot.path));
    const fresh: typeof requested = [];
    for (let n = 1; own.length + fresh.length < disksPerServer; n += 1) {
      const name = `${prefix}${n}`;
      const mountPoint = `/bricks/mortar-${n}` as AbsolutePath;
      if (!taken.has(name) && !paths.has(mountPoint))
        fresh.push({ name, mountPoint, sizeBytes, volumeGroup });
    }
    return [...requested, ...fresh].map((disk) => ({
      kind: 'provide-disk',
      server,
      ...disk,
      ...(thinPool && { thinPool }),
    }));
  });
}

/** The total size of the disks that `steps` provide, in bytes. */
export function bytesOf(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + (step.kind === 'provide-disk' ? (step.sizeBytes ?? 0) : 0), 0);
}

/** `cluster` as it will be when `disks` have appeared, blank. */
export function withDisks(
  cluster: Cluster,
  disks: readonly (Pick<NewDisk, 'server' | 'mountPoint' | 'sizeBytes' | 'thinPool'> & {
    readonly sectorBytes?: number | undefined;
  })[],
): Cluster {
  const slots = disks.flatMap(
    ({ server, mountPoint, sizeBytes, thinPool, sectorBytes }, index): ClusterSlot[] => {
      const owner = cluster.servers.find(({ name }) => name === server);
      const slot: Slot = {
        path: mountPoint,
        mountPoint,
        tags: [],
        problem: null,
        entries: [],
        disk: {
          device: '/dev/new' as AbsolutePath,
          hasPartition: false,
          state: 'blank',
          sentence: 'a new disk',
          // No real device has the major number 0.
          deviceNumber: `0:${cluster.slots.length + index}`,
          sizeBytes,
          serial: null,
          ...(sectorBytes && { sectorBytes }),
        },
      };
      const whole = filesystemToBe(slot);
      const pool = thinPoolNamed(owner, thinPool ?? '');
      const filesystem = whole && pool ? withinPool({ ...whole, thinPool: limitOf(pool) }) : whole;
      return [{ server, slot, tags: owner?.tags ?? [], filesystem, isFresh: true, bricks: [] }];
    },
  );
  return {
    ...cluster,
    slots: sortedByText([...cluster.slots, ...slots], ({ server, slot }) => `${server} ${slot.path}`),
  };
}

/** `state` as it will be when the provider has attached `disks`. Their names stand in for the serial numbers. */
export function withProvided(state: State, disks: readonly NewDisk[], now: number): State {
  const provided = disks.map(({ kind: _, ...disk }): [string, ProvidedDisk] => [
    disk.name,
    { ...disk, state: 'attached', changedAt: now, device: null, serial: disk.name },
  ]);
  return { ...state, providedDisks: new Map([...(state.providedDisks ?? []), ...provided]) };
}
