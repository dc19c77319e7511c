// The stored progress of a walk, also in the forms of earlier releases.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { emptyTally } from '../../../../../agent/privileged/work/scan/tally-usage.ts';
import { openWalkStore, type WalkState } from '../../../../../agent/privileged/work/scan/walk-store.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';

const results = {
  passed: { from: 1, to: 2 },
  beganAt: 3,
  entries: 9,
  watched: [],
  hadMore: true,
  hasMore: false,
};
const window = { directory: '', from: 0 };
const cursor = [{ ...window, taken: 4, entered: 1 }];

test.each([
  ['all its counts continues', { cursor, tally: emptyTally }, cursor],
  ['no tally begins again', { cursor }, null],
  ['no place in its window begins again', { cursor: [window], tally: emptyTally }, null],
])('a pass with %s, and keeps the last results', async (_, stored, expected) => {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-walk-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const store = await openWalkStore(systemFilesystem, directory);
  const brick = { volumeId: 'films', path: '/bricks/b1' };
  await store.write(brick, { ...results, ...stored } as unknown as WalkState);
  expect(await store.read(brick)).toMatchObject({ ...results, cursor: expected, holeBytes: 0 });
});
