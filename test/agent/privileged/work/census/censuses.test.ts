// The tasks of a census in the background: failures, restarts, and the end of a running one.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RunTask, TaskLimits } from '../../../../../agent/privileged/brick/run-task.ts';
import { type Censuses, openCensuses } from '../../../../../agent/privileged/work/census/censuses.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { CensusTask } from '../../../../../shared/model/report/census.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const path = '/bricks/b1/vol1';
const brick = { volume: 'vol1', volumeId: '11111111-2222-4333-8444-555555555555', census: 'plan', path };

/** `before` runs until it is stopped, `after` fails, and `compare` has no result. */
const runTask = (async (_: string, { task }: { task: CensusTask }, { signal }: TaskLimits) => {
  if (task === 'before') await new Promise((_, reject) => signal?.addEventListener('abort', reject));
  if (task === 'after') throw new Error('no space');
  return null;
}) as RunTask;

function setUp() {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-census-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true }));
  const clock = createManualClock();
  const edges = { clock, runTask, stateDirectory, storeDirectory: '/', filesystem: systemFilesystem };
  let host = withRunner(edges);
  return {
    /** Also stops the earlier ones. */
    async open() {
      await host.runner.stop();
      host = withRunner(edges);
      return openCensuses(host);
    },
    async take(censuses: Censuses, ...tasks: CensusTask[]) {
      for (const task of tasks) {
        let isTaken = false;
        void censuses.take({ ...brick, task } as StepOf<'take-census'>, true).then(() => {
          isTaken = true;
        });
        await expect
          .poll(() => clock.advance(600_000).then(() => isTaken), { interval: 1, timeout: 20_000 })
          .toBe(true);
      }
    },
  };
}

test('a restart keeps what is done, and forgets what was running', async () => {
  const { open, take } = setUp();
  const censuses = await open();
  await take(censuses, 'open', 'before');
  const census = censuses.of(path);
  expect(census).toMatchObject({ done: ['open'], running: 'before' });
  expect((await open()).of(path)).toEqual({ ...census, running: null });
});

test('close ends a running task', async () => {
  const { open, take } = setUp();
  const censuses = await open();
  await take(censuses, 'open', 'before', 'close');
  expect((await open()).of(path)).toBeUndefined();
});

test.each([
  ['after', /no space/],
  ['compare', /the comparison/],
] as const)('%s is given up with its reason', async (task, reason) => {
  const { open, take } = setUp();
  const censuses = await open();
  await take(censuses, 'open', task);
  expect(censuses.of(path)).toMatchObject({
    done: ['open'],
    running: null,
    problem: expect.stringMatching(reason),
  });
});
