// The judge of the endurance test, without a lab: what it demands, what it leaves open, and what it excuses.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createRandom } from '../../simulation/random.ts';
import type { Change, Listing } from '../machinery/endurance/files/change.ts';
import { findExcuse } from '../machinery/endurance/files/excuses.ts';
import { type Attempt, afterLosingCache } from '../machinery/endurance/files/file-record.ts';
import { judgeFiles, type Problem } from '../machinery/endurance/files/judge-files.ts';
import { createVolumeRecord } from '../machinery/endurance/files/volume-record.ts';
import { plantedBugs, sourceRoot } from '../machinery/endurance/planted-bugs.ts';
import { drawSite } from '../machinery/endurance/site.ts';

const folder = join(import.meta.dirname, '../machinery/endurance/files');

/** A change of `d/a` at `second`. */
function made(second: number, change: object, isOwed = true): Attempt {
  const at = second * 1_000;
  return {
    change: { path: 'd/a', isSynced: false, ...change } as Change,
    beganAt: at,
    endedAt: at + 1,
    isOwed,
  };
}

const created = made(0, { kind: 'create', stamp: 1, count: 2, isSynced: true });
const append = { kind: 'append', stamp: 3, count: 1 };
const overwrite = { kind: 'overwrite', at: 1, stamp: 3, count: 1 };
const rename = { kind: 'rename', to: 'd/b' };
const link = { kind: 'link', to: 'd/b' };
const remove = { kind: 'delete' };
const kindsOf = (attempts: readonly Attempt[], listing: Listing) =>
  judgeFiles([attempts], listing)
    .map(({ kind }) => kind)
    .join();

test.each<[string, object, boolean, Listing, string]>([
  ['an append', append, true, { 'd/a': [1, 2, 3] }, ''],
  ['a lost append', append, true, { 'd/a': [1, 2] }, 'short'],
  ['a repeated append', append, true, { 'd/a': [1, 2, 3, 3] }, 'long'],
  ['a failed append without an effect', append, false, { 'd/a': [1, 2] }, ''],
  ['a failed append with a hole', append, false, { 'd/a': [1, 2, 0] }, ''],
  ['a failed append that shortens the file', append, false, { 'd/a': [1] }, 'short'],
  ['a lost overwrite', overwrite, true, { 'd/a': [1, 2] }, 'wrong'],
  ['a torn overwrite that has failed', overwrite, false, { 'd/a': [1, -1] }, ''],
  ['damage beside a failed overwrite', overwrite, false, { 'd/a': [0, 3] }, 'wrong'],
  ['a rename', rename, true, { 'd/b': [1, 2] }, ''],
  ['a rename that leaves the old name', rename, true, { 'd/a': [1, 2], 'd/b': [1, 2] }, 'returned'],
  ['an old name instead of the new one', rename, true, { 'd/a': [1, 2] }, 'returned,missing'],
  ['a failed rename without an effect', rename, false, { 'd/a': [1, 2] }, ''],
  ['a failed rename that loses the file', rename, false, {}, 'missing'],
  ['a lost link', link, true, { 'd/a': [1, 2] }, 'missing'],
  ['a failed link that loses the first name', link, false, { 'd/b': [1, 2] }, 'missing'],
  ['a deleted file that returns', remove, true, { 'd/a': [1, 2] }, 'returned'],
  ['a failed deletion with its effect', remove, false, {}, ''],
  ['a failed deletion that damages the file', remove, false, { 'd/a': 'EIO' }, 'unreadable'],
  ['a directory that cannot be listed', remove, true, { d: 'ESTALE' }, 'unreadable'],
])('judges %s', (_, change, isOwed, listing, kind) => {
  expect(kindsOf([created, made(1, change, isOwed)], listing)).toBe(kind);
});

test.each<[string, Attempt[], boolean[]]>([
  ['a recent change', [made(150, append)], [true, false]],
  ['no synced change', [made(150, append), made(160, { ...append, isSynced: true })], [true, true, true]],
  ['no change that was written back', [made(100, append)], [true, true]],
  ['no later change', [made(201, append)], [true, true]],
  [
    'what follows a lost change',
    [made(150, append), made(201, { ...append, isSynced: true })],
    [true, false, false],
  ],
])('a power cut without survivors takes %s', (_, attempts, owed) => {
  expect(
    afterLosingCache([created, ...attempts], { at: 200_000, unsyncedMs: 90_000 }).map(({ isOwed }) => isOwed),
  ).toEqual(owed);
});

test.each([
  [210, [true, true, true]],
  [300, [true, false, false]],
])('a sync at %i s saves a file only while copies survive the cut', (second, owed) => {
  const attempts = [created, made(150, append), made(second, { ...append, isSynced: true })];
  const cut = { at: 200_000, unsyncedMs: 90_000, survivedUntil: 250_000 };
  expect(afterLosingCache(attempts, cut).map(({ isOwed }) => isOwed)).toEqual(owed);
});

const calm = { losses: [], troubles: [], copies: 'replicas', hasPassed: false } as const;

test.each([
  ['that file', 'gluster1:/bricks/b1/d/a', 'named loss'],
  ['another file', 'gluster1:/bricks/b1/dd/a', null],
])('the excuse for the loss of %s', (_, loss, excuse) => {
  const problem = { kind: 'wrong', path: 'd/a', sentence: '', attempts: [created, made(1, append)] } as const;
  expect(findExcuse(problem, { ...calm, losses: [loss] })).toBe(excuse);
});

