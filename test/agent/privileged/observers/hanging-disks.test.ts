// Only a health check that is both overdue and blocked marks a brick. The lab freezes a real filesystem.
import { appendFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { watchHangingDisks } from '../../../../agent/privileged/observers/hanging-disks.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { type FileStats, systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';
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
  const mark = watchHangingDisks({
    clock,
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
  return { hangsAfter, lstat, mark, clock, directory };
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
    const { hangsAfter } = watch(options);
    expect([await hangsAfter(0), await hangsAfter(3_600)]).toEqual([false, false]);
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
