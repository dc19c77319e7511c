// Heal indices of every size, in real directories.
import { randomUUID } from 'node:crypto';
import { linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createHealIndexReader, readHealIndex } from '../../../../agent/privileged/brick/read-heal-index.ts';
import { mostPendingHeals } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';

const edges = { filesystem, runCommand };
const gfids = (count: number): string[] => Array.from({ length: count }, () => randomUUID());
const failing: RunCommand = (command) => runCommand({ ...command, file: 'false' });

/** The marks link to two files, as after a restart of the brick. */
function brickWith(marks: readonly string[]): string {
  const brick = mkdtempSync(join(tmpdir(), 'mortar-index-'));
  onTestFinished(() => rmSync(brick, { recursive: true }));
  const index = join(brick, '.glusterfs/indices/xattrop');
  mkdirSync(index, { recursive: true });
  for (const base of [0, 1]) writeFileSync(`${index}/xattrop-${base}`, '');
  for (const [at, mark] of marks.entries()) linkSync(`${index}/xattrop-${at % 2}`, `${index}/${mark}`);
  return brick;
}

test.each([0, 510, 511, 2_000])('%i marks are listed', async (count) => {
  const marks = gfids(count);
  const index = await readHealIndex(brickWith(marks), edges);
  expect(index).toMatchObject({ count, isRootMarked: false });
  expect(index?.marks?.toSorted()).toEqual(marks.toSorted());
});

test('a large index is only counted, and the mark of the root is still found', async () => {
  const brick = brickWith([...gfids(10_000), '00000000-0000-0000-0000-000000000001']);
  expect(await readHealIndex(brick, edges)).toEqual({ count: 10_001, marks: null, isRootMarked: true });
});

test('counting stops at the limit', async () => {
  const endless: RunCommand = (command) => runCommand({ ...command, file: 'yes', args: gfids(1) });
  const index = await readHealIndex(brickWith(gfids(600)), { filesystem, runCommand: endless });
  expect(index?.count).toBe(mostPendingHeals);
});

test('no program is needed if the links of one mark exceed the limit', async () => {
  // ext4 allows only 65,000 links.
  const lstat = async (path: string) =>
    Object.assign(await filesystem.lstat(path), { nlink: mostPendingHeals + 1 });
  const index = await readHealIndex(brickWith(gfids(600)), {
    filesystem: { ...filesystem, lstat },
    runCommand: failing,
  });
  expect(index?.count).toBe(mostPendingHeals);
});

test('an index that cannot be read to its end is unknown', async () => {
  expect(await readHealIndex(brickWith(gfids(600)), { filesystem, runCommand: failing })).toBeNull();
});

test('a large index is counted again only after a change', async () => {
  const marks = gfids(10_002);
  const brick = brickWith(marks);
  const run = vi.fn(runCommand);
  const read = createHealIndexReader({ filesystem, runCommand: run });
  for (let look = 0; look < 5; look += 1) expect((await read(brick))?.count).toBe(10_002);
  expect(run).toHaveBeenCalledTimes(2);
  rmSync(`${brick}/.glusterfs/indices/xattrop/${marks[0]}`);
  expect((await read(brick))?.count).toBe(10_001);
  rmSync(`${brick}/.glusterfs`, { recursive: true });
  expect(await read(brick)).toBeNull();
});
