// Which files each command runs, in a small checkout with real commits and results.
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { takeFingerprints } from '../results/fingerprints.ts';
import { keepResult, recordResults } from '../results/last-results.ts';
import { readHistory } from '../results/owed-tests.ts';
import { estimateSeconds } from './lanes.ts';
import { listTests, pathOf, type TestFile } from './list-tests.ts';
import { describeFiles, describeOwed, planFiltered, planRun } from './plan-run.ts';
import { gateSeconds, type Suite, selectTests } from './select-tests.ts';

const files = listTests();
const slow = files.filter(({ tier }) => tier !== 'main' && tier !== 'manual');
const halfMoved = pathOf('lab/remedies/half-moved');
const settleMoves = 'agent/privileged/work/copies/half-moved.ts';
let root: string;

const git = (...words: string[]) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@localhost', ...words], { cwd: root });
const pathsOf = (some: readonly { path: string }[]) => some.map(({ path }) => path).sort();
const select = (suite: Suite) => selectTests(files, suite, readHistory(root));
const chosen = (suite: Suite) =>
  planRun(select(suite), suite, true)
    .flatMap(({ tests }) => tests.flatMap((run) => run.files))
    .sort();

function edit(path: string) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  appendFileSync(join(root, path), '.');
}

function commit(...paths: string[]) {
  paths.forEach(edit);
  git('add', ...paths);
  git('commit', '--quiet', '--message=change');
}

function pass(some: readonly TestFile[], day = 1, isFull = false) {
  const { ofCovered, ofAllCode } = takeFingerprints(root);
  const at = new Date(Date.UTC(2027, 0, day)).toISOString();
  for (const file of some)
    keepResult(root, file.path, {
      at,
      passedOn: ofCovered(file),
      ...(isFull && { fullyPassedOn: ofAllCode(file) }),
    });
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-gate-'));
  git('init', '--quiet');
  appendFileSync(join(root, '.git/info/exclude'), '.cache\n');
  commit(settleMoves, 'agent/privileged/work/copies/bad-copies.ts', 'coordinator/cli/commands/df.ts');
});
afterEach(() => rmSync(root, { recursive: true }));

test('test:all runs each file once except that on OpenStack, as do npm test and test:owed together', () => {
  const all = pathsOf(files).filter((path) => path !== pathOf('lab/disks/openstack'));
  expect(chosen('all')).toEqual(all);
  expect(new Set([...chosen('main'), ...chosen('owed')])).toEqual(new Set(all));
});

test('test:all continues with what has not fully passed on the present code', () => {
  const [first, second, ...others] = select('all') as [TestFile, TestFile, ...TestFile[]];
  pass(others, 1, true);
  pass([second]);
  expect(chosen('all')).toEqual(pathsOf([first, second]));
  edit(halfMoved);
  const quick = files.filter(({ tier }) => tier === 'main');
  expect(chosen('all')).toEqual(pathsOf([first, second, { path: halfMoved }, ...quick]));
  edit('shared/lib/time.ts');
  expect(chosen('all')).toHaveLength(others.length + 2);
});

test('each gate runs the labs that guard data and the seeds, within its budget, and the others in turn', () => {
  const labs = [
    'expansion/growth',
    'expansion/harmless-expansion',
    'repairs/replace-brick',
    'moves/shrink',
    'moves/old-copies',
    'remedies/executor',
    'disks/format-disk',
  ];
  const always = [...labs.map((name) => `lab/${name}`), 'simulation/proof/seeds'].map(pathOf);
  const waiting = new Set(pathsOf(slow.filter(({ tier }) => tier !== 'long')));
  pass(slow);
  for (let day = 2; day < 60 && waiting.size > 0; day += 1) {
    const gate = select('gate');
    expect(pathsOf(gate)).toEqual(expect.arrayContaining(always));
    expect(estimateSeconds(gate)).toBeLessThanOrEqual(gateSeconds);
    pass(gate, day);
    for (const { path } of gate) waiting.delete(path);
  }
  expect([...waiting]).toEqual([]);
});

test.each([
  ['nothing else is owed', slow],
  ['all others are owed too', []],
])(
  'the gate runs the lab of a change, before and after its commit and after further ones, if %s',
  (_, passed) => {
    commit('coordinator/core/execution/advance-step.ts', 'agent/observe/firewall/firewall.ts');
    pass(passed, 1);
    pass(
      passed.filter(({ path }) => path === halfMoved),
      2,
    );
    edit(settleMoves);
    expect(chosen('gate')).toContain(halfMoved);
    commit(settleMoves);
    commit('packaging/documentation/guide/servers.md');
    commit('coordinator/notify/email.ts');
    commit('coordinator/core/plans/write-plan.ts', 'test/lab/clients/helper.ts');
    expect(chosen('gate')).toContain(halfMoved);
  },
);

test('a file that failed comes first until it passes, in other clones too', () => {
  pass(slow);
  keepResult(root, halfMoved, { at: '2027-02-01T00:00:00.000Z', passedOn: null });
  recordResults(root, pathsOf(slow));
  rmSync(join(root, '.cache'), { recursive: true });
  commit('coordinator/cli/commands/df.ts');
  expect(describeFiles(select('gate'), readHistory(root))[0]).toBe(`  ${halfMoved}: failed last`);
  expect(describeOwed(select('owed'), readHistory(root))).toContain(`failed last: ${halfMoved}`);
  pass(select('owed'), 40);
  expect(describeOwed(select('owed'), readHistory(root))).toBe('owed: nothing');
});

test('what covers a change is owed until it has passed, even without git', () => {
  rmSync(join(root, '.git'), { recursive: true });
  pass(slow);
  edit('agent/privileged/work/slots/thin-pool.ts');
  expect(chosen('owed')).toContain(pathOf('lab/disks/thin-pools'));
  expect(chosen('owed')).not.toContain(halfMoved);
  pass(select('gate'), 2);
  expect(describeOwed(select('owed'), readHistory(root))).toMatch(
    /^owed: 1 test file, about \d+ min; "npm run test:owed"/,
  );
});

test('a filter goes to vitest, with all cases and without a repeat', () => {
  expect(planFiltered(['mesh', '-t', 'x'])[0]?.tests).toEqual([
    { part: 'all', projects: ['!openstack'], args: ['mesh', '-t', 'x'] },
  ]);
});
