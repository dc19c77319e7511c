// The state of this process belongs to it alone.
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openStateDirectory } from '../../../../agent/privileged/host/open-state-directory.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

let root: string;
let directory: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-state-'));
  directory = join(root, 'privileged');
});
afterEach(() => rmSync(root, { recursive: true }));

test('it is made where it is missing, with an empty place for scratch files that other users cannot read', async () => {
  const scratch = await openStateDirectory(systemFilesystem, directory);
  expect(statSync(scratch).mode & 0o777).toBe(0o700);
  writeFileSync(join(scratch, 'left'), 'by a killed run');
  writeFileSync(join(directory, 'epoch'), '7\n');
  expect(await openStateDirectory(systemFilesystem, directory)).toBe(scratch);
  expect(existsSync(join(scratch, 'left'))).toBe(false);
  expect(existsSync(join(directory, 'epoch'))).toBe(true);
});

test('what a killed run had not finished writing is gone at the next start', async () => {
  await openStateDirectory(systemFilesystem, directory);
  writeFileSync(join(directory, '.epoch.0123.tmp'), '9');
  writeFileSync(join(directory, 'epoch'), '8');
  await openStateDirectory(systemFilesystem, directory);
  expect(readdirSync(directory).sort()).toEqual(['epoch', 'format', 'scratch']);
});

test('it may be reached by a link, as on a server with a small system disk', async () => {
  symlinkSync(root, `${root}-link`);
  try {
    await expect(openStateDirectory(systemFilesystem, `${root}-link/privileged`)).resolves.toMatch(
      /scratch$/,
    );
    const linked = join(`${root}-link`, 'linked');
    symlinkSync(directory, linked);
    await expect(openStateDirectory(systemFilesystem, linked)).resolves.toBe(join(linked, 'scratch'));
  } finally {
    rmSync(`${root}-link`);
  }
});

test.each([
  ['it', () => directory],
  ['the directory that it lies in', () => root],
])('it is refused when %s can be written to by a group or by all users', async (_, path) => {
  mkdirSync(directory);
  for (const mode of [0o775, 0o757]) {
    chmodSync(path(), mode);
    await expect(openStateDirectory(systemFilesystem, directory)).rejects.toMatchObject({
      code: 'bad-config',
    });
  }
});
