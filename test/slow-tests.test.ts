// The table of slow tests agrees with the files, and keeps the gate within its time.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { shardCount } from './slow-tests.ts';
import { estimateSeconds } from './support/runner/lanes.ts';
import { listTests, slowRows, type TestFile } from './support/runner/list-tests.ts';
import { selectTests } from './support/runner/select-tests.ts';

const files = listTests();
const pathsOf = (some: readonly TestFile[]): string[] => some.map(({ path }) => path);

test('each lab, browser, fleet and proof file has a row', () => {
  const missing = files.filter((file) => file.project !== 'unit' && !slowRows.includes(file));
  expect(pathsOf(missing), 'add these to test/slow-tests.ts').toEqual([]);
});

test('each row names tests that exist, once', () => {
  const paths = pathsOf(slowRows);
  expect(paths.filter((path) => !files.some((file) => file.path.startsWith(path)))).toEqual([]);
  expect(paths.filter((path, at) => paths.indexOf(path) !== at)).toEqual([]);
});

test('a file that runs only some cases in npm test runs the others later', () => {
  const samples = /\b(randomCases|spreadCases|killEverywhere|testPart)\(/;
  const cut = files.filter(({ path, tier }) => tier === 'main' && samples.test(readFileSync(path, 'utf8')));
  expect(pathsOf(cut), 'give these the tier main+shard in test/slow-unit-tests.ts').toEqual([]);
});

test('the gate takes at most 20 minutes after the 10 of npm test', () => {
  for (let shard = 1; shard <= shardCount; shard += 1) {
    const minutes = estimateSeconds(selectTests(files, 'gate', shard).chosen) / 60;
    expect(minutes, `shard ${shard}: raise shardCount, or split its longest file`).toBeLessThanOrEqual(20);
  }
});
