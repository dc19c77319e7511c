// glusterd's files on disk, captured from a real server and then damaged.
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readStore } from '../../../../agent/privileged/gluster/read-store.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { makeGlusterdStore, peers } from '../glusterd-store.ts';

const edges = { filesystem: systemFilesystem, clock: systemClock };
let directory: string;
beforeEach(() => {
  directory = makeGlusterdStore();
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

test('the volumes, whose bricks they are, and their generation are read', async () => {
  expect(await readStore(edges, directory)).toEqual({
    uuid: peers[0],
    volumes: [
      {
        name: 'rep',
        id: '748d9401-d47a-491c-9951-64c83628e3cf',
        version: 4,
        checksum: 865628872,
        hasTimes: true,
        isDispersed: false,
        isStarted: true,
        shape: { subvolumes: 1, dataBricks: 1 },
        unsupported: [],
        sessions: [],
        brickCount: 3,
        served: [],
        bricks: peers.map((peer, at) => ({ host: `fx${at + 1}`, path: '/b/b/rep', peer, isLeaving: false })),
      },
    ],
    unread: new Map(),
  });
});

test('the password of a volume is not among what is read', async () => {
  expect(JSON.stringify(await readStore(edges, directory))).not.toContain(
    '00000000-0000-0000-0000-000000000000',
  );
});

test('what a failed volume create leaves is no volume, and a half-written file is not read', async () => {
  mkdirSync(join(directory, 'vols/ghost/bricks'), { recursive: true });
  writeFileSync(join(directory, 'vols/rep/bricks/fx9:-b.tmp'), 'uuid=x\nhostname=fx9\npath=/b\n');
  const { volumes } = await readStore(edges, directory);
  expect(volumes.map(({ name, bricks }) => [name, bricks.length])).toEqual([['rep', 3]]);
});

test('of several bricks on this server, the number by which each divides its space is read', async () => {
  const brick = `uuid=${peers[0]}\nhostname=fx1\npath=/b/c/rep\n`;
  writeFileSync(join(directory, 'vols/rep/bricks/fx1:-b-c-rep'), brick);
  const posix = 'volume rep-posix\n    type storage/posix\n    option shared-brick-count 2\nend-volume\n';
  writeFileSync(join(directory, 'vols/rep/rep.fx1.b-c-rep.vol'), posix);
  const { volumes } = await readStore(edges, directory);
  expect(volumes[0]?.bricks.map(({ sharers }) => sharers)).toEqual([1, 2, undefined, undefined]);
});

test('a volume without a checksum has none, and not 0', async () => {
  rmSync(join(directory, 'vols/rep/cksum'));
  expect((await readStore(edges, directory)).volumes[0]).toMatchObject({ version: 4, checksum: null });
});

test('a volume is only read again after a change, whichever of its files it is in', async () => {
  let reads = 0;
  const counting = {
    filesystem: {
      ...systemFilesystem,
      open: (...file: Parameters<typeof systemFilesystem.open>) => {
        reads += 1;
        return systemFilesystem.open(...file);
      },
    },
    clock: { ...systemClock, now: () => Date.now() + 10_000 },
  };
  const readAgain = async () => {
    reads = 0;
    return (await readStore(counting, directory)).volumes[0];
  };
  const first = await readAgain();
  const readsOfAll = reads;
  expect(await readAgain()).toEqual(first);
  expect(reads).toBeLessThan(readsOfAll / 3);
  writeFileSync(join(directory, 'vols/rep/cksum'), 'info=7\n');
  expect(await readAgain()).toEqual({ ...first, checksum: 7 });
  rmSync(join(directory, 'vols/rep/bricks/fx1:-b-b-rep'));
  expect((await readAgain())?.bricks).toHaveLength(2);
});

test('a server without any volume has none', async () => {
  rmSync(join(directory, 'vols'), { recursive: true });
  expect(await readStore(edges, directory)).toEqual({ uuid: peers[0], volumes: [], unread: new Map() });
});

test.each([
  ['there is no store', ['.'], 'never-started', 'glusterd has never run'],
  ['glusterd has never run', ['glusterd.info', 'vols'], 'never-started', 'glusterd has never run'],
  ['glusterd has lost its UUID', ['glusterd.info'], 'bad-output', 'no UUID, but there are volumes'],
])('it is an error where %s', async (_, missing, code, reason) => {
  for (const name of missing) rmSync(join(directory, name), { recursive: true });
  await expect(readStore(edges, directory)).rejects.toMatchObject({
    code,
    cause: { message: expect.stringContaining(reason) },
  });
});

test.each([
  ['an info is cut off', () => writeFileSync(join(directory, 'vols/rep/info'), 'type=2\nvers')],
  [
    'an info is a directory',
    () => {
      rmSync(join(directory, 'vols/rep/info'));
      mkdirSync(join(directory, 'vols/rep/info'));
    },
  ],
  [
    'the list of its bricks is a file',
    () => {
      rmSync(join(directory, 'vols/rep/bricks'), { recursive: true });
      writeFileSync(join(directory, 'vols/rep/bricks'), '');
    },
  ],
])('one volume is named, and the others are read, where %s', async (_, damage) => {
  cpSync(join(directory, 'vols/rep'), join(directory, 'vols/other'), { recursive: true });
  damage();
  const { volumes, unread } = await readStore(edges, directory);
  expect(volumes.map(({ name }) => name)).toEqual(['other']);
  expect([...unread.keys()]).toEqual(['rep']);
});
