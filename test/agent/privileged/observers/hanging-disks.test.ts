// Only a health check that is both overdue and blocked marks a brick, or the probe that replaces it. The lab freezes a real filesystem.
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { watchHangingDisks } from '../../../../agent/privileged/observers/hanging-disks.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { type FileStats, systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
import type { Command, CommandResult } from '../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
import { makeGlusterdStore } from '../glusterd-store.ts';

function watch({ thread = '(glfs_posixhc) D', interval = '' } = {}) {
  const directory = makeGlusterdStore();
  onTestFinished(() => rmSync(directory, { recursive: true }));
  if (interval !== '')
    appendFileSync(join(directory, 'vols/rep/info'), `storage.health-check-interval=${interval}\n`);
  mkdirSync(join(directory, '431/task/572'), { recursive: true });
  writeFileSync(join(directory, '431/task/572/stat'), `572 ${thread} 1 431 431 0 -1\n`);
  const clock = createManualClock();
  const lstat = vi.fn(async () => ({ ctimeMs: 1 }) as FileStats);
  const runCommand = vi.fn(async (_: Command) => ({ code: 0, stderr: '' }) as CommandResult);
  const mark = watchHangingDisks({
    clock,
    runCommand,
    log: recordLog().log,
    filesystem: { ...systemFilesystem, lstat },
    oneAtATime: createOneAtATime(clock),
    procDirectory: directory,
    storeDirectory: directory,
  });
  async function hangsAfter(seconds: number, change: Partial<Brick> = {}): Promise<boolean> {
    await clock.advance(seconds * 1_000);
    const [brick] = await mark([
      { volume: 'rep', path: '/b/b/rep', pid: 431, hasVolumeId: true, ...change } as Brick,
    ]);
    return brick?.isDiskHanging === true;
  }
  const programs = (): string[] => runCommand.mock.calls.map(([{ file }]) => file);
  return { hangsAfter, lstat, mark, clock, directory, runCommand, programs };
}

test.each([
  ['', 50],
  ['600', 620],
])('with the interval %j, a disk hangs after %i s and until the next check', async (interval, seconds) => {
  const { hangsAfter, lstat } = watch({ interval });
  expect([await hangsAfter(0), await hangsAfter(seconds - 1), await hangsAfter(1)]).toEqual([
    false,
    false,
    true,
  ]);
  lstat.mockResolvedValue({ ctimeMs: 2 } as FileStats);
  expect(await hangsAfter(1)).toBe(false);
});

test.each([{ thread: '(glfs_posixhc) S' }, { thread: '(glfs_iotwr005) D' }, { interval: '0' }])(
  'an old check is no hang with %j',
  async (options) => {
    const { hangsAfter, programs } = watch(options);
    expect([await hangsAfter(0), await hangsAfter(3_600), programs()]).toEqual([false, false, []]);
  },
);

test.each([430, null])('the time of the process %s before does not count', async (pid) => {
  const { hangsAfter } = watch();
  expect([await hangsAfter(0, { pid }), await hangsAfter(60), await hangsAfter(50)]).toEqual([
    false,
    false,
    true,
  ]);
});

test('a disk that also fails reads is marked without another access', async () => {
  const { hangsAfter, lstat } = watch();
  await hangsAfter(0);
  expect(await hangsAfter(50, { hasVolumeId: null })).toBe(true);
  expect(lstat).toHaveBeenCalledOnce();
});

test('a look that cannot find the process does not end the hang', async () => {
  const { hangsAfter } = watch();
  await hangsAfter(0);
  expect([await hangsAfter(50), await hangsAfter(5, { pid: null, isUp: null }), await hangsAfter(5)]).toEqual(
    [true, true, true],
  );
});

test('the disk of a killed brick hangs until its thread has ended', async () => {
  const { hangsAfter, directory } = watch();
  const killed = { pid: null, isUp: false };
  expect([await hangsAfter(0), await hangsAfter(50), await hangsAfter(5, killed)]).toEqual([
    false,
    true,
    true,
  ]);
  rmSync(join(directory, '431'), { recursive: true });
  expect(await hangsAfter(5, killed)).toBe(false);
});

test('in a shared process, a brick with an unknown check is not blamed', async () => {
  const { mark, clock } = watch();
  const bricks = [true, null].map(
    (hasVolumeId, at) => ({ volume: 'rep', path: `/b${at}`, pid: 431, hasVolumeId }) as Brick,
  );
  await mark(bricks);
  await clock.advance(50_000);
  expect((await mark(bricks)).map(({ isDiskHanging }) => isDiskHanging)).toEqual([true, undefined]);
});

describe('while Mortar has suspended the check', () => {
  const suspended = { thread: '(glfs_posixhc) S', interval: '1000000030' };
  const failure = (error: string) => ({ code: 1, stderr: `touch: setting times: ${error}` }) as CommandResult;

  test('a disk is probed at most every 20 s', async () => {
    const { hangsAfter, programs } = watch(suspended);
    for (const seconds of [0, 20, 10, 10, 10]) expect(await hangsAfter(seconds)).toBe(false);
    expect(programs()).toEqual(['touch', 'sync', 'touch', 'sync']);
  });

  test('a disk hangs as long as its one probe does, also after the end of the brick', async () => {
    const { hangsAfter, runCommand, programs } = watch(suspended);
    const probe = Promise.withResolvers<CommandResult>();
    runCommand.mockReturnValueOnce(probe.promise);
    const killed = { pid: null, isUp: false };
    for (const seconds of [0, 20, 19]) expect(await hangsAfter(seconds)).toBe(false);
    expect([await hangsAfter(1), await hangsAfter(600), await hangsAfter(5, killed)]).toEqual([
      true,
      true,
      true,
    ]);
    expect(programs()).toEqual(['touch']);
    // The PID may belong to another process by now.
    probe.resolve(failure('Input/output error'));
    await hangsAfter(1, killed);
    expect([await hangsAfter(1, killed), programs()]).toEqual([false, ['touch']]);
  });

  test.each([
    ['Input/output error', 1, true],
    ['Read-only file system', 1, true],
    ['No space left on device', 1, false],
    ['Disk quota exceeded', 1, false],
    ['Input/output error', 2, false],
  ])('after "%s", a process with %i bricks is stopped: %s', async (error, length, isStopped) => {
    const { mark, clock, runCommand, programs } = watch(suspended);
    runCommand.mockResolvedValue(failure(error));
    const bricks = Array.from({ length }, (_, at) => ({ volume: 'rep', path: `/b${at}`, pid: 431 }) as Brick);
    await mark(bricks);
    await clock.advance(20_000);
    await mark(bricks);
    await clock.advance(1);
    expect(programs().includes('start-stop-daemon')).toBe(isStopped);
  });
});