test('the loss of an old name does not excuse its file', () => {
  const problem = {
    kind: 'missing',
    path: 'd/b',
    sentence: '',
    attempts: [created, made(1, rename)],
  } as const;
  expect(findExcuse(problem, { ...calm, losses: ['/d/a'] })).toBeNull();
});

const links = [made(200, link), made(201, remove), made(202, { kind: 'rename', path: 'd/b', to: 'd/c' })];
const outages = (count: number, from = 200_000) => [{ from, to: Infinity, outages: count }];
const [deleted, appended] = [[made(201, remove)], [made(201, append)]];
const fragments = { copies: 'fragments', troubles: outages(1), hasPassed: true };
const inTurn = { ...fragments, troubles: outages(2) };
const filled = { ...fragments, troubles: [{ ...outages(1)[0], hasFullDisk: true }] };

test.each<[string, Problem['kind'], Attempt[], object, string | null]>([
  ['two links in an outage', 'returned', links, { troubles: outages(1) }, 'names-return'],
  ['two links without an outage', 'returned', links, { troubles: outages(0) }, null],
  ['two links without replicas', 'returned', links, { troubles: outages(1), copies: 'none' }, null],
  ['a deletion in one outage', 'returned', deleted, { troubles: outages(1) }, null],
  ['a deletion in two', 'returned', deleted, { troubles: outages(2) }, 'names-return'],
  ['a deletion long before two', 'returned', deleted, { troubles: outages(2, 900_000) }, null],
  ['short fragments', 'short', appended, fragments, 'sizes-outdated'],
  ['fragments that stay short', 'short', appended, { ...fragments, hasPassed: false }, null],
  ['short fragments without an outage', 'short', appended, { ...fragments, troubles: [] }, null],
  ['unlisted fragments after one outage', 'missing', [], fragments, null],
  ['unlisted fragments after two', 'missing', [], inTurn, 'heals-never-end'],
  ['fragments that stay missing', 'missing', [], { ...inTurn, hasPassed: false }, null],
  ['unreadable fragments', 'unreadable', [], inTurn, null],
  ['short replicas', 'short', appended, { ...fragments, copies: 'replicas' }, null],
  ['wrong fragments', 'wrong', appended, fragments, null],
  ['wrong fragments on a full disk', 'wrong', appended, filled, 'fragments-torn'],
  ['older fragments on a full disk', 'wrong', [], filled, null],
  ['wrong replicas on a full disk', 'wrong', appended, { ...filled, copies: 'replicas' }, null],
])('the excuse without a plan for %s', (_, kind, attempts, circumstances, excuse) => {
  const problem = { kind, path: 'd/a', sentence: '', attempts: [created, ...attempts] };
  expect(findExcuse(problem, { ...calm, ...circumstances })).toBe(excuse);
});

test.each([
  ['during the second of two outages', 500_000, Infinity, 'heals-never-end'],
  ['when both are healed', 500_000, 600_000, null],
  ['long after the first', 900_000, Infinity, null],
])('the excuse for an unreadable directory %s', (_, from, to, excuse) => {
  const problem = { kind: 'unreadable', path: 'd', sentence: '', attempts: [] } as const;
  const troubles = [
    { from: 0, to: 100_000, outages: 1 },
    { from, to, outages: 1 },
  ];
  expect(findExcuse(problem, { ...calm, copies: 'fragments', troubles })).toBe(excuse);
});

test('the record agrees with a local filesystem after random changes, until one byte differs', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'mortar-judge-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const run = (task: string, input = '') =>
    execFileSync(process.execPath, [join(folder, 'main.ts'), task, directory], {
      input,
      encoding: 'utf8',
    });
  const record = createVolumeRecord(() => 0);
  const random = createRandom(1);
  const changes: Change[] = [];
  for (let turn = 0; turn < 400; turn += 1)
    await record.change('web1', random, async (change) => changes.push(change) > 0);
  expect(new Set(changes.map(({ kind, isSynced }) => `${kind} ${isSynced}`)).size).toBe(11);
  expect(run('change', changes.map((change) => JSON.stringify(change)).join('\n'))).toBe('ok\n'.repeat(400));
  expect(record.judge(JSON.parse(run('read')), 1)).toEqual([]);

  const [path = ''] = record.restingPaths();
  writeFileSync(join(directory, path), 'x', { flag: 'r+' });
  expect(record.judge(JSON.parse(run('read')), 1)).toMatchObject([
    { path, sentence: expect.stringContaining('garbage') },
  ]);
});

test('the judge and the clients import nothing of Mortar', () => {
  const imports = readdirSync(folder).flatMap(
    (name) => readFileSync(join(folder, name), 'utf8').match(/from '\.\.[^']+'/g) ?? [],
  );
  expect(new Set(imports)).toEqual(new Set(["from '../../../../simulation/random.ts'"]));
});

test('ten seeds in a row have each type with copies on each version, and both numbers of coordinators', () => {
  const sites = Array.from({ length: 10 }, (_, at) => drawSite(at + 7));
  expect(new Set(sites.map(({ distribution, volumes }) => `${distribution} ${volumes[0]?.name}`)).size).toBe(
    10,
  );
  expect(new Set(sites.map(({ distribution, coordinators }) => `${distribution} ${coordinators}`)).size).toBe(
    4,
  );
});

test.each(Object.entries(plantedBugs))('the bug %s still fits its source', (_, { file, find }) => {
  expect(readFileSync(join(sourceRoot, file), 'utf8').split(find)).toHaveLength(2);
});
