// The orders of a scrub on one server: pauses, restarts, failures, refusals, and the size of its report.

import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunTask, TaskLimits } from '../../../../../agent/privileged/brick/run-task.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { ScrubTask } from '../../../../../agent/privileged/work/scrub/program/workspace.ts';
import { scrubBrick } from '../../../../../agent/privileged/work/scrub/scrub-brick.ts';
import { openScrubs } from '../../../../../agent/privileged/work/scrub/scrubs.ts';
import type { Applied } from '../../../../../agent/privileged/work/verb.ts';
import type { ScrubBrick } from '../../../../../shared/model/plan/scrub-steps.ts';
import type { Gluster } from '../../../../../shared/model/report/gluster.ts';
import { mostDifferenceBytes } from '../../../../../shared/model/report/scrub.ts';
import { systemFilesystem as filesystem } from '../../../../../shared/runtime/filesystem.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';
import { difference, scrubResult } from '../../../../support/reports/scrub-results.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const volumeId = '11111111-2222-4333-8444-555555555555';
const progress = { entries: 7, bytes: 0, percent: 3, leftMs: 9_000 };
const differences = Array.from({ length: 200 }, (_, at) => difference(`/${at}`.padEnd(1_000, 'x')));

/** On `/slow` a list runs until it is stopped, and on `/full` it fails. */
const runTask = (async (task: string, { brick, progressFile }: ScrubTask, { signal }: TaskLimits) => {
  if (task === 'scrub-compare') return scrubResult({ differences });
  if (task !== 'scrub-list') return null;
  if (brick === '/full') throw new Error('no space');
  if (brick === '/slow') {
    writeFileSync(progressFile, JSON.stringify(progress));
    await new Promise((_, reject) => signal?.addEventListener('abort', reject));
  }
  return brick === '/b' ? { entries: 1, bytes: 0, foreign: ['stray'] } : null;
}) as RunTask;

async function setUp(stored?: string) {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-scrubs-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true }));
  if (stored !== undefined) writeFileSync(join(stateDirectory, 'scrubs.json'), stored);
  const clock = createManualClock();
  const suspect = vi.fn();
  const host = {
    clock,
    runTask,
    suspect,
    stateDirectory,
    storeDirectory: '/',
    filesystem,
    log: recordLog().log,
  };
  let running = withRunner(host);
  const bricks = ['/a', '/b', '/slow', '/full'].map((path) => ({ path }));
  const gluster = { readVolume: async () => ({ id: volumeId, bricks }) };
  const edges = { gluster, scrubs: await openScrubs(running) } as unknown as VerbEdges;
  const passTime = (isOver: () => boolean) =>
    expect.poll(() => clock.advance(60_000).then(isOver), { interval: 1, timeout: 20_000 }).toBe(true);
  return {
    suspect,
    files: () => readdirSync(stateDirectory),
    reported: async () => (await edges.scrubs.withScrubs({} as Gluster)).scrubs ?? [],
    async restart() {
      await running.runner.stop();
      running = withRunner(host);
      edges.scrubs = await openScrubs(running);
    },
    /** Null if there was nothing to do. */
    async order(path: string, task: ScrubBrick['task'], scrub = 'one'): Promise<Applied | null> {
      const scope = { bricks: [{ path }], position: 0, round: 1, bytesPerSecond: 1_000 };
      const step = { volume: 'vol1', volumeId, path, task, scrub, scope } as ScrubBrick;
      if (await scrubBrick.isDone(step, edges)) return null;
      let applied: Applied | null = null;
      void scrubBrick.apply(step, edges).then((result) => {
        applied = result;
      });
      const isEndless = path === '/slow' && task === 'list';
      await passTime(() => applied !== null && (isEndless || !edges.scrubs.of(path)?.running));
      return applied;
    },
  };
}

test('a list shows its rate, a pause and a restart keep its key and the progress, and close deletes them', async () => {
  const { order, reported, restart, files } = await setUp();
  await order('/slow', 'list');
  const { bytesPerSecond, ...part } = (await reported())[0] ?? {};
  expect([part, bytesPerSecond]).toMatchObject([{ running: 'list', listed: 0, progress }, 1_000]);
  expect(await order('/slow', 'list')).toBeNull();
  await order('/slow', 'pause');
  expect(await reported()).toEqual([{ ...part, running: null }]);
  await order('/slow', 'list');
  await restart();
  expect(await reported()).toEqual([{ ...part, running: null }]);
  await order('/slow', 'list');
  await order('/slow', 'close');
  await restart();
  expect([await reported(), files()]).toEqual([[], ['scrubs.json']]);
});

test('a result survives a restart, and ends with the next scrub', async () => {
  const { order, reported, restart } = await setUp();
  await order('/a', 'list');
  await order('/a', 'compare');
  await restart();
  expect(await order('/a', 'compare')).toBeNull();
  expect(await order('/a', 'close', 'other')).toBeNull();
  expect(await reported()).toMatchObject([{ id: 'one', result: { differences } }]);
  await order('/a', 'list', 'two');
  expect(await reported()).toMatchObject([{ id: 'two', listed: 1, result: null }]);
});

test('a file of version 0.4, which has no rate and may show a running task, opens whole', async () => {
  const brick = { id: 'one', volume: 'vol1', volumeId, path: '/a', key: 'a'.repeat(32) };
  const part = { ...brick, listed: 2, running: 'compare', progress, problem: 'old', result: scrubResult() };
  const { reported } = await setUp(JSON.stringify([part]));
  expect(await reported()).toEqual([{ ...part, running: null }]);
});

test('the differences of all bricks fit into one report', async () => {
  const { order, reported } = await setUp();
  for (const path of ['/a', '/b']) for (const task of ['list', 'compare'] as const) await order(path, task);
  const shown = (await reported()).map(({ result }) => result?.differences ?? []);
  expect(JSON.stringify(shown).length).toBeLessThan(mostDifferenceBytes + 1_000);
  for (const { length } of shown) expect(length).toBeGreaterThan(100);
});

test('a list is given up with its reason', async () => {
  const { order, reported } = await setUp();
  await order('/full', 'list');
  expect(await reported()).toMatchObject([{ listed: 0, problem: expect.stringContaining('no space') }]);
});

test.each([
  ['/etc', 'list', '/etc is not a brick of vol1'],
  ['/a', 'compare', '/a has no list for round 1 of one'],
] as const)('%s: %s is refused', async (path, task, message) => {
  expect(await (await setUp()).order(path, task)).toEqual({ kind: 'refused', message });
});

test('the scan learns of the names without a gfid', async () => {
  const { order, suspect } = await setUp();
  await order('/b', 'list');
  expect(suspect.mock.calls).toEqual([[{ volumeId, path: '/b' }, ['stray']]]);
});
