// One pool with Mortar for the files of the project `lab-shared`, which run in turn in one process. Each file gets three healthy servers
// with two empty slots each. The coordinator keeps its plans and policies, so the files must give their volumes different names.
import { test as plainTest } from 'vitest';
import { type MortarLab, startMortarLab } from '../../mortar.ts';

/** Like the `test` of vitest, with the pool as `pool` in the context of tests and of `test.beforeAll`. */
export const test = plainTest
  // biome-ignore lint/correctness/noEmptyPattern: vitest reads the dependencies of a fixture from this pattern
  .extend('owner', { scope: 'worker' }, ({}, { onCleanup }) => {
    const owner = createPoolOwner();
    onCleanup(owner.stop);
    return owner;
  })
  .extend('pool', { scope: 'file' }, ({ owner }, { onCleanup }) => {
    onCleanup(owner.release);
    return owner.acquire();
  });

interface PoolOwner {
  acquire(): Promise<MortarLab>;
  /** Throws if the pool cannot be restored. The next file then gets a new one. */
  release(): Promise<void>;
  stop(): Promise<void>;
}

function createPoolOwner(): PoolOwner {
  let pool: MortarLab | null = null;
  const stop = async (): Promise<void> => {
    await pool?.stop();
    pool = null;
  };
  return {
    async acquire() {
      pool ??= await startMortarLab({ name: 'shared', servers: 3, diskSizeBytes: 640 * 1024 ** 2 });
      return pool;
    },
    async release() {
      try {
        if (pool !== null) await restore(pool);
      } catch (error) {
        await stop();
        throw error;
      }
    },
    stop,
  };
}

/** Deletes all volumes and empties the slots. Resolves when the coordinator knows no volume and finds nothing wrong. */
async function restore(pool: MortarLab): Promise<void> {
  const onAll = (script: string) => Promise.all(pool.lab.servers.map((server) => server.sh(script)));
  await onAll('umount --all --lazy --types fuse.glusterfs');
  await pool.lab.server(1).sh(`for volume in $(ls /var/lib/glusterd/vols); do
    gluster --mode=script volume stop $volume force || true
    gluster --mode=script volume delete $volume
  done`);
  await onAll(`find ${pool.slots.join(' ')} -mindepth 1 -delete`);
  await pool.until('a healthy pool without volumes', async () => {
    const [volumes, health] = await Promise.all([pool.get('/v1/volumes'), pool.get('/v1/health')]);
    if (health.status !== 'ok') throw new Error(JSON.stringify(health));
    return volumes.items.length === 0;
  });
}
