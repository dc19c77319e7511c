// The contract: probing servers, and creating, starting, changing and refusing volumes.
import { expect } from 'vitest';
import { parseVersion } from '../../../../agent/privileged/gluster/gluster-cli.ts';
import {
  bricks,
  type ContractCase,
  type ContractPool,
  change,
  generation,
  must,
  onAll,
  readState,
  refused,
  stateOfVolume,
  until,
  volumeInfo,
} from './contract-pool.ts';

export const volumeCases: readonly ContractCase[] = [
  {
    name: 'a server that is alone knows itself',
    async run(pool) {
      const { stdout } = await pool.run(1, 'gluster', ['--version']);
      expect(parseVersion(stdout)).toMatch(/^1[01]\./);
      expect(await readState(pool, 1)).toMatchObject({
        opVersion: expect.any(Number),
        peers: [],
        volumes: [],
      });
    },
  },
  {
    name: 'servers meet, part and meet again, and say so when they are asked once more',
    async run(pool) {
      const [one, two, three] = pool.hosts;
      await must(pool, 1, `peer probe ${two}`);
      await must(pool, 1, `peer probe ${three}`);
      await untilAllHaveMet(pool);
      await must(pool, 1, `peer detach ${three}`);
      expect((await readState(pool, 3)).peers).toEqual([]);
      expect((await readState(pool, 2)).peers).toHaveLength(1);
      await must(pool, 1, `peer probe ${three}`);
      await untilAllHaveMet(pool);
      await detachDead(pool);
      await must(pool, 1, `peer probe ${three}`);
      await must(pool, 2, `peer probe ${one}`);
      await must(pool, 1, `peer probe ${two}`);
      await must(pool, 1, `peer probe ${one}`);
      await refused(pool, 1, 'peer probe nowhere', 'peer-unavailable', /not connected/);
      await pool.pause(2_000);
      await onAll(async (server) => {
        const { uuid, peers } = await readState(pool, server);
        expect(peers).toHaveLength(2);
        expect(peers.map((peer) => peer.uuid)).not.toContain(uuid);
        for (const peer of peers) expect(peer).toMatchObject({ state: 'Peer in Cluster', connected: true });
      });
    },
  },
  {
    name: 'volumes of each shape are the same on every server, with the owner of each brick',
    async run(pool) {
      const shapes: [string, string, number[], Partial<Awaited<ReturnType<typeof volumeInfo>>>][] = [
        ['dist', '', [1, 2], { replicaCount: 1, disperseCount: 0 }],
        ['rep', 'replica 3 ', [1, 2, 3], { replicaCount: 3, arbiterCount: 0 }],
        ['arb', 'replica 3 arbiter 1 ', [1, 2, 3], { replicaCount: 3, arbiterCount: 1 }],
        ['disp', 'disperse 3 redundancy 1 ', [1, 2, 3], { disperseCount: 3, redundancyCount: 1 }],
      ];
      const { uuid } = await readState(pool, 1);
      for (const [name, words, servers, shape] of shapes) {
        const { volumeId } = await must(
          pool,
          1,
          `volume create ${name} ${words}${bricks(pool, servers, `/b/b/${name}`)}`,
        );
        await onAll(async (server) => {
          const info = await volumeInfo(pool, server, name);
          expect(info).toMatchObject({ name, id: volumeId, status: 'created', ...shape });
          expect(info.bricks.map(({ host, path }) => `${host}:${path}`).join(' ')).toBe(
            bricks(pool, servers, `/b/b/${name}`),
          );
          expect(info.bricks[0]?.hostUuid).toBe(uuid);
          expect(await generation(pool, server, name)).toEqual({
            ...(await generation(pool, 1, name)),
            version: 1,
          });
          const state = await stateOfVolume(pool, server, name);
          expect(state).toMatchObject({
            id: volumeId,
            status: 'created',
            ...shape,
            rebalance: { id: null, status: 'not-started' },
          });
        });
      }
      const isArbiter = (await volumeInfo(pool, 2, 'arb')).bricks.map((brick) => brick.isArbiter);
      expect(isArbiter).toEqual([false, false, true]);
    },
  },
  {
    name: 'a volume is not made of what is in use, not mounted, a mount point, or on one server twice',
    async run(pool) {
      const [one, two] = pool.hosts;
      await refused(
        pool,
        1,
        `volume create rep replica 3 ${bricks(pool, [1, 2, 3], '/b/b/r2')}`,
        'already',
        /already exists/,
      );
      await refused(
        pool,
        1,
        `volume create other ${one}:/b/b/rep`,
        'brick-in-use',
        /^Brick: \S+ not available/,
      );
      await refused(
        pool,
        1,
        'volume create other fx9:/b/b/x',
        'peer-unavailable',
        /is not in 'Peer in Cluster' state/,
      );
      await refused(
        pool,
        1,
        `volume create other ${two}:/srv/x`,
        'refused',
        /^Staging failed on \S+ Error: .*root partition/,
      );
      await refused(pool, 1, `volume create other ${two}:/b/c`, 'refused', /is a mount point/);
      const twice = `${one}:/b/b/x ${one}:/b/c/x ${two}:/b/b/x`;
      await refused(pool, 1, `volume create other replica 3 ${twice}`, 'refused', /on the same server/);
    },
  },
  {
    name: 'a volume is started once; each change is one generation, the same on every server',
    async run(pool) {
      for (const name of ['dist', 'rep']) await must(pool, 1, `volume start ${name}`);
      await refused(pool, 1, 'volume start rep', 'already', /already started/);
      await must(pool, 2, 'volume set rep cluster.min-free-disk 15%');
      await must(pool, 3, 'volume set rep cluster.rebal-throttle lazy');
      await refused(pool, 2, 'volume set rep no.such.option 1', 'refused', /does not exist/);
      const first = await generation(pool, 1, 'rep');
      expect(first.version).toBe(4);
      await onAll(async (server) => {
        expect(await generation(pool, server, 'rep')).toEqual(first);
        const { options, status } = await stateOfVolume(pool, server, 'rep');
        expect({ status, option: options['cluster.min-free-disk'] }).toEqual({
          status: 'started',
          option: '15%',
        });
        expect((await volumeInfo(pool, server, 'rep')).options).toMatchObject({
          'cluster.min-free-disk': '15%',
          'cluster.rebal-throttle': 'lazy',
        });
      });
    },
  },
  {
    name: 'a brick that runs has a process that says whose it is, and its directory the volume’s id',
    async run(pool) {
      const { id } = await volumeInfo(pool, 1, 'rep');
      const pid = (await pool.readFile(1, `/run/gluster/vols/rep/${pool.hosts[0]}-b-b-rep.pid`)).trim();
      const words = (await pool.readFile(1, `/proc/${pid}/cmdline`)).split('\0');
      expect(words[0]).toMatch(/glusterfsd$/);
      expect(words[words.indexOf('--brick-name') + 1]).toBe('/b/b/rep');
      expect(words[words.indexOf('--brick-port') + 1]).toMatch(/^[0-9]+$/);
      const attribute = ['--absolute-names', '-n', 'trusted.glusterfs.volume-id', '-e', 'hex', '--'];
      const { stdout } = await pool.run(1, 'getfattr', [...attribute, '/b/b/rep']);
      expect(stdout).toContain(`trusted.glusterfs.volume-id=0x${id.replaceAll('-', '')}\n`);
      expect(await pool.run(1, 'getfattr', [...attribute, '/b/c'])).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('No such attribute'),
      });
      expect(await pool.run(1, 'getfattr', [...attribute, '/b/none'])).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('No such file'),
      });
      const index = await pool.list(1, '/b/b/rep/.glusterfs/indices/xattrop');
      expect(index.filter((name) => !name.startsWith('xattrop-'))).toEqual([]);
    },
  },
  {
    name: 'a volume that is stopped is a new generation of it',
    async run(pool) {
      await must(pool, 1, 'volume start disp');
      const before = await generation(pool, 3, 'disp');
      await must(pool, 1, 'volume stop disp');
      expect(await generation(pool, 3, 'disp')).toEqual({
        ...(await generation(pool, 1, 'disp')),
        version: before.version + 1,
      });
      expect(await stateOfVolume(pool, 3, 'disp')).toMatchObject({ status: 'stopped' });
    },
  },
  {
    name: 'a volume is deleted on all servers once it was stopped',
    async run(pool) {
      await must(pool, 1, `volume create gone ${bricks(pool, [1], '/b/b/gone')}`);
      await must(pool, 1, 'volume start gone');
      await refused(pool, 1, 'volume delete gone', 'refused', /needs to be stopped before deletion/);
      await must(pool, 1, 'volume stop gone');
      await must(pool, 1, 'volume delete gone');
      for (const server of [1, 3])
        expect((await readState(pool, server)).volumes.map(({ name }) => name)).not.toContain('gone');
    },
  },
  {
    name: 'what does not exist is told in these words',
    async run(pool) {
      await expect(volumeInfo(pool, 1, 'nope')).rejects.toMatchObject({ code: 'not-found' });
      await refused(
        pool,
        1,
        `volume add-brick nope ${bricks(pool, [1], '/b/c/x')}`,
        'unknown-volume',
        /Unable to get volinfo/,
      );
      const start = await change(pool, 1, 'volume start nope');
      expect(start).toMatchObject({ ok: false, kind: 'unknown-volume' });
      const { code, stderr } = await pool.run(1, 'gluster', ['get-state', 'odir', '/nowhere', 'file', 'x']);
      expect([code, stderr]).toEqual([1, expect.stringContaining('/nowhere does not exist')]);
    },
  },
];

