// The background work of a surviving brick: how long an order allows marks, and what ends them.

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Noted } from '../../../../../agent/privileged/work/crash/follow-crashes.ts';
import {
  createMarkings,
  type MarkStep,
  type MarkWork,
} from '../../../../../agent/privileged/work/crash/markings.ts';
import { hourMs } from '../../../../../shared/lib/time.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import type { Filesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';
import { noCrashes } from './no-crashes.ts';

const brick = { volumeId: 'v', path: '/b1' };

/** Its marking has two pages, and waits between them until `nextPage` is called. Its heal index is empty. */
function createSurvivor() {
  const clock = createManualClock();
  const noted = { restartedAt: 1 } as Noted;
  const filesystem = { opendir: async () => [] } as unknown as Filesystem;
  const markings = createMarkings(withRunner({ clock, log: recordLog().log, filesystem, runCommand }), {
    ...noCrashes.crashes,
    of: () => noted,
  });
  let nextPage = (): void => undefined;
  async function mark({ awaitOrder, count, pause }: MarkWork): Promise<void> {
    await awaitOrder();
    count(1);
    await new Promise<void>((resolve, reject) => {
      nextPage = resolve;
      pause(hourMs).catch(reject);
    });
    await awaitOrder();
    count(1);
  }
  return {
    noted,
    nextPage: () => nextPage(),
    order: (crash: string) =>
      markings.allow({ ...brick, crashed: [{ crash }] } as MarkStep, { mark, requestHeal: async () => null }),
    async after(seconds: number) {
      for (let second = 0; second <= seconds; second += 1) {
        await setImmediate();
        await clock.advance(1_000);
      }
      return (await markings.withMarkings(async () => [brick as Brick]))[0]?.marking;
    },
  };
}

test('marks rest a minute after the last order, and continue with the next', async () => {
  const { order, after, nextPage } = createSurvivor();
  await order('a');
  expect(await after(61)).toMatchObject({ status: 'running', entries: 1 });
  nextPage();
  expect(await after(5)).toMatchObject({ status: 'waiting', entries: 1 });
  await order('a');
  expect(await after(5)).toEqual({ crashes: ['a'], status: 'marked', entries: 2, problem: null });
});

test('a restart of the surviving brick ends them', async () => {
  const { order, after, nextPage, noted } = createSurvivor();
  await order('a');
  await after(1);
  noted.restartedAt = 2;
  nextPage();
  expect(await after(5)).toMatchObject({ status: 'failed', entries: 1, problem: '/b1 has not stayed up' });
});

test('a second crash starts them from the beginning', async () => {
  const { order, after, nextPage } = createSurvivor();
  await order('a');
  await after(1);
  nextPage();
  await after(5);
  await order('b');
  expect(await after(1)).toMatchObject({ crashes: ['b'], status: 'running', entries: 1 });
});
