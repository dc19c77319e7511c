// Marked files in real directories, with the attributes that GlusterFS gives them.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { inspectMarks } from '../../../../agent/privileged/observers/busy-files.ts';
import { systemClock as clock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { type RunCommand, runCommand } from '../../../../shared/runtime/run-command.ts';

const gfid = 'abcd0000-0000-4000-8000-000000000002';
const hex = (counters: string[]) => `0x${counters.map((each) => each.padStart(16, '0')).join('')}`;

function inspect({
  dirty = ['1', '1'],
  version = 'f7a',
  ageS = 0,
  marks = [gfid],
  fails = false,
  isDirectory = false,
}) {
  const brick = mkdtempSync(join(tmpdir(), 'mortar-busy-'));
  onTestFinished(() => rmSync(brick, { recursive: true }));
  mkdirSync(`${brick}/.glusterfs/ab/cd`, { recursive: true });
  const file = `${brick}/.glusterfs/ab/cd/${gfid}`;
  if (isDirectory) symlinkSync('../../..', file);
  else writeFileSync(file, '');
  utimesSync(file, 0, clock.now() / 1000 - ageS);
  const text = `# file: ${file}\ntrusted.ec.dirty=${hex(dirty)}\ntrusted.ec.version=${hex([version, '1'])}\n`;
  const getfattr: RunCommand = (command) =>
    runCommand({ ...command, file: fails ? 'false' : 'echo', args: [text] });
  return inspectMarks(brick, marks, { filesystem, clock, runCommand: getfattr });
}

test.each<[string, boolean | null, Parameters<typeof inspect>[0]]>([
  ['a locked file', true, {}],
  ['a file between two writers', true, { dirty: ['0', '0'] }],
  ['a deleted file', true, { marks: [gfid.replace('a', 'b')], fails: true }],
  ['a changing directory', true, { isDirectory: true }],
  ['a file that is only read', true, { ageS: 61 }],
  ['a missed write', false, { dirty: ['2', '1'] }],
  ['missed changes of metadata', false, { dirty: ['1', '10'] }],
  ['a copy that is being healed', false, { version: '4000000000000ef5' }],
  ['too many marks', false, { marks: Array(2_001).fill(gfid), fails: true }],
  ['unreadable attributes', null, { fails: true }],
])('for %s, the answer is %s', async (_, answer, file) => {
  expect((await inspect(file)).isOnlyBusy).toBe(answer);
});

test('the mark of a deleted file does not count as a pending heal', async () => {
  expect(await inspect({ marks: [gfid, gfid.replace('a', 'b')] })).toMatchObject({ lingeringHeals: 1 });
});

test.each([
  ['both are written', true, {}, { version: 'f7b' }],
  ['both are only read', true, { ageS: 61 }, { ageS: 90 }],
  ['one gets no writes', false, {}, { ageS: 61 }],
  ['one directory is idle', false, { isDirectory: true }, { isDirectory: true, ageS: 61 }],
  ['one has a time in the future', false, {}, { ageS: -3600 }],
  ['one has missed earlier writes', false, { ageS: 61 }, { ageS: 61, version: 'ef5' }],
  ['one lacks the file', false, {}, { marks: [gfid.replace('a', 'b')] }],
])('if %s, two copies have the same hash: %s', async (_, isSame, one, other) => {
  expect((await inspect(one)).busyHash === (await inspect(other)).busyHash).toBe(isSame);
});
