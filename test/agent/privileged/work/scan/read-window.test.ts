// Reads real directories that are larger than a window.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { readWindowsBelow } from '../../../../../agent/privileged/work/scan/read-window.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const files = ['0', '-n', 'two\nlines', 'größe', '$(x) "y"', '.hidden', 'd'];
let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-window-'));
  return () => rmSync(root, { recursive: true });
});

const createReader = () => readWindowsBelow(root, createOneAtATime(createManualClock()), runCommand);

/** Creates nine entries. */
function fill(directory: string): void {
  mkdirSync(join(root, directory, 'below'), { recursive: true });
  symlinkSync('below', join(root, directory, 'link'));
  for (const name of files) writeFileSync(join(root, directory, name), '');
}

test.each(['', 'a "b" $c', '.glusterfs/0f/a0'])(
  'the windows of %j have each entry once',
  async (directory) => {
    fill(directory);
    const read = createReader();
    const entries = [];
    for (const from of [0, 3, 6, 9]) entries.push(...(await read(directory, from, 3)));
    expect(entries.map(({ name }) => name).sort()).toEqual([...files, 'below', 'link'].sort());
    expect(entries.filter(({ isDirectory }) => isDirectory)).toMatchObject([{ name: 'below' }]);
  },
);

test('a window continues at the position of the last one, also after a subdirectory', async () => {
  fill('');
  fill('below');
  const last = await createReader()('', 6, 3);
  const read = createReader();
  const second = await read('', 3, 3);
  await read('below', 3, 3);
  // A reader that counted from the start would now skip too many.
  for (const { name } of second) rmSync(join(root, name), { recursive: true });
  expect(await read('', 6, 3)).toEqual(last);
});

test.each([0, 3])('a missing directory is empty from %i on, and an unreadable one throws', async (from) => {
  fill('');
  symlinkSync('loop', join(root, 'loop'));
  const read = createReader();
  expect([await read('gone', from, 3), await read('d', from, 3)]).toEqual([[], []]);
  await expect(read('loop', from, 3)).rejects.toThrow('loop');
});
