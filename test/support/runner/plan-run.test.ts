// Which files each command runs, and what it prints about the others.
import { expect, test } from 'vitest';
import { shardCount } from '../../slow-tests.ts';
import { chooseRun } from './choose-run.ts';
import { listTests, pathOf } from './list-tests.ts';
import { planRun, type RunPlan } from './plan-run.ts';

const files = listTests();
const plan = (line: string): RunPlan =>
  planRun(files, chooseRun(line.split(' '), undefined, '00000002ff'), true);
const shardsOf = (suite: string): RunPlan[] =>
  Array.from({ length: shardCount }, (_, at) => plan(`${suite} --shard ${at + 1}`));
const runsOf = (...plans: RunPlan[]) => plans.flatMap(({ stages }) => stages.flatMap(({ tests }) => tests));
const filesOf = (...plans: RunPlan[]): string[] =>
  runsOf(...plans)
    .flatMap((run) => run.files ?? [])
    .sort();

test('test:all runs each file once, except those on OpenStack and virtual machines, as do npm test and test:rest together', () => {
  const manual = ['openstack', 'own-kernel', 'snapshots', 'thin-pools'].map((name) =>
    pathOf(`lab/disks/${name}`),
  );
  const all = files.map(({ path }) => path).filter((path) => !manual.includes(path));
  expect(filesOf(plan('all'))).toEqual(all.sort());
  expect(new Set(filesOf(plan('main'), plan('rest')))).toEqual(new Set(all));
});

test.each(['all', 'rest'])('the shards of test:%s add up to the whole', (suite) => {
  const shards = shardsOf(suite);
  expect(filesOf(...shards)).toEqual(filesOf(plan(suite)));
  expect(shards.filter(({ hasBenches }) => hasBenches)).toHaveLength(suite === 'all' ? 1 : 0);
});

test('each gate runs the labs that guard data and the seeds, and all gates together run the rest', () => {
  const labs = [
    'expansion/growth',
    'expansion/harmless-expansion',
    'repairs/replace-brick',
    'moves/shrink',
    'disks/format-disk',
  ];
  const always = [...labs.map((name) => `lab/${name}`), 'simulation/proof/seeds'].map(pathOf);
  const gates = shardsOf('gate');
  for (const gate of gates) expect(filesOf(gate)).toEqual(expect.arrayContaining(always));
  expect(new Set(filesOf(...gates))).toEqual(new Set(filesOf(plan('rest'))));
  expect(runsOf(...gates).filter((run) => run.part !== 'rest' || !run.files?.length)).toEqual([]);
});

test('the gate prints its shard, and counts what it leaves out', () => {
  const gate = plan('gate');
  const left = filesOf(plan('rest')).length - filesOf(gate).length;
  expect(gate.opening[0]).toContain(`shard 3 of ${shardCount}, from commit 00000002`);
  expect(gate.closing).toEqual([
    expect.stringContaining('npm run test:gate -- --shard 3'),
    expect.stringContaining(`not run: ${left} test files`),
  ]);
});

test('a filter goes to vitest, with all cases and without a repeat', () => {
  expect(runsOf(plan('main mesh -t x'))).toEqual([
    { part: 'all', projects: ['!openstack'], args: ['mesh', '-t', 'x'] },
  ]);
});

test.each([
  ['gate', undefined, 1],
  ['gate', '4', 4],
  ['gate --shard=2', '4', 2],
  [`all --shard 2/${shardCount}`, undefined, 2],
  ['all', '', undefined],
  ['main', '4', undefined],
])('without a commit, "%s" with MORTAR_SHARD=%s runs shard %s', (line, variable, number) => {
  expect(chooseRun(line.split(' '), variable, null).shard?.number).toBe(number);
});

test.each([
  ...['', ' 0', ` ${shardCount + 1}`, ' 1.5', ' x', ' 1/1'].map((text) => [
    `gate --shard${text}`,
    `from 1 to ${shardCount}`,
  ]),
  ['main --shard 1', 'works only with'],
  ['all mesh --shard 1', 'without other arguments'],
  ['some', 'invalid suite "some"'],
])('"%s" is refused', (line, message) => {
  expect(() => plan(line)).toThrow(message);
});
