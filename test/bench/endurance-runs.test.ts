// No recorded run of the endurance test is lost, or hidden by a shorter one.
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { beginRun, fingerprintSource, type Run, readRuns, runsPath, runsTable } from './endurance-runs.ts';

const beginning = { source: 'old', commit: '1234567', command: 'npm run endure', seed: 1, askedMinutes: 20 };
const counts = { minutes: 45, faults: 9, plans: 2, files: 800, changes: 1, wrongFiles: 0, excused: 1 };
const run: Run = { ...beginning, ...counts, result: 'passed' };

function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-runs-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

test('each run of a seed keeps its line, also if it fails, overlaps another or never ends', () => {
  const path = join(makeDirectory(), 'runs.tsv');
  copyFileSync(runsPath, path);
  const [first, , third] = [1, 2, 3].map(() => beginRun(path, beginning));
  third?.({ ...counts, result: 'passed' });
  first?.({ result: 'a\tserver\nis gone' });
  expect(readRuns(path)).toMatchObject([
    ...readRuns(runsPath),
    { ...beginning, result: 'a server is gone' },
    { ...beginning, result: 'did not end' },
    run,
  ]);
});

test('the runs on one source are summed, including failed ones', () => {
  const table = runsTable([{ ...run, wrongFiles: 3, result: 'files are wrong' }, run]);
  expect(table.split('\n').slice(2)).toEqual(['| `old` | 1 | 2 | 1 | 1.5 | 18 | 1,600 | 3 | 2 |', '']);
});

test.each<[string, Partial<Run>, string[]]>([
  ['as long', {}, ['new']],
  ['shorter', { askedMinutes: 5 }, ['new', 'old']],
  ['broken off', { minutes: 3 }, ['new', 'old']],
  ['of another seed', { seed: 2 }, ['new', 'old']],
])('the sources that are shown after a later run that is %s', (_, later, sources) => {
  expect(runsTable([run, { ...run, source: 'new', ...later }]).match(/(?<=`)\w+/g)).toEqual(sources);
});

test.each([
  ['agent/main.ts', true],
  ['package-lock.json', true],
  ['test/lab/machinery/endurance/faults.ts', true],
  ['packaging/documentation/guide/figures.md', false],
  ['test/bench/endurance.tsv', false],
])('whether %s belongs to the source: %s', (path, belongs) => {
  const root = makeDirectory();
  const before = fingerprintSource(root);
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), 'changed');
  expect(fingerprintSource(root) !== before).toBe(belongs);
});
