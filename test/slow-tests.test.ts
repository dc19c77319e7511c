// The table of slow tests agrees with the files, covers all sources, and keeps the gate within its time.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isCoveredBy, listFiles } from './support/results/fingerprints.ts';
import { estimateSeconds } from './support/runner/lanes.ts';
import { listTests, slowRows, type TestFile } from './support/runner/list-tests.ts';
import { gateSeconds } from './support/runner/select-tests.ts';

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
  expect(pathsOf(cut), 'give these the tier main+turn in test/slow-unit-tests.ts').toEqual([]);
});

const paths = listFiles(join(import.meta.dirname, '..'));
const slow = files.filter(({ tier }) => tier !== 'main');

test('each slow file names sources, and each name matches one', () => {
  expect(pathsOf(slow.filter(({ covers }) => covers.length === 0))).toEqual([]);
  const parts = slow.flatMap((file) =>
    file.covers.map((part) => ({ ...file, path: 'none/none', covers: [part] })),
  );
  expect(
    parts.filter((one) => !paths.some((path) => isCoveredBy(one, path))).flatMap(({ covers }) => covers),
  ).toEqual([]);
});

test('each source is covered by a slow file that runs without a special command', () => {
  const sources = paths.filter(
    (path) => /^(agent|coordinator|shared|packaging)\//.test(path) && !path.endsWith('.md'),
  );
  const usual = slow.filter(({ tier }) => tier !== 'manual');
  expect(sources.length).toBeGreaterThan(1_000);
  const uncovered = sources.filter((path) => !usual.some((file) => isCoveredBy(file, path)));
  expect(uncovered, 'name these in the row of the test that is likeliest to find their faults').toEqual([]);
});

test('each file that waits for its turn fits into the gate', () => {
  const fits = (next: TestFile) =>
    estimateSeconds(files.filter((file) => file === next || file.tier === 'gate')) <= gateSeconds;
  expect(pathsOf(files.filter((file) => file.tier.endsWith('turn') && !fits(file))), 'split these').toEqual(
    [],
  );
});
