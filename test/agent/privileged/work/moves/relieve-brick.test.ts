// A rebalance of one brick lists its files, and moves the largest until its goal is met. A shrink moves all.
import { expect, test } from 'vitest';
import { emptyBrick } from '../../../../../agent/privileged/work/moves/empty-brick.ts';
import type { Mover } from '../../../../../agent/privileged/work/moves/move-pass.ts';
import { findMovable } from '../../../../../agent/privileged/work/moves/program/find-movable.ts';
import { relieveBrick } from '../../../../../agent/privileged/work/moves/relieve-brick.ts';
import {
  addStays,
  type Stay,
  type Stays,
  staysOf,
} from '../../../../../agent/privileged/work/moves/stays.ts';
import { gfidOf } from '../../../../support/reports/inspected-state.ts';
import { scratchBrick } from '../../brick/entries/scratch-brick.ts';

const volumeId = gfidOf(1);
const asLink = 'chmod 1000 link; setfattr -n trusted.glusterfs.dht.linkto -v other link';

function makeBrick(): string {
  return scratchBrick(`setfattr -n trusted.glusterfs.volume-id -v $(printf 0x%032d 1) .; mkdir d .trashcan
    for size in 8 64 32 16; do head -c \${size}K /dev/urandom >d/$size; done
    touch empty; head -c 99K /dev/urandom | tee link >.trashcan/old; ${asLink}; ln -s d/8 symbolic`).brick;
}

/** Each batch handles one file, and the goal is met after `goal` moves. `stayOf` is asked at each attempt. */
async function relieve(goal: number, stayOf: (path: string, isLenient: boolean) => Stay | null) {
  const events: string[] = [];
  const moved = new Set<string>();
  const message = await relieveBrick({
    ...{ brick: makeBrick(), volumeId },
    runTask: (async (_: string, listing: never) => findMovable(listing)) as unknown as Mover['runTask'],
    pause: async () => void events.push('pause'),
    async moveBatch({ files, isLenient }) {
      let stays: Stays = {};
      for (const path of files
        .slice(0, 1)
        .flat()
        .filter((each) => !moved.has(each))) {
        const stay = stayOf(path, isLenient);
        if (stay === null) events.push(path) && moved.add(path);
        else stays = addStays(stays, staysOf(stay, path, 1024));
      }
      const need = moved.size < goal ? 'space' : null;
      return { handled: 1, files: 0, bytes: 0, stays, need, shortfall: 'too full' };
    },
  });
  return { events, message };
}

test('for inodes the smallest files come first, and empty ones count', () => {
  expect(findMovable({ brick: makeBrick(), volumeId, need: 'inodes', after: null })).toEqual({
    files: [['empty'], ['d/8'], ['d/16'], ['d/32'], ['d/64']],
    next: null,
  });
});

test('the largest files move, and no more than the goal needs', async () => {
  expect(await relieve(2, () => null)).toEqual({ events: ['d/64', 'd/32'], message: '' });
  expect(await relieve(0, () => null)).toEqual({ events: [], message: '' });
});

test('a file that has just changed gets a second chance after a pause', async () => {
  const { events } = await relieve(4, (path, isLenient) => (path === 'd/32' && !isLenient ? 'recent' : null));
  expect(events).toEqual(['d/64', 'd/16', 'd/8', 'pause', 'd/32']);
});

test('a goal that is missed names the files that stay', async () => {
  const { message } = await relieve(4, (path) =>
    path === 'd/8' ? null : path === 'd/16' ? 'linked' : 'placed',
  );
  expect(message).toBe(
    'too full; 2 files (2 KiB, such as /d/64): the layout has them here; 1 file (1 KiB, such as /d/16): they have hard links',
  );
});

test('a subvolume that leaves lists every file once, with all its names', () => {
  const { brick } =
    scratchBrick(`setfattr -n trusted.glusterfs.volume-id -v $(printf 0x%032d 1) .; mkdir d .trashcan
    head -c 9K /dev/urandom >a; ln a d/b; ln a d/c; touch .trashcan/old link sticky; ${asLink}; chmod 1000 sticky; ln -s a symbolic; mkfifo pipe`);
  const { files } = findMovable({ brick, volumeId, need: 'all', after: null });
  expect(files.map((names) => names.toSorted().join()).sort()).toEqual([
    '.trashcan/old',
    'a,d/b,d/c',
    'pipe',
    'sticky',
    'symbolic',
  ]);
});

/** `rounds` has what happens to the only file in each. */
async function empty(rounds: (Stay | 'moved')[], takesBusy = false, roundMs = 1_000) {
  const events: string[] = [];
  let [time, restMs] = [0, 0];
  const left = await emptyBrick({
    ...{ brick: '/brick', volumeId, takesBusy },
    runTask: (async () => ({
      files: rounds.length > 0 ? [['log']] : [],
      next: null,
    })) as unknown as Mover['runTask'],
    elapsed: () => (time += roundMs),
    async pause(ms) {
      events.push('pause');
      restMs = ms;
    },
    handOver: async (what) => events.push(what),
    say: async (message) => void events.push(message),
    async moveBatch({ files, isLenient }) {
      const result = files.length === 0 ? undefined : rounds.shift();
      if (result && isLenient) events.push('forced');
      const stays = result && result !== 'moved' ? staysOf(result, 'log', 1024) : {};
      return {
        handled: files.length,
        files: Number(result === 'moved'),
        bytes: 0,
        stays,
        need: 'all',
        shortfall: '',
      };
    },
  });
  return { events: events.filter(Boolean), left, restMs };
}

test('a shrink waits for a file in use, names it, and hands the directories over last', async () => {
  const { events, left } = await empty(['open', 'recent', 'touched', 'healing', 'open', 'moved']);
  expect(left).toBe('');
  expect(events.slice(0, 3)).toEqual([
    'layouts',
    'waiting for 1 file (1 KiB, such as /log): they are open or locked',
    'pause',
  ]);
  expect(events.indexOf('metadata')).toBe(events.length - 1);
  expect(events).not.toContain('forced');
});

test('a shrink that waits rests longer after a long round', async () => {
  expect((await empty(['open', 'moved'])).restMs).toBe(15_000);
  expect((await empty(['open', 'moved'], false, 60_000)).restMs).toBe(180_000);
});

test('an accepted busy file is first tried with all guards', async () => {
  const { events } = await empty(['open', 'moved'], true);
  expect(events.indexOf('forced')).toBeGreaterThan(events.indexOf('pause'));
});

test('a shrink gives up on a file that cannot move', async () => {
  const { events, left } = await empty(['failed', 'recent', 'failed', 'recent', 'failed', 'moved']);
  expect(left).toBe('1 file (1 KiB, such as /log): GlusterFS has not moved them');
  expect(events).not.toContain('metadata');
});