/** An offline server can be detached without force. When it returns, it still considers itself a member until it is detached by force. */
async function detachDead(pool: ContractPool): Promise<void> {
  const [one, two, three] = pool.hosts;
  const names = async (server: number) => (await readState(pool, server)).peers.length;
  await pool.stopGlusterd(3);
  await until(pool, 'the others have noticed', async () =>
    (await readState(pool, 1)).peers.some(({ connected }) => !connected),
  );
  await refused(pool, 1, `peer detach ${two}`, 'peer-unavailable', /^One of the peers is probably down/);
  await must(pool, 1, `peer detach ${three}`);
  expect([await names(1), await names(2)]).toEqual([1, 1]);
  await pool.startGlusterd(3);
  await pool.pause(6_000);
  const { peers } = await readState(pool, 3);
  expect(peers.map(({ connected }) => connected)).toEqual([false, false]);
  await must(pool, 3, `peer detach ${one} force`);
  await must(pool, 3, `peer detach ${two} force`);
}

/** A probe returns before the servers have finished their handshakes. A detach right after it was seen to fail on a busy machine. */
async function untilAllHaveMet(pool: ContractPool): Promise<void> {
  await until(pool, 'each server has two connected peers', async () => {
    const states = await Promise.all([1, 2, 3].map((server) => readState(pool, server)));
    return states.every(
      ({ peers }) =>
        peers.filter(({ state, connected }) => connected && state === 'Peer in Cluster').length === 2,
    );
  });
}
