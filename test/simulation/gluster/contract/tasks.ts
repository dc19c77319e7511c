// The contract: fix-layout, rebalance, remove-brick, and the status that each server reports.
import { expect } from 'vitest';
import { parseCutState } from '../../../../agent/privileged/gluster/parse-get-state.ts';
import { parseNodeState } from '../../../../agent/privileged/gluster/parse-store.ts';
import {
  bricks,
  type ContractCase,
  type ContractPool,
  change,
  dumpState,
  generation,
  must,
  onAll,
  refused,
  stateOfVolume,
  until,
  volumeInfo,
} from './contract-pool.ts';

export const taskCases: readonly ContractCase[] = [
  {
    name: 'a rebalance that was never started has no id, and a volume of one subvolume has none to start',
    async run(pool) {
      await refused(
        pool,
        1,
        'volume rebalance dist status',
        'refused',
        /^Rebalance not started for volume dist\.$/,
      );
      await refused(
        pool,
        1,
        'volume rebalance rep fix-layout start',
        'refused',
        /not a distribute volume or contains only 1 brick/,
      );
      expect((await stateOfVolume(pool, 1, 'dist')).rebalance).toMatchObject({
        id: null,
        status: 'not-started',
      });
    },
  },
  {
    name: 'a fix-layout is started once, holds the volume’s lock while servers sleep, and ends on each server with bricks',
    async run(pool) {
      await must(pool, 1, `volume create two ${bricks(pool, [1, 2], '/b/b/two')}`);
      await must(pool, 1, 'volume start two');
      const start = must(pool, 1, 'volume rebalance two fix-layout start');
      await pool.pause(2_500);
      await refused(
        pool,
        3,
        'volume set two cluster.min-free-disk 11%',
        'busy',
        /Locking failed on|Another transaction is in progress/,
      );
      await must(pool, 3, 'volume set arb cluster.min-free-disk 11%');
      const { taskId } = await start;
      expect(taskId).toMatch(/^[0-9a-f-]{36}$/);
      await untilEnded(pool, 'two', [1, 2]);
      for (const server of [1, 2]) {
        expect((await stateOfVolume(pool, server, 'two')).rebalance).toMatchObject({
          id: taskId,
          status: 'completed',
        });
      }
      // A server without a brick of the volume has the ID, but never has work to do.
      expect((await stateOfVolume(pool, 3, 'two')).rebalance).toMatchObject({
        id: taskId,
        status: 'not-started',
      });
      expect(await statusRows(pool, 'volume rebalance two status')).toEqual([
        'fix-layout completed',
        'fix-layout completed',
      ]);
    },
  },
  {
    name: 'an add-brick leaves the old task as it is, and the next start has another id',
    async run(pool) {
      const before = (await stateOfVolume(pool, 1, 'two')).rebalance;
      await must(pool, 1, `volume add-brick two ${bricks(pool, [3], '/b/b/two')}`);
      expect((await stateOfVolume(pool, 1, 'two')).rebalance).toEqual(before);
      const generationBefore = await generation(pool, 1, 'two');
      const { taskId } = await must(pool, 1, 'volume rebalance two start');
      expect(taskId).not.toBe(before.id);
      expect(await generation(pool, 1, 'two')).toEqual(generationBefore);
      await untilEnded(pool, 'two', [1, 2, 3]);
      expect(await statusRows(pool, 'volume rebalance two status')).toEqual([
        'completed',
        'completed',
        'completed',
      ]);
    },
  },
  {
    name: 'a rebalance that was stopped is one that was never started',
    async run(pool) {
      await must(pool, 1, 'volume rebalance two stop');
      await refused(pool, 1, 'volume rebalance two status', 'refused', /^Rebalance not started/);
      expect((await stateOfVolume(pool, 2, 'two')).rebalance.id).toBe(null);
    },
  },
  {
    name: 'bricks are removed as whole sets, which are named as they are',
    async run(pool) {
      const remove = (words: string, kind: string, text: RegExp) =>
        refused(pool, 1, `volume remove-brick ${words}`, kind, text);
      const own = bricks(pool, [3], '/b/b/two');
      await remove(`two ${own}`, 'refused', /Usage:/);
      await remove(`two ${bricks(pool, [3], '/b/b/none')} start`, 'refused', /^Incorrect brick/);
      await remove(`nope ${own} start`, 'unknown-volume', /does not exist/);
      await remove(
        `rep ${bricks(pool, [1], '/b/b/rep')} start`,
        'refused',
        /^Removing bricks from replicate configuration is not allowed without reducing replica count/,
      );
      await remove(`two ${own} status`, 'refused', /^remove-brick not started for volume two\.$/);
      await remove(`two ${own} commit`, 'refused', /^Brick \S+ is not decommissioned/);
    },
  },
  {
    name: 'a brick that is being removed blocks other tasks until it is stopped or committed',
    async run(pool) {
      const own = bricks(pool, [3], '/b/b/two');
      const before = await generation(pool, 1, 'two');
      await pool.writeFiles('two', 30);
      const start = await change(pool, 1, `volume remove-brick two ${own} start`);
      expect(start).toMatchObject({ ok: true });
      expect((await generation(pool, 2, 'two')).version).toBe(before.version + 1);
      await refused(
        pool,
        1,
        `volume remove-brick two ${bricks(pool, [2], '/b/b/two')} start`,
        'task-running',
        /^An earlier remove-brick task exists/,
      );
      await refused(pool, 1, 'volume rebalance two start', 'task-running', /not yet committed/);
      await untilEnded(pool, 'two', [3]);
      const { rebalance } = await stateOfVolume(pool, 1, 'two');
      expect(rebalance).toMatchObject({
        id: (await stateOfVolume(pool, 3, 'two')).rebalance.id,
        status: 'not-started',
      });
      expect(await statusRows(pool, `volume remove-brick two ${own} status`)).toEqual(['completed']);
      await must(pool, 1, `volume remove-brick two ${own} stop`);
      expect((await stateOfVolume(pool, 3, 'two')).rebalance.id).toBe(null);
      expect((await volumeInfo(pool, 1, 'two')).bricks).toHaveLength(3);
    },
  },
  {
    name: 'a removed brick is gone from the volume, and its directory is marked for ever',
    async run(pool) {
      const own = bricks(pool, [3], '/b/b/two');
      await must(pool, 1, `volume remove-brick two ${own} start`);
      await untilEnded(pool, 'two', [3]);
      await must(pool, 1, `volume remove-brick two ${own} commit`);
      await onAll(async (server) => {
        expect((await volumeInfo(pool, server, 'two')).bricks).toHaveLength(2);
        expect((await stateOfVolume(pool, server, 'two')).rebalance.id).toBe(null);
      });
      await refused(
        pool,
        1,
        `volume remove-brick two ${own} status`,
        'refused',
        /Incorrect brick|not started/,
      );
      await refused(pool, 1, `volume add-brick two ${own}`, 'brick-marked', /is already part of a volume/);
    },
  },
  {
    name: 'a replica set is removed as a whole, by all of its servers, and its files are on the others',
    async run(pool) {
      const [first, second] = ['/b/b/six', '/b/c/six'].map((path) => bricks(pool, [1, 2, 3], path));
      await must(pool, 1, `volume create six replica 3 ${first} ${second}`);
      await must(pool, 1, 'volume start six');
      await pool.writeFiles('six', 12);
      const mixed = `${bricks(pool, [1, 2], '/b/b/six')} ${bricks(pool, [3], '/b/c/six')}`;
      await refused(
        pool,
        1,
        `volume remove-brick six ${mixed} start`,
        'refused',
        /^Bricks not from same subvol/,
      );
      await must(pool, 1, `volume remove-brick six ${second} start`);
      await untilEnded(pool, 'six', [1, 2, 3]);
      const rows = await statusRows(pool, `volume remove-brick six ${second} status`);
      expect(rows).toEqual(['completed', 'completed', 'completed']);
      await must(pool, 1, `volume remove-brick six ${second} commit`);
      const { bricks: left, replicaCount } = await volumeInfo(pool, 2, 'six');
      expect([replicaCount, left.map(({ path }) => path)]).toEqual([3, ['/b/b/six', '/b/b/six', '/b/b/six']]);
      // Only Gluster's own files remain.
      await onAll(async (server) => {
        const behind = await pool.list(server, '/b/c/six');
        expect(behind.filter((name) => !name.startsWith('.glusterfs'))).toEqual([]);
      });
    },
  },
  {
    name: 'get-state fails once a brick of a rebalanced volume was replaced or reset, and until it is rebalanced again',
    async run(pool) {
      const [, , three] = pool.hosts;
      const [first, second] = ['/b/b/wide', '/b/c/wide'].map((path) => bricks(pool, [1, 2, 3], path));
      await must(pool, 1, `volume create wide replica 3 ${first} ${second}`);
      await must(pool, 1, 'volume start wide');
      const { taskId } = await must(pool, 1, 'volume rebalance wide fix-layout start');
      await untilEnded(pool, 'wide', [1, 2, 3]);
      await must(pool, 1, `volume replace-brick wide ${three}:/b/c/wide ${three}:/b/c/wide2 commit force`);
      await failsEverywhere(pool, taskId ?? '');
      const word = 'reset due to replace-brick';
      expect(await statusRows(pool, 'volume rebalance wide status')).toEqual([word, word, word]);
      const brick = `${three}:/b/c/wide2`;
      await must(pool, 1, `volume reset-brick wide ${brick} start`);
      await must(pool, 1, `volume reset-brick wide ${brick} ${brick} commit force`);
      await failsEverywhere(pool, taskId ?? '');
      await must(pool, 1, 'volume rebalance wide fix-layout start');
      await untilEnded(pool, 'wide', [1, 2, 3]);
    },
  },
];

