// The sequence of marking, recording and restoring, with slow and failing mounts. The labs in test/lab/expansion run the real tasks.
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import { createJobRunner } from '../../../../../agent/privileged/jobs/runner.ts';
import { createDirectoryGuard } from '../../../../../agent/privileged/work/directories/directory-guard.ts';
import type { Gluster } from '../../../../../shared/model/report/gluster.ts';
import { wait } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const volume: VolumeInfo = {
  ...{ name: 'films', id: 'e10b7ea7-c8d8-4409-9e8a-ddf9de1b7406', status: 'started', options: {} },
  ...{ replicaCount: 1, arbiterCount: 0, disperseCount: 0, redundancyCount: 0 },
  bricks: [{ host: 'a', path: '/b/films', hostUuid: '', isArbiter: false }],
};
const [team, late] = ['1', '2'].map((digit) => digit.repeat(36)) as [string, string];

async function openBrick() {
  const stateDirectory = await mkdtemp(join(tmpdir(), 'mortar-directories-'));
  onTestFinished(() => rm(stateDirectory, { recursive: true }));
  const clock = createManualClock();
  const brick = {
    stats: new Map([[team, '12 34 2770']]),
    marked: [] as string[],
    visited: [] as string[],
    markMs: 0,
    mountError: '',
    listError: '',
  };
  function mount(): void {
    if (brick.mountError !== '') throw new Error(brick.mountError);
  }
  const runTask = answerTasks({
    'sample-entries': () => 1,
    'read-root-share': () => 1,
    'list-directories'() {
      if (brick.listError !== '') throw new Error(brick.listError);
      return [...brick.stats].map(([gfid, stat]) => {
        const [uid = 0, gid = 0, mode = 0] = stat
          .split(' ')
          .map((word, at) => Number.parseInt(word, at === 2 ? 8 : 10));
        const rest = {
          ctime: null,
          mtime: null,
          parent: { uid: 0, gid: 0, mode: 0o755 },
          changedAt: 0,
          share: 1,
        };
        return { gfid, uid, gid, mode, isMarked: brick.marked.includes(gfid), ...rest };
      });
    },
    async 'mark-directories'({ items }) {
      mount();
      if (brick.markMs > 0) await wait(clock, brick.markMs);
      brick.marked.push(...items);
    },
    'visit-directories'({ items }) {
      mount();
      brick.visited.push(...items);
    },
    'put-back'({ items }) {
      mount();
      for (const { gfid, uid, gid, mode } of items)
        brick.stats.set(gfid, `${uid} ${gid} ${mode.toString(8)}`);
    },
  });
  const edges = {
    clock,
    runCommand,
    runTask,
    stateDirectory,
    log: recordLog().log,
    filesystem: systemFilesystem,
  };
  const start = () => {
    const runner = createJobRunner(edges);
    const guard = createDirectoryGuard(
      { ...edges, runner, storeDirectory: '' },
      { readVolume: async () => volume },
    );
    return { ...guard, stop: runner.stop };
  };
  const guard = start();
  const jobs = (of = guard) => of.withJobs({} as Gluster).directoryJobs ?? [];
  const untilIdle = (of = guard, stepMs = 100) =>
    expect
      .poll(() => clock.advance(stepMs).then(() => jobs(of)[0]?.status), { interval: 1 })
      .not.toBe('running');
  /** Runs an add-brick that does `damage`, until its order ends. */
  async function expand(damage: () => unknown, kind = 'applied'): Promise<void> {
    expect(await guard.record(volume)).toBeNull();
    let hasEnded = false;
    void guard
      .during(volume, () => Promise.try(damage).then(() => ({ kind })))
      .then(() => {
        hasEnded = true;
      });
    await expect.poll(() => clock.advance(200).then(() => hasEnded), { interval: 1 }).toBe(true);
  }
  return {
    brick,
    clock,
    guard,
    start,
    jobs,
    untilIdle,
    expand,
    stateDirectory,
    records: () => readdir(join(stateDirectory, 'directories')),
  };
}

test('marks before the add-brick, restores after it, and leaves no record', async () => {
  const { brick, expand, untilIdle, jobs, records } = await openBrick();
  await expand(() => {
    expect(brick.marked).toEqual([team]);
    expect(jobs()).toMatchObject([{ task: 'restore', status: 'running' }]);
    brick.stats.set(team, '12 34 770');
  });
  await untilIdle();
  expect(brick.stats.get(team)).toBe('12 34 2770');
  expect(jobs()).toMatchObject([{ status: 'done', message: 'restored the owner and mode of 1 directory' }]);
  expect(await records()).toEqual([]);
});

