// The reads and the write of a proof, in real directories. The lab uses real mounts.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readSample } from '../../../../../agent/privileged/work/proof/read-sample.ts';
import { writeTestFile } from '../../../../../agent/privileged/work/proof/try-volume.ts';

function scratch(): string {
  const root = mkdtempSync(join(tmpdir(), 'mortar-proof-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

test('odd names are read, and links are not followed', async () => {
  const [root, outside] = [scratch(), scratch()];
  mkdirSync(join(root, 'a\nb'));
  writeFileSync(Buffer.concat([Buffer.from(`${root}/a\nb/`), Buffer.from([0xff])]), 'text');
  writeFileSync(join(outside, 'file'), 'text');
  symlinkSync(outside, join(root, 'link'));
  expect(await readSample(root, root)).toEqual({
    directories: 2,
    files: 1,
    badDirectories: [],
    badFiles: [],
  });
});

test('of a large tree, only a sample is read', async () => {
  const root = scratch();
  for (let at = 0; at < 64; at += 1) {
    const directory = join(root, `${at % 8}`, `${at}`);
    mkdirSync(directory, { recursive: true });
    for (const name of ['a', 'b']) writeFileSync(join(directory, name), '');
  }
  expect(await readSample(root, root)).toMatchObject({ directories: 17, files: 16 });
});

test('a file that the subvolume has and the volume hides is named, unlike its own entries and link files', async () => {
  const [root, names] = [scratch(), scratch()];
  for (const name of ['.shard', 'hidden directory']) mkdirSync(join(names, name));
  for (const place of [root, names]) writeFileSync(join(place, 'visible'), '');
  writeFileSync(join(names, 'hidden'), '');
  writeFileSync(join(names, 'link'), '', { mode: 0o1000 });
  expect(await readSample(root, names)).toEqual({
    directories: 1,
    files: 1,
    badDirectories: ['/hidden directory (ENOENT)'],
    badFiles: ['/hidden (ENOENT)'],
  });
});

test('the test file is removed, with that of an interrupted step', async () => {
  const root = scratch();
  writeFileSync(join(root, 'proof'), 'left');
  expect([await writeTestFile(join(root, 'proof')), readdirSync(root)]).toEqual([null, []]);
});
