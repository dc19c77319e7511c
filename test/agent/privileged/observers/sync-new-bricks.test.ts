// New bricks are synced once, before they are reported.
import { expect, test } from 'vitest';
import { createBrickSync } from '../../../../agent/privileged/observers/sync-new-bricks.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { type Filesystem, systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';

const brick = (path: string, hasVolumeId: boolean | null = true) => ({ path, hasVolumeId }) as Brick;

test('new bricks are synced once, when they have their volume ID', async () => {
  const synced: string[] = [];
  const filesystem = {
    ...systemFilesystem,
    async open(path: string) {
      if (path === '/bricks/failed') throw new Error('EIO');
      return { sync: async () => void synced.push(path), close: async () => {} };
    },
  } as unknown as Filesystem;
  const sync = createBrickSync({ filesystem, oneAtATime: createOneAtATime(systemClock) });
  await sync([brick('/bricks/b1')]);
  expect(synced).toEqual([]);
  await sync([brick('/bricks/b1'), brick('/bricks/b2', false), brick('/bricks/b3', null)]);
  expect(synced).toEqual([]);
  const bricks = ['/bricks/b1', '/bricks/b2', '/bricks/failed'].map((path) => brick(path));
  expect(await sync(bricks)).toBe(bricks);
  await sync(bricks);
  expect(synced).toEqual(['/bricks/b2']);
});