test('leaves no directory for the fix-layout to create on the new bricks', async () => {
  const { brick, expand, untilIdle } = await openBrick();
  brick.stats.set(late, '0 0 755');
  await expand(() => {});
  await untilIdle();
  expect(brick.visited).toEqual([team, late]);
});

test('an order waits ten seconds for the marks, which go on for as long as they take', async () => {
  const { brick, clock, guard, untilIdle } = await openBrick();
  brick.markMs = 600_000;
  const first = guard.record(volume);
  await clock.advance(0);
  await clock.advance(10_000);
  expect(await first).toMatchObject({ task: 'record', status: 'running', percent: 0 });
  await untilIdle(guard, 10_000);
  brick.markMs = 0;
  brick.stats.set(late, '5 6 700');
  expect(await guard.record(volume)).toBeNull();
  expect(brick.marked).toEqual([team, late]);
});

test('the next order gets the result of marks that have outlasted theirs', async () => {
  const { brick, clock, guard, untilIdle } = await openBrick();
  brick.markMs = 60_000;
  const first = guard.mark(volume);
  await clock.advance(0);
  await clock.advance(10_000);
  expect(await first).toMatchObject({ status: 'running' });
  await untilIdle(guard, 10_000);
  brick.stats.set(late, '5 6 700');
  expect(await guard.mark(volume)).toBeNull();
  expect(brick.marked).toEqual([team]);
});

test('a new process continues with the directories that lack their mark', async () => {
  const { brick, guard, start } = await openBrick();
  expect(await guard.mark(volume)).toBeNull();
  brick.stats.set(late, '5 6 700');
  expect(await start().record(volume)).toBeNull();
  expect(brick.marked).toEqual([team, late]);
});

test.each([
  [{ mountError: 'it cannot be mounted' }, 'it cannot be mounted'],
  [{ listError: 'Input/output error' }, 'Input/output error'],
])('is not ready after %j', async (trouble, message) => {
  const { brick, guard } = await openBrick();
  Object.assign(brick, trouble);
  expect(await guard.record(volume)).toMatchObject({
    status: 'failed',
    message: expect.stringContaining(message),
  });
});

test('restores a directory that was created during the add-brick', async () => {
  const { brick, clock, expand, untilIdle } = await openBrick();
  await expand(async () => {
    brick.stats.set(late, '5 6 700');
    await wait(clock, 1_000);
    brick.stats.set(late, '0 0 0');
  });
  await untilIdle();
  expect(brick.stats.get(late)).toBe('5 6 700');
});

test('reports a directory that was reset before it was seen', async () => {
  const { brick, expand, untilIdle, jobs } = await openBrick();
  await expand(() => brick.stats.set(late, '0 0 0'));
  await untilIdle();
  expect(jobs()).toMatchObject([
    { status: 'failed', message: expect.stringContaining('has reset 1 directory') },
  ]);
});

test.each([
  ['applied', '12 34 2770'],
  ['unknown', '12 34 2770'],
  ['failed', '12 34 2770'],
  ['busy', '12 34 770'],
])('after the result %s and a restart, the directory has %s', async (kind, expected) => {
  const { brick, guard, start, expand, untilIdle } = await openBrick();
  await expand(() => {
    brick.stats.set(team, '12 34 770');
    brick.mountError = 'the mount has not reached all bricks';
  }, kind);
  await guard.stop();
  brick.mountError = '';
  const next = start();
  await next.resume();
  await untilIdle(next);
  expect(brick.stats.get(team)).toBe(expected);
});

test('a new process restores from a record without busy directories', async () => {
  const { brick, clock, guard, stateDirectory, untilIdle } = await openBrick();
  const directory = join(stateDirectory, 'directories', volume.id);
  const files = {
    0: [{ gfid: team, uid: 12, gid: 34, mode: 0o2770, ctime: null }],
    expansion: { volume: 'films', sliceWidth: 256, listedAt: clock.now(), recent: [] },
  };
  await mkdir(directory, { recursive: true });
  for (const [name, value] of Object.entries(files))
    await writeFile(join(directory, name), gzipSync(JSON.stringify(value)));
  brick.stats.set(team, '0 0 0');
  await guard.resume();
  await untilIdle();
  expect(brick.stats.get(team)).toBe('12 34 2770');
});
