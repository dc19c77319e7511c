// The sample of a brick's store: no more is read than is needed, and what cannot be read is not nothing.
import { linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { countHeld, createHeldCounter } from '../../../../agent/privileged/observers/count-held.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';

const edges = { filesystem: systemFilesystem, runCommand };

let brick: string;
beforeEach(() => {
  brick = mkdtempSync(join(tmpdir(), 'mortar-brick-'));
});
afterEach(() => rmSync(brick, { recursive: true }));

/** `count` identities that begin with the byte. */
function hold(byte: string, count: number): void {
  const directory = join(brick, '.glusterfs', byte, '0a');
  mkdirSync(directory, { recursive: true });
  for (let n = 0; n < count; n += 1) writeFileSync(join(directory, `${byte}0a${n}`), '');
}

test.each<[string, [string, number][], number[]]>([
  [
    'few files are counted all',
    [
      ['00', 2],
      ['03', 1],
      ['ff', 4],
    ],
    [2, 3, 3, 3, 7],
  ],
  [
    'many are not counted further than is enough',
    [
      ['00', 500],
      ['01', 9],
    ],
    [500],
  ],
  [
    'the step that reaches it is counted whole',
    [
      ['02', 499],
      ['03', 9],
      ['04', 7],
    ],
    [0, 508],
  ],
  ['a brick without files has none', [['00', 0]], [0, 0, 0, 0, 0]],
])('%s', async (_, held, counts) => {
  for (const [byte, count] of held) hold(byte, count);
  expect((await countHeld(brick, edges))?.held).toEqual(counts);
});

test('the directories of a large brick are estimated from their handles in the sample', async () => {
  hold('04', 0);
  hold('02', 1);
  for (const handle of ['02/0a/one', '02/0a/two', '02/0a/of-user', '04/0a/outside'])
    symlinkSync('../..', join(brick, '.glusterfs', handle));
  linkSync(join(brick, '.glusterfs/02/0a/of-user'), join(brick, 'link'));
  expect(await countHeld(brick, edges)).toEqual({ held: [0, 4, 5, 5, 5] });
  hold('02', 500);
  expect(await countHeld(brick, edges)).toEqual({ held: [0, 503], directories: 2 * 64 });
});

test('of what is no brick, nothing is known', async () => {
  expect(await countHeld(brick, edges)).toBe(null);
});

test.each([
  { perByte: 1, counts: [1, 4, 16, 64, 256], read: [1, 255] },
  { perByte: 8, counts: [8, 32, 128, 512], read: [1, 63] },
])(
  'with $perByte files per byte, two programs read only what is needed',
  async ({ perByte, counts, read }) => {
    for (let byte = 0; byte < 256; byte += 1) hold(byte.toString(16).padStart(2, '0'), perByte);
    const directories: number[] = [];
    const counting: RunCommand = (command) => {
      directories.push(command.args.filter((arg) => arg.startsWith(brick)).length);
      return runCommand(command);
    };
    expect((await countHeld(brick, { ...edges, runCommand: counting }))?.held).toEqual(counts);
    expect(directories).toEqual(read);
  },
);

test('a store that disappears during the count is unknown, not empty', async () => {
  hold('00', 3);
  const afterRemoval: RunCommand = (command) => {
    rmSync(join(brick, '.glusterfs/00'), { recursive: true });
    return runCommand(command);
  };
  expect(await countHeld(brick, { ...edges, runCommand: afterRemoval })).toBe(null);
});

test.each([
  { what: 'a read error', result: { code: 1 } },
  { what: 'a signal', result: { code: null } },
  { what: 'incomplete output', result: { stdout: '0122' } },
])('after $what the count is unknown', async ({ result }) => {
  hold('00', 3);
  const failing: RunCommand = async (command) => ({ ...(await runCommand(command)), ...result });
  expect(await countHeld(brick, { ...edges, runCommand: failing })).toBe(null);
});

test('a brick with many files is not counted again for a few new ones', async () => {
  let inodes = 100_000;
  const count = createHeldCounter(edges, async () => inodes);
  hold('00', 500);
  expect((await count(brick))?.held).toEqual([500]);
  hold('00', 510);
  // 500 of 128,000 files were counted.
  inodes += 640;
  expect((await count(brick))?.held).toEqual([500]);
  inodes += 1;
  expect((await count(brick))?.held).toEqual([510]);
});

test('a brick with few files is only counted again after the number of inodes in use has changed', async () => {
  let inodes: number | null = 10;
  const count = createHeldCounter(edges, async () => inodes);
  hold('00', 1);
  expect((await count(brick))?.held).toEqual([1, 1, 1, 1, 1]);
  hold('00', 2);
  expect((await count(brick))?.held).toEqual([1, 1, 1, 1, 1]);
  inodes = 11;
  expect((await count(brick))?.held).toEqual([2, 2, 2, 2, 2]);
  // A filesystem that does not count them may have changed at any time.
  inodes = null;
  hold('00', 3);
  expect((await count(brick))?.held).toEqual([3, 3, 3, 3, 3]);
  hold('00', 4);
  expect((await count(brick))?.held).toEqual([4, 4, 4, 4, 4]);
});
