// The walk of a real directory by the real programs; only getfattr, which not every machine has, is stood in for, because
// trusted attributes need root, too. The lab walks real bricks.
import {
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startWalker, type Walker } from '../../../../../agent/privileged/work/scan/start-walker.ts';
import type { BrickWalkConfig } from '../../../../../shared/protocol/agent-config.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock, type ManualClock } from '../../../../support/runtime/manual-clock.ts';
import { makeGlusterdStore } from '../../glusterd-store.ts';

const volumeId = '748d9401-d47a-491c-9951-64c83628e3cf';
const hex = (number: number) => number.toString(16).padStart(32, '0');
const quick: BrickWalkConfig = {
  entriesPerSecond: 100_000,
  busyShare: 1,
  restMs: 60_000,
  lookAgainMs: 5_000,
};

let root: string;
let brick: string;
let storeDirectory: string;
let clock: ManualClock;
let walkers: Walker[];
let mounted: string;
let programs: string[];
let gfids: Map<string, string>;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-walk-'));
  brick = join(root, 'brick');
  storeDirectory = makeGlusterdStore(brick);
  clock = createManualClock();
  walkers = [];
  mounted = volumeId;
  programs = [];
  gfids = new Map();
  mkdirSync(join(brick, '.glusterfs/indices'), { recursive: true });
});
afterEach(async () => {
  await Promise.all(walkers.map((walker) => walker.stop()));
  rmSync(root, { recursive: true });
  rmSync(storeDirectory, { recursive: true });
});

/** As Gluster makes one: with an identity, and its link. */
function makeFile(path: string): void {
  mkdirSync(join(brick, path, '..'), { recursive: true });
  writeFileSync(join(brick, path), path);
  const gfid = hex(gfids.size + 1);
  gfids.set(join(brick, path), gfid);
  mkdirSync(join(linkOf(gfid), '..'), { recursive: true });
  linkSync(join(brick, path), linkOf(gfid));
}

function linkOf(gfid: string): string {
  const uuid = gfid.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  return join(brick, '.glusterfs', uuid.slice(0, 2), uuid.slice(2, 4), uuid);
}

const run: RunCommand = async (command) => {
  const args = command.file === 'chrt' ? command.args.slice(2) : [command.file, ...command.args];
  programs.push(args[0] ?? '');
  if (args[0] !== 'getfattr') return runCommand(command);
  const answer = (stdout: string) => ({
    ...{ code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 1 },
  });
  if (args.some((arg) => arg.includes('volume-id')))
    return answer(`# file: ${brick}\ntrusted.glusterfs.volume-id=0x${mounted.replaceAll('-', '')}\n`);
  const known = args.filter((path) => gfids.has(path));
  return answer(
    known
      .map((path) => `# file: ${path.replaceAll('\n', '\\012')}\ntrusted.gfid=0x${gfids.get(path)}\n`)
      .join('\n'),
  );
};

async function start(over: Partial<BrickWalkConfig> = {}, runOne = run) {
  const { log, records } = recordLog();
  const walker = await startWalker({
    config: { ...quick, ...over },
    ...{ clock, log, filesystem: systemFilesystem, runCommand: runOne, storeDirectory },
    oneAtATime: createOneAtATime(clock),
    stateDirectory: root,
  });
  walkers.push(walker);
  return { records, told: () => walker.told({ volumeId, path: brick }), walker };
}

/** Programs are started meanwhile, which a busy machine takes its time for. */
const patient = { timeout: 100_000, interval: 5 };

/** Lets the time go on until `question` holds. */
const until = (question: () => void) =>
  vi.waitFor(async () => {
    await clock.advance(1_000);
    question();
  }, patient);

test('what Gluster made is passed over, and what it did not is told after a second look and until it is gone', async () => {
  for (const path of ['films/a', 'films/b\nc', 'top']) makeFile(path);
  gfids.set(join(brick, 'films'), hex(99));
  mkdirSync(join(linkOf(hex(99)), '..'), { recursive: true });
  symlinkSync('../../../films', linkOf(hex(99)));
  const { told } = await start();
  await until(() => expect(told()?.passedFrom).toEqual(expect.any(Number)));
  expect(told()).toMatchObject({ tampered: [], hasMore: false });
  // The directory, its two files, the top one, and the links of all four.
  expect(told()?.entries).toBe(8);

  writeFileSync(join(brick, 'films/direct'), 'x');
  rmSync(join(brick, 'top'));
  const { ino } = statSync(join(brick, 'films/a'));
  writeFileSync(join(brick, 'films/new'), 'edited');
  renameSync(join(brick, 'films/new'), join(brick, 'films/a'));
  expect(statSync(join(brick, 'films/a')).ino).not.toBe(ino);
  await until(() =>
    expect(told()?.tampered.map(({ kind, count }) => [kind, count])).toEqual([
      ['foreign', 1],
      ['replaced', 1],
      ['removed', 2],
    ]),
  );
  expect(told()?.tampered[0]?.examples).toEqual(['films/direct']);
  expect(told()?.tampered[1]?.examples).toEqual(['films/a']);

  rmSync(join(brick, 'films/direct'));
  await until(() => expect(told()?.tampered.map(({ kind }) => kind)).toEqual(['replaced', 'removed']));
});

