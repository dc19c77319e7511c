// The turns of one brick's walk over a directory of numbers; a real one is walked in start-walker's test.

import { expect, test } from 'vitest';
import type { Entry } from '../../../../../agent/privileged/brick/judge-entry.ts';
import { emptyTally } from '../../../../../agent/privileged/work/scan/tally-usage.ts';
import { walkBrick } from '../../../../../agent/privileged/work/scan/walk-brick.ts';
import type { WalkState, WalkStore } from '../../../../../agent/privileged/work/scan/walk-store.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const brick = { volumeId: 'v', path: '/bricks/b1/vol1' };

/** Entries that were not made through Gluster. */
const foreign = (path: string): Entry => ({
  path,
  type: 'file',
  hasMoveBits: false,
  inode: 1,
  links: 1,
  holeBytes: 0,
  diskBytes: 4_096,
  shownBytes: 512,
  modifiedAt: 1,
  place: 'names',
  identity: null,
});

async function startWalk(entryAt: (path: string) => Entry) {
  const clock = createManualClock();
  let state: WalkState = {
    ...{
      passed: null,
      beganAt: 0,
      entries: 0,
      passedHoleBytes: 0,
      holeBytes: 0,
      tally: emptyTally,
      cursor: null,
      watched: [],
      hadMore: false,
      hasMore: false,
    },
  };
  const store: WalkStore = {
    read: async () => state,
    async write(_, next) {
      state = next;
    },
    keepOnly: async () => {},
  };
  const names = Array.from({ length: 20 }, (_, index) => ({ name: `f${index}`, isDirectory: false }));
  const walk = await walkBrick(brick, {
    ...{ clock, store, restMs: () => 1_000_000, lookAgainMs: 1_000, count: 4 },
    readUsedBytes: async () => 0,
    tallyRules: () => ({ subvolumes: 1, dataBricks: 1, rows: 3 }),
    mustBeThere: async () => {},
    readWindow: async (_, from, count) => names.slice(from, from + count),
    look: async (paths) => paths.map(entryAt),
  });
  async function nextPass() {
    const { passedFrom } = walk.told();
    await clock.advance(1_000_000);
    for (let turn = 0; turn < 30 && walk.told().passedFrom === passedFrom; turn += 1) {
      await walk.turn(true);
      await clock.advance(1_000);
    }
    expect(walk.told().passedFrom).not.toBe(passedFrom);
    return walk.told();
  }
  return { nextPass, walk, clock };
}

test('a pass comes to its end although every suspect is due again at each turn', async () => {
  const { nextPass } = await startWalk(foreign);
  expect(await nextPass()).toMatchObject({ entries: 20, tampered: [{ kind: 'foreign' }] });
});

test('hard links are reported until a whole pass finds none', async () => {
  let links = 3;
  const { nextPass } = await startWalk((path) => ({ ...foreign(path), links: path === 'f7' ? links : 2 }));
  expect((await nextPass()).hasHardLinks).toBe(true);
  links = 2;
  expect((await nextPass()).hasHardLinks).toBeUndefined();
});

test('neither a directory nor a file that is being renamed counts as a hard link', async () => {
  let looks = 0;
  const { nextPass } = await startWalk((path) =>
    path === 'f7'
      ? { ...foreign(path), links: ++looks === 1 ? 3 : 2 }
      : { ...foreign(path), type: 'directory', links: 5 },
  );
  expect((await nextPass()).hasHardLinks).toBeUndefined();
});

test('a suspected path is confirmed by two looks while the walk rests', async () => {
  const { nextPass, walk, clock } = await startWalk((path) =>
    path === 'stray' ? foreign(path) : { ...foreign(path), place: 'links', links: 2 },
  );
  await nextPass();
  walk.suspect(['stray', 'f1']);
  await walk.turn(true);
  expect(walk.told().damaged).toBeUndefined();
  await clock.advance(1_000);
  await walk.turn(true);
  expect(walk.told().damaged).toEqual([{ sign: 'foreign', path: 'stray' }]);
});