/** get-state fails at the volume after it has written all peers; the other sources still work. */
async function failsEverywhere(pool: ContractPool, taskId: string): Promise<void> {
  await onAll(async (server) => {
    const { text, problem } = await dumpState(pool, server);
    expect(problem).toMatch(/^Failed to get daemon state/);
    expect(parseCutState(text)?.peers).toHaveLength(2);
    expect((await volumeInfo(pool, server, 'wide')).bricks).toHaveLength(6);
    const nodeState = await pool.readFile(server, '/var/lib/glusterd/vols/wide/node_state.info');
    expect(parseNodeState(nodeState)).toMatchObject({ id: taskId, status: 'completed', isReset: true });
  });
}

/** Waits until the task has ended on each server that takes part in it. */
async function untilEnded(pool: ContractPool, volume: string, servers: readonly number[]): Promise<void> {
  await until(pool, `the task of ${volume} has ended`, async () => {
    const states = await Promise.all(servers.map((server) => stateOfVolume(pool, server, volume)));
    return states.every(({ rebalance }) => rebalance.status === 'completed');
  });
}

/** Returns the status of each server that takes part in the task. */
export async function statusRows(pool: ContractPool, command: string): Promise<string[]> {
  const { stdout } = await pool.run(1, 'gluster', ['--mode=script', '--xml', ...command.split(' ')]);
  return [...stdout.matchAll(/<node>[\s\S]*?<statusStr>(.*?)<\/statusStr>/g)].map((match) => match[1] ?? '');
}
