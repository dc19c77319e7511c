// The tasks of a census in the background: failures, restarts, and the end of a running one.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  type CensusTaker,
  openCensusTaker,
} from '../../../../../agent/privileged/work/census/census-taker.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { CensusTask } from '../../../../../shared/model/report/census.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const path = '/bricks/b1/vol1';
const brick = { volume: 'vol1', volumeId: '11111111-2222-4333-8444-555555555555', census: 'plan', path };

/** `before` runs until it is stopped, `after` fails, and `compare` has no result. */
const runCommand: RunCommand = async ({ args, signal }) => {
  const { task } = JSON.parse(args.at(-1) ?? '');
  if (task === 'before') await new Promise((_, reject) => signal?.addEventListener('abort', reject));
  const code = task === 'after' ? 1 : 0;
  return { code, signal: null, stdout: 'null', stderr: 'no space\n', isTimedOut: false, durationMs: 0 };
};

function setUp() {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-taker-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true }));
  const clock = createManualClock();
  const edges = { clock, runCommand, stateDirectory, storeDirectory: '/', filesystem: systemFilesystem };
  return {
    open: () => openCensusTaker({ ...edges, log: recordLog().log }),
    async take(taker: CensusTaker, ...tasks: CensusTask[]) {
      for (const task of tasks) {
        let isTaken = false;
        void taker.take({ ...brick, task } as StepOf<'take-census'>, true).then(() => {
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
  const taker = await open();
  await take(taker, 'open', 'before');
  const census = taker.of(path);
  expect(census).toMatchObject({ done: ['open'], running: 'before' });
  await taker.stop();
  expect((await open()).of(path)).toEqual({ ...census, running: null });
});

test('close ends a running task', async () => {
  const { open, take } = setUp();
  const taker = await open();
  await take(taker, 'open', 'before', 'close');
  await taker.stop();
  expect((await open()).of(path)).toBeUndefined();
});

test.each([
  ['after', /no space/],
  ['compare', /the comparison/],
] as const)('%s is given up with its reason', async (task, reason) => {
  const { open, take } = setUp();
  const taker = await open();
  await take(taker, 'open', task);
  await taker.stop();
  expect(taker.of(path)).toMatchObject({
    done: ['open'],
    running: null,
    problem: expect.stringMatching(reason),
  });
});
