// The order in which the job after an add-brick visits directories and fixes their layouts. lab/expansion/many-directories runs the real scripts.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import type { LayoutEdges } from '../../../../../agent/privileged/work/directories/fix-layout.ts';
import { openRecordStore } from '../../../../../agent/privileged/work/directories/record-store.ts';
import { restoreDirectories } from '../../../../../agent/privileged/work/directories/restore-directories.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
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
const layoutUpTo = (last: string): string => `trusted.glusterfs.dht=0x${'0'.repeat(24)}${last}\n`;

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
  const layoutOf = (gfid: string): string => layoutUpTo(world.fixed.has(gfid) ? '7fffffff' : 'ffffffff');

  function readBrick(script: string, input: string): string {
    if (script.includes('trusted.gfid')) return `1 .. 0x${low.replaceAll('-', '')} end \n9 ${high} end \n`;
    if (!script.includes('since=')) return layoutOf('..');
    const [since, ...prefixes] = input.split(' ');
    const gfids = [low, high].filter((gfid) => since === '-1' && prefixes.includes(gfid.slice(0, 2)));
    return `${gfids.map((gfid) => `a/${gfid}/. 0 0 755 9\n${layoutOf(gfid)}a/${gfid}/.. 0 0 755\n`).join('')}end\n`;
  }

  const runCommand: RunCommand = async ({ file, args, input = '' }) => {
    const result = { code: 0, signal: null, stdout: '\n', stderr: '', isTimedOut: false, durationMs: 1 };
    // The new brick has only the directories that were visited.
    expect(args).not.toContain('/b2/films');
    if (file === '/bin/sh') return { ...result, stdout: readBrick(args[1] ?? '', args[5] ?? '') };
    const words = args.join(' ');
    const lines = input.trim().replaceAll(low, 'low').replaceAll(high, 'high').replaceAll('\n', ', ');
    const action = [words.includes('stat -c %a') && 'visit', words.includes('fix.layout') && 'fix'].filter(
      Boolean,
    );
    const event = words.includes('commithash')
      ? `hash ${words.match(/client-\d/)}`
      : `${action.join(' and ')} ${lines}`;
    world.events.push(event);
    if (event === world.failing || event === world.stopsAt)
      return { ...result, code: 1, stderr: 'no answer' };
    if (action.includes('fix') && lines !== world.skipped) world.fixed.add(input.trim());
    return result;
  };
  const edges: LayoutEdges = {
    ...{ clock: createManualClock(60_000), runCommand, advance() {} },
    async pause() {
      if (world.events.at(-1) === world.stopsAt) throw new Error('stopped');
    },
    setLayoutBricks(count) {
      world.layoutBricks = count;
    },
    graphOf: async () => ({
      ...{ path: '/graph', top: '', distribute: '' },
      bricks: ['client-0', 'client-1'].map((client) => ({
        client,
        subvolume: client,
        spec: '',
        isArbiter: false,
      })),
    }),
  };
  return { world, store, run: () => restoreDirectories(async () => world.volume, store, edges) };
}

const hash = ['hash client-0', 'hash client-1'];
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
  [{ failing: 'hash client-1' }, 'cannot use client-1: no answer'],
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
