// How the clients of a scenario fill its volumes, and the room that they have left.
import { present } from '../../shared/lib/assert.ts';
import { isWithin } from '../../shared/lib/mount-table.ts';
import { freeShareOf, newestConfig } from './gluster/clients.ts';
import { owedBytes } from './gluster/copies.ts';
import { type Disk, freeBytesOf } from './gluster/disk.ts';
import type { SimulatedPool } from './gluster/pool.ts';
import { brickName, subvolumesOf } from './gluster/volume-config.ts';
import type { Scenario } from './scenario.ts';
import type { Truth } from './truth.ts';
import type { World } from './world.ts';

/** Clients leave at least this share of each disk free. */
const fullestShare = 0.03;

export function useVolumes(
  scenario: Scenario,
  pool: SimulatedPool,
): Pick<World, 'write'> & Pick<Truth, 'roomOf'> {
  return {
    write(volume, share) {
      const config = newestConfig(pool.world, volume);
      if (config === null) return;
      const sets = subvolumesOf(config);
      const volumes = scenario.volumes.map(({ name }) => name);
      const owed = owedBytes(pool.world, volumes);
      for (const set of sets) {
        const sizes = set.map(({ host, path }) => diskAt(pool, host, path).sizeBytes);
        const bytes = Math.floor(share * Math.min(...sizes));
        // A completely full disk cannot be healed without an operator who frees space, which is not tested here.
        const isTight =
          sets.some((each) => freeShareOf(pool.world, config, each, bytes) < fullestShare) ||
          [...owed].some(([disk, due]) => freeBytesOf(disk) - due - bytes < fullestShare * disk.sizeBytes);
        if (!isTight) pool.clients.write(volume, bytes);
      }
    },
    roomOf(volume) {
      const config = newestConfig(pool.world, volume);
      if (config === null) return [];
      const layout = pool.world.layouts.get(config.id);
      return subvolumesOf(config).map((set) => ({
        brick: brickName(present(set[0], 'a brick')),
        freeShare: freeShareOf(
          pool.world,
          config,
          set.filter(({ isArbiter }) => !isArbiter),
          0,
        ),
        getsNewFiles: set.some((brick) => layout?.has(brickName(brick)) && !brick.isDecommissioned),
      }));
    },
  };
}

function diskAt(pool: SimulatedPool, server: string, path: string): Disk {
  const { mountedAtBoot } = pool.server(server).daemon.machine;
  const mount = mountedAtBoot.find(({ mountPoint }) => mountPoint !== '/' && isWithin(path, mountPoint));
  return present(mount, `a mount for ${server}:${path}`).disk;
}
