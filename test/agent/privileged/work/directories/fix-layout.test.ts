// The order in which the job after an add-brick visits directories and fixes their layouts. lab/expansion/many-directories runs the real tasks.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import type { LayoutEdges } from '../../../../../agent/privileged/work/directories/fix-layout.ts';
import { openRecordStore } from '../../../../../agent/privileged/work/directories/record-store.ts';
import { restoreDirectories } from '../../../../../agent/privileged/work/directories/restore-directories.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const bricks = ['/b1/films', '/b2/films'].map((path) => ({
  host: 'a',
  path,
  hostUuid: '',
  isArbiter: false,
}));
const expanded: VolumeInfo = {
  ...{ name: 'films', id: 'e10b7ea7-c8d8-4409-9e8a-ddf9de1b7406', status: 'started', bricks },
  ...{ replicaCount: 1, arbiterCount: 0, disperseCount: 0, redundancyCount: 0 },
  options: { 'cluster.lookup-optimize': 'off' },
};
const gfidOf = (digit: string): string => [8, 4, 4, 4, 12].map((length) => digit.repeat(length)).join('-');
/** One in each of the two slices. */
const [low, high] = [gfidOf('1'), gfidOf('f')];
const root = '00000000-0000-0000-0000-000000000001';

async function openJob({ isLarge = false } = {}) {
  const stateDirectory = await mkdtemp(join(tmpdir(), 'mortar-layout-'));
  onTestFinished(() => rm(stateDirectory, { recursive: true }));
  const store = openRecordStore({ filesystem: systemFilesystem, stateDirectory }, expanded.id);
  for (const from of [0, 128]) await store.writeSlice({ from, to: from + 128 }, []);
  const busy = Array.from({ length: isLarge ? 200 : 2 }, () => ({ gfid: high, changedAt: 9 }));
  await store.writeExpansion({
    volume: 'films',
    sliceWidth: 128,
    listedAt: 5_000,
    recent: new Map(),
    busy,
    layoutBricks: 2,
  });
  const world = {
    volume: expanded,
    events: [] as string[],
    fixed: new Set<string>(),
    skipped: '',
    failing: '',
    stopsAt: '',
    layoutBricks: undefined as number | undefined,
  };
  const shareOf = (gfid: string): number => (world.fixed.has(gfid) ? 0.5 : 1);
  const inWords = (gfids: readonly string[]): string =>
    gfids.join(' ').replaceAll(low, 'low').replaceAll(high, 'high').replaceAll(root, '..');

  function note(event: string): void {
    world.events.push(event);
    if (event === world.failing || event === world.stopsAt) throw new Error('no answer');
  }

  const runTask = answerTasks({
    'read-root-share': () => shareOf(root),
    'list-families': () => [[high], [root, low]],
    'list-directories'({ paths, from, to, since }) {
      // The new brick has only the directories that were visited.
      expect(paths).toEqual(['/b1/films']);
      const isInSlice = (gfid: string) =>
        from <= Number(`0x${gfid.slice(0, 2)}`) && Number(`0x${gfid.slice(0, 2)}`) < to;
      const own = { uid: 0, gid: 0, mode: 0o755 };
      const rest = { ...own, parent: own, ctime: null, mtime: null, isMarked: false, changedAt: 9 };
      return (since === undefined ? [low, high] : [])
        .filter(isInSlice)
        .map((gfid) => ({ gfid, share: shareOf(gfid), ...rest }));
    },
    'renew-commit-hash': () => note('hash'),
    'visit-directories': ({ items }) => note(`visit ${inWords(items)}`),
    'fix-families': ({ items }) => note(`visit and fix ${items.map(inWords).join(', ')}`),
    'fix-layouts'({ items }) {
      note(`fix ${inWords(items)}`);
      if (inWords(items) !== world.skipped) world.fixed.add(items.join());
    },
  });
  const edges: LayoutEdges = {
    ...{ clock: createManualClock(60_000), runTask, storeDirectory: '', advance() {} },
    patiently: (_, attempt) => attempt(),
    async pause() {
      if (world.events.at(-1) === world.stopsAt) throw new Error('stopped');
    },
    setLayoutBricks(count) {
      world.layoutBricks = count;
    },
  };
  return { world, store, run: () => restoreDirectories(async () => world.volume, store, edges) };
}

const hash = ['hash'];
const visits = ['visit low', 'visit high'];
const fixes = ['fix ..', 'fix low', 'fix high'];

test('fixes no layout before all directories are visited and the commit hash is new', async () => {
  const { world, store, run } = await openJob();
  expect(await run()).toBe('fixed the layout of all directories');
  expect(world.events).toEqual([...visits, ...hash, ...fixes]);
  expect(world.layoutBricks).toBe(2);
  expect(await store.hasExpansion()).toBe(false);
});

test('on a large volume, the busiest directories come first, each after its subdirectories', async () => {
  const { world, run } = await openJob({ isLarge: true });
  await run();
  expect(world.events).toEqual([...hash, 'visit and fix high, .. low', ...visits, ...hash, ...fixes]);
});

test('a new process continues with the slice that was interrupted', async () => {
  const { world, run } = await openJob();
  world.stopsAt = 'fix high';
  await expect(run()).rejects.toThrow('stopped');
  Object.assign(world, { stopsAt: '', events: [] });
  expect(await run()).toBe('fixed the layout of all directories');
  expect(world.events).toEqual([...hash, 'fix ..', 'fix high']);
});

test.each([
  [{ volume: { ...expanded, options: {} } }, 'cluster.lookup-optimize is on'],
  [{ volume: { ...expanded, bricks: bricks.slice(0, 1) } }, 'the volume has other bricks than planned'],
  [{ failing: 'hash' }, 'no answer'],
])('only visits the directories after %j', async (trouble, why) => {
  const { world, run } = await openJob({ isLarge: true });
  Object.assign(world, trouble);
  expect(await run()).toBe(`the layout is left to GlusterFS: ${why}`);
  expect(world.events.filter((event) => !event.startsWith('hash'))).toEqual(visits);
  expect(world.layoutBricks).toBeUndefined();
});

test.each([
  ['..', 'the root directory'],
  ['high', `the directory ${high}`],
])('does not report a new layout if GlusterFS has skipped %s', async (skipped, which) => {
  const { world, run } = await openJob();
  world.skipped = skipped;
  expect(await run()).toBe(`the layout is left to GlusterFS: ${which} has kept its layout`);
  expect(world.layoutBricks).toBeUndefined();
});
