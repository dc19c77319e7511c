// The bricks of a server, from a store captured from a real one and a process that looks like a brick's. That all of it
// is true of a real glusterd is seen in the lab.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createHealMarks } from '../../../../agent/privileged/brick/heal-marks.ts';
import { createHealIndexReader } from '../../../../agent/privileged/brick/read-heal-index.ts';
import { readMounts } from '../../../../agent/privileged/host/read-mounts.ts';
import { countHeld } from '../../../../agent/privileged/observers/count-held.ts';
import { type BrickEdges, lookAtBricks } from '../../../../agent/privileged/observers/look-at-bricks.ts';
import { type Brick, mostBricks } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import { type CommandResult, runCommand } from '../../../../shared/runtime/run-command.ts';
import { answerTasks } from '../../../support/agent/answer-tasks.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { makeGlusterdStore } from '../glusterd-store.ts';

let root: string;
let brick: string;
let edges: BrickEdges;
let children: ChildProcess[];
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'mortar-bricks-'));
  brick = join(root, 'brick');
  mkdirSync(join(brick, '.glusterfs/indices/xattrop'), { recursive: true });
  mkdirSync(join(root, 'run/vols/rep'), { recursive: true });
  children = [];
  edges = {
    runCommand: async () => answerOf('getfattr: not found', 1),
    oneAtATime: createOneAtATime(createManualClock()),
    clock: createManualClock(),
    filesystem: systemFilesystem,
    readMounts: () => readMounts(systemFilesystem),
    storeDirectory: makeGlusterdStore(brick),
    runDirectory: join(root, 'run'),
    procDirectory: '/proc',
    healMarks: createHealMarks(),
    readHealIndex: createHealIndexReader({ filesystem: systemFilesystem, runCommand }),
    countHeld: (path) => countHeld(path, { filesystem: systemFilesystem, runCommand }),
    runTask: answerTasks({}),
    walkOf: () => null,
    comparisons: { checkOf: () => null, noteInterruption: () => {} },
  };
});
afterEach(() => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(root, { recursive: true, force: true });
  rmSync(edges.storeDirectory, { recursive: true });
});

const volumeId = '748d9401-d47a-491c-9951-64c83628e3cf';
const attribute = (id: string) => `# file: /b\ntrusted.glusterfs.volume-id=0x${id.replaceAll('-', '')}\n`;

function answerOf(text: string, code = 0): CommandResult {
  const [stdout, stderr] = code === 0 ? [text, ''] : ['', text];
  return { code, signal: null, stdout, stderr, isTimedOut: false, durationMs: 1 };
}

