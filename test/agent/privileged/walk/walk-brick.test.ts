// The turns of one brick's walk over a directory of numbers; a real one is walked in start-walker's test.
import { expect, test } from 'vitest';
import type { Entry } from '../../../../agent/privileged/walk/judge-entry.ts';
import { walkBrick } from '../../../../agent/privileged/walk/walk-brick.ts';
import type { WalkState, WalkStore } from '../../../../agent/privileged/walk/walk-store.ts';
import { createManualClock } from '../../../support/manual-clock.ts';

const brick = { volumeId: 'v', path: '/bricks/b1/vol1' };

/** Entries that were not made through Gluster. */
const foreign = (path: string): Entry => ({
  path,
  type: 'file',
  hasMoveBits: false,
  inode: 1,
  links: 1,
  holeBytes: 0,
  modifiedAt: 1,
  place: 'names',
  identity: null,
});

test('a pass comes to its end although every suspect is due again at each turn', async () => {
  const clock = createManualClock();
  let state: WalkState = {
    ...{ passed: null, beganAt: 0, entries: 0, cursor: null, watched: [], hadMore: false, hasMore: false },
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
    ...{ clock, store, restMs: 1_000_000, lookAgainMs: 1_000, count: 4 },
    mustBeThere: async () => {},
    readWindow: async (_, from, count) => names.slice(from, from + count),
    look: async (paths) => paths.map(foreign),
  });
  for (let turn = 0; turn < 30 && walk.told().passedFrom === null; turn += 1) {
    await walk.turn(true);
    await clock.advance(1_000);
  }
  expect(walk.told()).toMatchObject({ passedFrom: expect.any(Number), entries: 20 });
  expect(walk.told().tampered).toMatchObject([{ kind: 'foreign' }]);
});
