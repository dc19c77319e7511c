// Only entries of the quarantine whose file still exists count.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCorruptFiles } from '../../../../agent/privileged/brick/read-quarantine.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const gfid = '802f0bfe-0a52-4e9b-af6b-5508454107e1';
const [stub, entry, link] = [
  'quarantine/stub-00000000-0000-0000-0000-000000000008',
  `quarantine/${gfid}`,
  `80/2f/${gfid}`,
];

test.each([
  ['no bit rot detection', false, [link]],
  ['an intact file', false, [stub, link]],
  ['a replaced file', false, [stub, entry]],
  ['a marked file', true, [stub, entry, link]],
])('a brick with %s has corrupt files: %s', async (_, expected, files) => {
  const brick = mkdtempSync(join(tmpdir(), 'mortar-brick-'));
  onTestFinished(() => rmSync(brick, { recursive: true }));
  for (const path of files.map((file) => join(brick, '.glusterfs', file))) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
  }
  const file = { sign: 'corrupt', path: `.glusterfs/${link}`, gfid };
  expect(await readCorruptFiles(brick, systemFilesystem)).toEqual(expected ? [file] : []);
});
