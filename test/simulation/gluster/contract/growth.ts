// The contract: adding, replacing and healing bricks.
import { expect } from 'vitest';
import {
  bricks,
  type ContractCase,
  type ContractPool,
  generation,
  isRunning,
  must,
  onAll,
  refused,
  stateOfVolume,
  until,
  volumeInfo,
} from './contract-pool.ts';

export const growthCases: readonly ContractCase[] = [
  {
    name: 'bricks are added behind those that are there, and are started',
    async run(pool) {
      const before = await generation(pool, 1, 'dist');
      await must(pool, 1, `volume add-brick dist ${bricks(pool, [3], '/b/b/dist')}`);
      await onAll(async (server) => {
        const info = await volumeInfo(pool, server, 'dist');
        expect(info.bricks.map(({ host }) => host)).toEqual([...pool.hosts]);
        const now = await generation(pool, server, 'dist');
        expect(now).toEqual({ ...(await generation(pool, 1, 'dist')), version: before.version + 1 });
        expect(now.checksum).not.toBe(before.checksum);
      });
      expect(await pool.list(3, '/run/gluster/vols/dist')).toContain(`${pool.hosts[2]}-b-b-dist.pid`);
    },
  },
  {
    name: 'bricks that Gluster has something against are refused, by the server that they are on',
    async run(pool) {
      const [one, two, three] = pool.hosts;
      const add = (words: string, kind: string, text: RegExp) =>
        refused(pool, 1, `volume add-brick ${words}`, kind, text);
      await add(
        `rep ${bricks(pool, [1, 2], '/b/c/r2')}`,
        'refused',
        /^Incorrect number of bricks supplied 2 with count 3$/,
      );
      await add(`rep ${one}:/b/b/r2 ${one}:/b/c/r2 ${two}:/b/c/r2`, 'refused', /on the same server/);
      await add(`dist ${one}:/b/b/dist`, 'brick-in-use', /^Brick: \S+ not available/);
      await add(
        `dist ${three}:/b/b/rep`,
        'brick-in-use',
        /^Pre Validation failed on \S+ Brick: \S+ not available/,
      );
      await add(
        `dist ${three}:/b/c`,
        'refused',
        /^Pre Validation failed on \S+ The brick \S+ is a mount point/,
      );
      await add(`dist ${three}:/srv/x`, 'refused', /^Pre Validation failed on \S+ .*root partition/);
      await add(
        `dist ${two}:/b/b/none/deeper`,
        'refused',
        /^Pre Validation failed on \S+ Failed to create brick directory .*No such file/,
      );
    },
  },
  {
    name: 'an add-brick that one server refuses leaves marks on the others, which refuse the next one',
    async run(pool) {
      const [one, two, three] = pool.hosts;
      const before = await generation(pool, 1, 'rep');
      await refused(
        pool,
        1,
        `volume add-brick rep ${one}:/b/c/n1 ${two}:/b/c/none/deeper ${three}:/b/c/n1`,
        'refused',
        /^Pre Validation failed on/,
      );
      for (const server of [1, 3]) {
        expect(await pool.list(server, '/b/c/n1')).toEqual(['.glusterfs']);
        expect(await pool.list(server, '/b/c/n1/.glusterfs')).toEqual([]);
        expect(await volumeIdAt(pool, server, '/b/c/n1')).toBe((await volumeInfo(pool, 1, 'rep')).id);
      }
      await refused(
        pool,
        1,
        `volume add-brick rep ${bricks(pool, [1, 2, 3], '/b/c/n1')}`,
        'brick-marked',
        /^\/b\/c\/n1 is already part of a volume$/,
      );
      expect(await generation(pool, 1, 'rep')).toEqual(before);
    },
  },
  {
    name: 'a brick on a filesystem that is not mounted would be on the root partition, and is refused',
    async run(pool) {
      await pool.unmount(1, '/b/c');
      await refused(
        pool,
        1,
        `volume add-brick dist ${bricks(pool, [1], '/b/c/dist')}`,
        'refused',
        /root partition/,
      );
      await pool.mount(1, '/b/c');
    },
  },
  {
    name: 'force accepts a brick on the root partition',
    async run(pool) {
      await must(pool, 1, `volume create rooted ${bricks(pool, [1], '/rooted')} force`);
      await must(pool, 1, `volume add-brick rooted ${bricks(pool, [2], '/rooted')} force`);
      expect((await stateOfVolume(pool, 1, 'rooted')).bricks).toHaveLength(2);
      await must(pool, 1, 'volume delete rooted');
    },
  },
  {
    name: 'what a brick that is down misses is noted on the others, and healed when it is back',
    async run(pool) {
      await pool.killBrick(2, 'rep', '/b/b/rep');
      await pool.pause(1_500);
      await pool.writeFiles('rep', 5);
      for (const server of [1, 3])
        expect(await pendingAt(pool, server, '/b/b/rep')).toBeGreaterThanOrEqual(5);
      const { stdout } = await pool.run(1, 'gluster', [
        '--mode=script',
        '--xml',
        'volume',
        'heal',
        'rep',
        'info',
        'summary',
      ]);
      expect(stdout).toContain('Transport endpoint is not connected');
      expect(stdout).not.toContain(`<numberOfEntriesInHealPending>-`);
      await must(pool, 1, 'volume start rep force');
      await until(
        pool,
        'rep is healed',
        async () => (await pendingAt(pool, 1, '/b/b/rep')) + (await pendingAt(pool, 3, '/b/b/rep')) === 0,
      );
    },
  },
  {
    name: 'a brick is replaced where it stands in the list, and healed from the others',
    async run(pool) {
      const [one, two, three] = pool.hosts;
      const replace = (words: string, text: RegExp, kind = 'refused') =>
        refused(pool, 1, `volume replace-brick ${words}`, kind, text);
      await replace(
        `dist ${two}:/b/b/dist ${two}:/b/c/d2 commit force`,
        /not permitted on distribute only volumes/,
      );
      await replace(`rep ${three}:/b/b/rep ${three}:/b/c/rep commit`, /Usage:/);
      await replace(`rep ${three}:/b/b/none ${three}:/b/c/rep commit force`, /does not exist in volume/);
      await replace(`rep ${three}:/b/b/rep ${three}:/b/b/disp commit force`, /not available/, 'brick-in-use');
      const before = await generation(pool, 1, 'rep');
      await must(pool, 1, `volume replace-brick rep ${three}:/b/b/rep ${three}:/b/c/rep commit force`);
      await onAll(async (server) => {
        const names = (await volumeInfo(pool, server, 'rep')).bricks.map(
          ({ host, path }) => `${host}:${path}`,
        );
        expect(names).toEqual([`${one}:/b/b/rep`, `${two}:/b/b/rep`, `${three}:/b/c/rep`]);
        expect((await generation(pool, server, 'rep')).version).toBe(before.version + 1);
      });
      await until(
        pool,
        'the new brick is healed',
        async () => (await pendingAt(pool, 1, '/b/b/rep')) + (await pendingAt(pool, 2, '/b/b/rep')) === 0,
      );
      expect((await pool.list(3, '/b/c/rep')).length).toBeGreaterThan(1);
      for (const [extent, ...words] of [['index'], ['full', 'full']]) {
        await until(pool, `the self-heal daemons take the order of ${extent}`, async () => {
          // Returns plain text despite --xml. The daemons refuse the command for a moment after they learn of the new brick.
          const heal = ['--mode=script', '--xml', 'volume', 'heal', 'rep', ...words];
          const { code, stdout } = await pool.run(1, 'gluster', heal);
          const text = `Launching heal operation to perform ${extent} self heal on volume rep has been successful`;
          return code === 0 && stdout.startsWith(text);
        });
      }
    },
  },
  {
    name: 'a brick is healed again where it stands, once it is stopped for it',
    async run(pool) {
      const [, , three] = pool.hosts;
      const brick = `${three}:/b/c/rep`;
      const reset = `volume reset-brick rep ${brick} ${brick} commit force`;
      const before = await generation(pool, 1, 'rep');
      await refused(pool, 1, reset, 'refused', /Source brick must be stopped/);
      // The second attempt finds it stopped.
      for (let time = 0; time < 2; time += 1) await must(pool, 1, `volume reset-brick rep ${brick} start`);
      expect((await stateOfVolume(pool, 1, 'rep')).status).toBe('started');
      await must(pool, 1, reset);
      await onAll(async (server) =>
        expect((await generation(pool, server, 'rep')).version).toBe(before.version + 1),
      );
      await until(pool, 'the brick runs again', async () => {
        const pid = (await pool.readFile(3, `/run/gluster/vols/rep/${three}-b-c-rep.pid`)).trim();
        return isRunning(pool, 3, pid);
      });
      const attribute = [
        '--absolute-names',
        '-d',
        '-m',
        '^trusted\\.afr\\.dirty$',
        '-e',
        'hex',
        '--',
        '/b/c/rep',
      ];
      await until(pool, 'its root directory was compared with the others', async () =>
        (await pool.run(3, 'getfattr', attribute)).stdout.includes(
          'trusted.afr.dirty=0x000000000000000000000000',
        ),
      );
    },
  },
  {
    name: 'a brick is replaced also while another one of its set is down: Gluster does not count the copies',
    async run(pool) {
      const [, two, three] = pool.hosts;
      const pid = (await pool.readFile(2, `/run/gluster/vols/rep/${two}-b-b-rep.pid`)).trim();
      await pool.killBrick(2, 'rep', '/b/b/rep');
      await pool.pause(1_500);
      await pool.writeFiles('rep', 3);
      await must(pool, 1, `volume replace-brick rep ${three}:/b/c/rep ${three}:/b/c/rep2 commit force`);
      // The other offline brick stays down: only the new one is started.
      expect(await isRunning(pool, 2, pid)).toBe(false);
      await must(pool, 1, 'volume start rep force');
      await until(pool, 'rep is healed again', async () => (await pendingAt(pool, 1, '/b/b/rep')) === 0);
      expect((await stateOfVolume(pool, 1, 'rep')).bricks[2]).toMatchObject({ path: '/b/c/rep2' });
    },
  },
];

async function volumeIdAt(pool: ContractPool, server: number, path: string): Promise<string> {
  const args = ['--absolute-names', '-n', 'trusted.glusterfs.volume-id', '-e', 'hex', '--', path];
  const { stdout } = await pool.run(server, 'getfattr', args);
  const hex = /=0x([0-9a-f]{32})$/m.exec(stdout)?.[1] ?? '';
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}

async function pendingAt(pool: ContractPool, server: number, brick: string): Promise<number> {
  const names = await pool.list(server, `${brick}/.glusterfs/indices/xattrop`);
  return names.filter((name) => !name.startsWith('xattrop-')).length;
}