/** A process with the name and the arguments of a brick's, and the pid file that glusterd writes for it. */
async function startBrick(
  brickName: string,
  port: number,
  program = '/usr/sbin/glusterfsd',
): Promise<number> {
  const child = spawn(
    process.execPath,
    [
      '-e',
      'console.log(1); setInterval(() => {}, 1000)',
      '--',
      '--brick-name',
      brickName,
      '--brick-port',
      `${port}`,
    ],
    {
      argv0: program,
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  children.push(child);
  await new Promise((resolve) => child.stdout?.once('data', resolve));
  writePidFile(`${child.pid}\n`);
  return child.pid ?? 0;
}

function pidFile(): string {
  return `fx1${brick.replaceAll('/', '-')}.pid`;
}

function writePidFile(text: string): void {
  writeFileSync(join(root, 'run/vols/rep', pidFile()), text);
}

test('only the bricks of this server are seen, each with its process, port and mount', async () => {
  const pid = await startBrick(brick, 49_999);
  edges = { ...edges, runCommand: async () => answerOf(attribute(volumeId)) };
  expect(await lookAtBricks(edges)).toEqual([
    {
      rootAclCount: 0,
      volume: 'rep',
      volumeId,
      path: brick,
      isUp: true,
      pid,
      port: 49_999,
      mountPoint: expect.stringMatching(/^\//),
      hasVolumeId: true,
      isRootDirty: false,
      isRootMarked: false,
      quota: { limitBytes: null, usedBytes: null },
      pendingHeals: 0,
      lingeringHeals: null,
      held: [0, 0, 0, 0, 0],
      walk: null,
    },
  ]);
});

describe('a brick is down', () => {
  const down = { isUp: false, pid: null, port: null };
  test('without a pid file', async () => {
    expect(await lookAtBricks(edges)).toMatchObject([down]);
  });
  test.each(['', 'garbage', '0\n', '-1\n', '4194304\n', '1\n'])('with %j in its pid file', async (text) => {
    writePidFile(text);
    expect(await lookAtBricks(edges)).toMatchObject([down]);
  });
  test('when the process with its number is another program', async () => {
    await startBrick(brick, 49_999, '/usr/bin/something');
    expect(await lookAtBricks(edges)).toMatchObject([down]);
  });
  test('when the process with its number is another brick', async () => {
    await startBrick('/other/brick', 49_999);
    expect(await lookAtBricks(edges)).toMatchObject([down]);
  });
});

describe('whether a brick is up is unknown', () => {
  const unknown = { isUp: null, pid: null, port: null, mountPoint: expect.any(String), pendingHeals: 0 };
  test('when its pid file cannot be read', async () => {
    mkdirSync(join(root, 'run/vols/rep', pidFile()));
    expect(await lookAtBricks(edges)).toMatchObject([unknown]);
  });
  test('when its process cannot be asked', async () => {
    writePidFile('77\n');
    mkdirSync(join(root, 'proc/77/cmdline'), { recursive: true });
    expect(await lookAtBricks({ ...edges, procDirectory: join(root, 'proc') })).toMatchObject([unknown]);
  });
  test('when its process hangs, which is asked once and holds up nothing for longer than 5 s', async () => {
    writePidFile('77\n');
    mkdirSync(join(root, 'proc/77'), { recursive: true });
    const cmdline = join(root, 'proc/77/cmdline');
    // Opening a pipe hangs until its other end is opened.
    execFileSync('mkfifo', [cmdline]);
    const clock = createManualClock();
    const hanging = {
      ...edges,
      oneAtATime: createOneAtATime(clock),
      procDirectory: join(root, 'proc'),
    };
    const first = lookAtBricks(hanging);
    await expect.poll(() => clock.pending()).toBe(1);
    await clock.advance(5_000);
    expect(await first).toMatchObject([unknown]);
    expect(await lookAtBricks(hanging)).toMatchObject([unknown]);
    const writer = spawn('sh', ['-c', 'printf "/usr/sbin/glusterfsd" >"$0"', cmdline]);
    await new Promise((resolve) => writer.once('exit', resolve));
    await expect.poll(() => hanging.oneAtATime.isOutstanding(`the process of ${brick}`)).toBe(false);
  });
});

test('with brick multiplexing the process of another brick is this one’s too', async () => {
  const pid = await startBrick('/other/brick', 49_999);
  writeFileSync(
    join(edges.storeDirectory, 'options'),
    'cluster.brick-multiplex=on\nglobal-option-version=1\n',
  );
  expect(await lookAtBricks(edges)).toMatchObject([{ isUp: true, pid, port: 49_999 }]);
});

test.each<[string, CommandResult, boolean | null]>([
  ['is the volume’s', answerOf(attribute(volumeId)), true],
  ['is another volume’s', answerOf(attribute('11111111-1111-1111-1111-111111111111')), false],
  ['is not there', answerOf('# file: /b\ntrusted.afr.dirty=0x000000000000000000000000\n'), false],
  ['is all that is not there', answerOf(''), false],
  ['cannot be read', answerOf('getfattr: /b: No such file or directory', 1), null],
  ['is not readable as an id', answerOf('trusted.glusterfs.volume-id=0xAAAA'), null],
])('where the id on the directory %s', async (_, answer, hasVolumeId) => {
  expect(await lookAtBricks({ ...edges, runCommand: async () => answer })).toMatchObject([{ hasVolumeId }]);
});

test.each<[string, CommandResult, boolean | null]>([
  [
    'waits for the others',
    answerOf(`${attribute(volumeId)}trusted.afr.dirty=0x000000000000000000000001\n`),
    true,
  ],
  ['does not wait any more', answerOf('trusted.afr.dirty=0x000000000000000000000000\n'), false],
  ['never waited', answerOf(attribute(volumeId)), false],
  ['is not to be seen', answerOf('getfattr: /b: No such file or directory', 1), null],
])('where the root directory %s', async (_, answer, isRootDirty) => {
  expect(await lookAtBricks({ ...edges, runCommand: async () => answer })).toMatchObject([{ isRootDirty }]);
});

const hex = (...numbers: number[]) => numbers.map((each) => each.toString(16).padStart(16, '0')).join('');
const limit = `trusted.glusterfs.quota.limit-set.1=0x${hex(500 * 2 ** 20)}${'f'.repeat(16)}\n`;
const size = (name: string, bytes: string) => `trusted.glusterfs.quota.${name}=0x${bytes}${hex(3, 1)}\n`;
test.each<[string, CommandResult, Brick['quota']]>([
  ['none', answerOf(attribute(volumeId)), { limitBytes: null, usedBytes: null }],
  [
    'a limit and what is used of it',
    answerOf(`${attribute(volumeId)}${limit}${size('size.1', hex(4096))}`),
    { limitBytes: 500 * 2 ** 20, usedBytes: 4096 },
  ],
  [
    'what was counted last, where quota was enabled again',
    answerOf(`${limit}${size('size.10', hex(10))}${size('size.9', hex(9))}${size('size', hex(1))}`),
    { limitBytes: null, usedBytes: 10 },
  ],
  [
    'a limit that was taken away, and a miscount',
    answerOf(`trusted.glusterfs.quota.limit-set.1=0x${'f'.repeat(32)}\n${size('size.1', 'f'.repeat(16))}`),
    { limitBytes: null, usedBytes: 0 },
  ],
  ['nothing readable', answerOf('getfattr: /b: No such file or directory', 1), null],
])('the quota on the root directory: %s', async (_, answer, quota) => {
  expect(await lookAtBricks({ ...edges, runCommand: async () => answer })).toMatchObject([{ quota }]);
});

test('a mark of the root directory is reported separately', async () => {
  const index = join(brick, '.glusterfs/indices/xattrop');
  writeFileSync(join(index, '00000000-0000-0000-0000-000000000001'), '');
  expect(await lookAtBricks(edges)).toMatchObject([{ pendingHeals: 1, isRootMarked: true }]);
});

test('pending heals are the entries of the index but the one that they are links to', async () => {
  const index = join(brick, '.glusterfs/indices/xattrop');
  for (const name of ['xattrop-0', 'a', 'b', 'c']) writeFileSync(join(index, name), '');
  expect(await lookAtBricks(edges)).toMatchObject([{ pendingHeals: 3 }]);
});

test('a directory without what Gluster keeps in a brick is a blank one', async () => {
  rmSync(join(brick, '.glusterfs'), { recursive: true });
  edges = { ...edges, runCommand: async () => answerOf(attribute(volumeId)) };
  expect(await lookAtBricks(edges)).toMatchObject([{ hasVolumeId: true, pendingHeals: null, isBlank: true }]);
});

test('without the directory nothing is known of it, and that is not 0', async () => {
  rmSync(brick, { recursive: true });
  expect(await lookAtBricks(edges)).toMatchObject([
    { mountPoint: null, pendingHeals: null, hasVolumeId: null },
  ]);
});

test('a disk that hangs is not touched again and counts as mounted, and the rest of the brick is told', async () => {
  const pid = await startBrick(brick, 49_999);
  const { mountPoint } = (await readMounts(systemFilesystem)).mountOf(brick);
  const hangs = async () => ({ ...answerOf('', 1), code: null, isTimedOut: true });
  expect(await lookAtBricks({ ...edges, runCommand: hangs })).toMatchObject([
    { isUp: true, pid, mountPoint, pendingHeals: null, hasVolumeId: null },
  ]);
});

test('of more bricks than a report holds the first are told, the same each time', async () => {
  const bricks = join(edges.storeDirectory, 'vols/rep/bricks');
  const text = readFileSync(join(bricks, `fx1:${brick.replaceAll('/', '-')}`), 'utf8');
  rmSync(bricks, { recursive: true });
  mkdirSync(bricks);
  for (let at = 0; at <= mostBricks; at += 1) {
    const path = `/b/${String(at).padStart(4, '0')}`;
    writeFileSync(join(bricks, `fx1:${path.replaceAll('/', '-')}`), text.replaceAll(brick, path));
  }
  const seen = await lookAtBricks(edges);
  expect(seen.length).toBe(mostBricks);
  expect([seen[0]?.path, seen.at(-1)?.path]).toEqual(['/b/0000', '/b/0999']);
});

test('options that cannot be read are an error, and not "no multiplexing"', async () => {
  mkdirSync(join(edges.storeDirectory, 'options'));
  await expect(lookAtBricks(edges)).rejects.toMatchObject({ code: 'internal' });
});

test('a store that cannot be read is an error, and not "no bricks"', async () => {
  writeFileSync(join(edges.storeDirectory, 'glusterd.info'), '');
  await expect(lookAtBricks(edges)).rejects.toMatchObject({ code: 'bad-output' });
});

test('a self-heal daemon is down only if it was once started', async () => {
  await startBrick(brick, 49_999);
  expect((await lookAtBricks(edges))[0]).not.toHaveProperty('isHealDaemonDown');
  mkdirSync(join(root, 'run/shd/rep'), { recursive: true });
  expect(await lookAtBricks(edges)).toMatchObject([{ isHealDaemonDown: true }]);
  writeFileSync(join(root, 'run/shd/rep/rep-shd.pid'), `${process.pid}\n`);
  expect(await lookAtBricks(edges)).toMatchObject([{ isHealDaemonDown: true }]);
});
