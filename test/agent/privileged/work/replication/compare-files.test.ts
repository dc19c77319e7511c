// The comparison of files with their copies. It runs on directories in place of the two mounts.
import { linkSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { compareMounted } from '../../../../../agent/privileged/work/replication/compare-files.ts';
import { createComparisons } from '../../../../../agent/privileged/work/replication/comparisons.ts';
import type { Clock } from '../../../../../shared/runtime/clock.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';

const other = { creator: '', user: 'root', host: 'backup1', volume: 'copy' };
let root: string;
/** Only a mount knows the path of a GFID. */
const paths = new Map<string, string>();
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-compare-'));
  for (const side of ['here', 'there']) mkdirSync(join(root, side, '.gfid'), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** Writes a file of the volume with its copy, which is null if it is missing, and returns its GFID, which begins with `digits`. */
function addFile(digits: string, path: string, copy: string | null): string {
  const gfid = `${digits.padEnd(8, digits)}-0000-0000-0000-000000000000`;
  write(`brick${path}`, 'text');
  mkdirSync(join(root, 'brick/.glusterfs', gfid.slice(0, 2), gfid.slice(2, 4)), { recursive: true });
  linkSync(
    join(root, 'brick', path),
    join(root, 'brick/.glusterfs', gfid.slice(0, 2), gfid.slice(2, 4), gfid),
  );
  write(`here/.gfid/${gfid}`, 'text');
  paths.set(gfid, path);
  if (copy !== null) write(`there/.gfid/${gfid}`, copy);
  return gfid;
}

function compare(newestAt: number, again: string[], syncedAt = Date.now() + 60_000) {
  const files = { volume: 'films', brick: join(root, 'brick'), other, syncedAt, newestAt, again };
  return compareMounted(files, join(root, 'here'), join(root, 'there'), (gfid) => paths.get(gfid) ?? '');
}

test('each differing file is listed once, and the trash is left out', () => {
  addFile('a', '/same', 'text');
  const gfid = addFile('b', '/films/b', 'other');
  addFile('c', '/.trashcan/old', null);
  expect(compare(Date.now(), [gfid, gfid])).toEqual({
    ...{ files: 2, differing: ['/films/b'], gfids: [gfid], problem: null },
  });
});

test('a file that has changed since the last copy is left out', () => {
  const gfid = addFile('a', '/new', null);
  expect(compare(Date.now(), [gfid], Date.now() - 60_000)).toMatchObject({ files: 0, differing: [] });
});

test('the newest copies before an interruption are compared among many others', () => {
  const interruptedAt = Date.UTC(2026, 10, 21, 10);
  const digits = [...'0123456789abcdef'];
  const others = digits.flatMap((a) => [a, `${a}0`, `${a}1`]).map((sign) => sign.padEnd(2, '2'));
  for (const sign of others) addFile(sign, `/${sign}`, 'text');
  const lost = addFile('ff', '/lost', '');
  const changes = `GlusterFS Changelog | version: v1.2 | encoding : 2\nEx\0D${lost}\0`;
  write(`brick/.glusterfs/changelogs/2026/11/21/CHANGELOG.${interruptedAt / 1_000 + 1}`, changes);
  write(`brick/.glusterfs/changelogs/2026/11/21/CHANGELOG.${interruptedAt / 1_000 + 16}`, '');
  expect(compare(interruptedAt, [])).toMatchObject({
    ...{ files: 16, differing: ['/lost'], gfids: [lost] },
  });
});

test('a comparison that cannot run is a problem, and is tried again after five minutes', async () => {
  let [elapsed, runs] = [0, 0];
  const clock = { now: () => 1_000, elapsed: () => elapsed } as unknown as Clock;
  const runTask = () => {
    runs += 1;
    return Promise.reject(new Error('systemd-run is missing'));
  };
  const comparisons = createComparisons(withRunner({ clock, runTask }));
  const look = async () => {
    const check = comparisons.checkOf({ volume: 'films', path: '/b', syncedAt: 0 }, other);
    await new Promise(setImmediate);
    return check;
  };
  expect(await look()).toBe(null);
  expect(await look()).toEqual({ at: 1_000, files: 0, differing: [], problem: 'systemd-run is missing' });
  expect(runs).toBe(1);
  elapsed = 300_000;
  await look();
  expect(runs).toBe(2);
});

test('a difference is compared again when the worker has copied something, and after an interruption', async () => {
  let [elapsed, runs] = [0, 0];
  const clock = { now: () => 1_000, elapsed: () => elapsed } as unknown as Clock;
  const runTask = answerTasks({
    'compare-files'() {
      runs += 1;
      return { files: 1, differing: ['/films/a'], gfids: ['a'.repeat(36)], problem: null };
    },
  });
  const comparisons = createComparisons(withRunner({ clock, runTask }));
  const runsAt = async (ms: number, syncedAt: number) => {
    elapsed = ms;
    comparisons.checkOf({ volume: 'films', path: '/b', syncedAt }, other);
    await new Promise(setImmediate);
    return runs;
  };
  expect(await runsAt(0, 1_000)).toBe(1);
  expect(await runsAt(60_000, 1_000)).toBe(1);
  expect(await runsAt(60_000, 2_000)).toBe(2);
  expect(await runsAt(61_000, 3_000)).toBe(2);
  comparisons.noteInterruption({ volume: 'films', path: '/b', syncedAt: 3_000 }, other);
  expect(await runsAt(62_000, 3_000)).toBe(2);
  expect(await runsAt(120_000, 3_000)).toBe(3);
  expect(await runsAt(180_000, 3_000)).toBe(3);
});