test('after a restart it goes on where it was, and knows what it had found', async () => {
  for (let number = 0; number < 300; number += 1) makeFile(`d${number % 7}/f${number}`);
  for (let number = 0; number < 7; number += 1) gfids.set(join(brick, `d${number}`), hex(1_000 + number));
  const first = await start({ restMs: 10_000_000 });
  // The directories have no links here.
  await until(() => expect(first.told()?.tampered).toMatchObject([{ kind: 'unlinked', count: 7 }]));
  await until(() => expect(first.told()?.passedFrom).toEqual(expect.any(Number)));
  await first.walker.stop();
  const before = first.told();
  const second = await start({ restMs: 10_000_000 });
  await until(() => expect(second.told()).toEqual(before));
});

test('it keeps to its speed', async () => {
  for (let number = 0; number < 300; number += 1) makeFile(`f${number}`);
  await start({ entriesPerSecond: 1 });
  const turns = () => programs.filter((program) => program === 'stat').length;
  await until(() => expect(turns()).toBeGreaterThan(0));
  await vi.waitFor(() => expect(clock.pending()).toBe(1), patient);
  const after = turns();
  // For 300 files, their links, and the directories.
  await clock.advance(590_000);
  expect(turns()).toBe(after);
  await until(() => expect(turns()).toBeGreaterThan(after));
});

test('what is not the brick of its volume is not looked at', async () => {
  makeFile('a');
  mounted = '00000000-0000-4000-8000-000000000000';
  const { told, records } = await start();
  await until(() => expect(records).toMatchObject([{ message: `the walk of ${brick} pauses` }]));
  expect(programs).not.toContain('stat');
  expect(told()?.passedFrom).toBeNull();
  mounted = volumeId;
  await clock.advance(600_000);
  await until(() => expect(told()?.passedFrom).toEqual(expect.any(Number)));
});

test('a program that hangs on a disk is ended when the walk stops', async () => {
  makeFile('a');
  let isHanging = false;
  const { walker } = await start({}, (command) => {
    if (!command.args.includes('stat')) return run(command);
    isHanging = true;
    const { signal } = command;
    return new Promise((_, reject) => signal?.addEventListener('abort', () => reject(new Error('stopped'))));
  });
  await until(() => expect(isHanging).toBe(true));
  await walker.stop();
});

test('with no entries a second nothing is walked, and nothing is told', async () => {
  const { told } = await start({ entriesPerSecond: 0 });
  await clock.advance(60_000);
  expect(programs).toEqual([]);
  expect(told()).toBeNull();
});

/** Adds three bricks to the volume, and returns their paths. */
function addBricks(): string[] {
  const paths = Array.from({ length: 3 }, (_, index) => join(root, `brick${index}`));
  const bricks = join(storeDirectory, 'vols/rep/bricks');
  const [known = ''] = readdirSync(bricks).sort();
  const text = readFileSync(join(bricks, known), 'utf8');
  for (const path of paths) {
    mkdirSync(path);
    writeFileSync(join(bricks, `fx1:${path.replaceAll('/', '-')}`), text.replaceAll(brick, path));
  }
  return paths;
}

test('many bricks take turns, however often it is looked which there are', async () => {
  const paths = addBricks();
  for (const path of paths)
    for (let number = 0; number < 1_100; number += 1) writeFileSync(join(path, `f${number}`), '');
  // A turn each ten seconds, more often than the list is read.
  const { walker } = await start({ entriesPerSecond: 100 });
  await until(() => {
    const entries = paths.map((path) => walker.told({ volumeId, path })?.entries ?? 0);
    expect(Math.min(...entries)).toBeGreaterThan(0);
    expect(Math.max(...entries)).toBeLessThan(1_100);
  });
});

test('all bricks are reported while the first turn still runs', async () => {
  const paths = addBricks();
  const { walker } = await start({}, (command) =>
    runCommand({ ...command, file: 'sleep', args: ['600'], timeoutMs: 600_000 }),
  );
  await until(() => expect(paths.map((path) => walker.told({ volumeId, path })?.entries)).toEqual([0, 0, 0]));
});

test('the holes of a sparse file count once, survive a restart, and end with the next pass', async () => {
  const mebibytesOf = ({ told }: Awaited<ReturnType<typeof start>>) =>
    Math.round((told()?.holeBytes ?? 0) / 1024 ** 2);
  makeFile('image');
  truncateSync(join(brick, 'image'), 100 * 1024 ** 2);
  linkSync(join(brick, 'image'), join(brick, 'second name'));
  const first = await start({ restMs: 1e9 });
  await until(() => expect(first.told()?.passedFrom).toEqual(expect.any(Number)));
  await first.walker.stop();
  truncateSync(join(brick, 'image'), 0);
  const second = await start({ restMs: 1e9 });
  await until(() => expect(mebibytesOf(second)).toBe(100));
  await second.walker.stop();
  const third = await start();
  await until(() => expect(third.told()).toMatchObject({ passedFrom: expect.any(Number) }));
  await until(() => expect(mebibytesOf(third)).toBe(0));
});
