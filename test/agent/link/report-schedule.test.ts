// When reports go out. The clock stands still unless a test moves it.
import { expect, test } from 'vitest';
import { createReportSchedule } from '../../../agent/link/report-schedule.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

function report(options: { random?: number; lookAround?: () => Promise<void>; publish?: () => void } = {}) {
  const clock = createManualClock(0);
  const publishedAt: number[] = [];
  const errors: unknown[] = [];
  const schedule = createReportSchedule({
    clock,
    random: () => options.random ?? 0.5,
    lookAround: options.lookAround ?? (async () => {}),
    isQuiet: () => false,
    publish() {
      options.publish?.();
      publishedAt.push(clock.now());
    },
    onError: (error) => errors.push(error),
  });
  return { clock, schedule, publishedAt, errors };
}

test.each([
  ['least', 0, [0, 27_000, 54_000]],
  ['middle', 0.5, [0, 30_000, 60_000]],
  ['greatest', 1, [0, 33_000, 66_000]],
])(
  'without a change a report goes out every 30 s, by chance 10 %% sooner or later: the %s',
  async (_, random, expected) => {
    const { clock, schedule, publishedAt } = report({ random });
    await schedule.start();
    await clock.advance(expected[2]!);
    expect(publishedAt).toEqual(expected);
  },
);

test('a change is reported with all that comes in the 20 ms after it', async () => {
  const { clock, schedule, publishedAt } = report();
  await schedule.start();
  await clock.advance(1_000);
  schedule.reportSoon();
  await clock.advance(19);
  schedule.reportSoon();
  await clock.advance(500);
  expect(publishedAt).toEqual([0, 1_020]);
});

test('a storm of changes is a report each 200 ms', async () => {
  const { clock, schedule, publishedAt } = report();
  await schedule.start();
  await clock.advance(1_000);
  for (let turn = 0; turn < 50; turn += 1) {
    schedule.reportSoon();
    await clock.advance(10);
  }
  await clock.advance(1_000);
  expect(publishedAt).toEqual([0, 1_020, 1_220, 1_420, 1_620]);
});

test('what is seen before the first report has no report of its own', async () => {
  const looked = Promise.withResolvers<void>();
  const { clock, schedule, publishedAt } = report({ lookAround: () => looked.promise });
  schedule.reportSoon();
  const started = schedule.start();
  schedule.reportSoon();
  await clock.advance(500);
  expect(publishedAt).toEqual([]);
  looked.resolve();
  await started;
  expect(publishedAt).toEqual([500]);
});

test('a look that takes long does not keep the report back', async () => {
  const { clock, schedule, publishedAt } = report({ lookAround: () => new Promise(() => {}) });
  void schedule.start();
  await clock.advance(40_000);
  expect(publishedAt).toEqual([3_000, 33_000]);
});

test('an asked report goes out at a moment of chance within the spread, once', async () => {
  const { clock, schedule, publishedAt } = report({ random: 0.25 });
  await schedule.start();
  await clock.advance(5_000);
  for (let turn = 0; turn < 100; turn += 1) schedule.reportWithin(400);
  await clock.advance(1_000);
  expect(publishedAt).toEqual([0, 5_100]);
});

test('a report that cannot be published is told, and the next one comes anyway', async () => {
  let isFailing = true;
  const { clock, schedule, publishedAt, errors } = report({
    publish() {
      if (isFailing) throw new Error('too large');
    },
  });
  await schedule.start();
  isFailing = false;
  await clock.advance(30_000);
  expect(errors).toHaveLength(1);
  expect(publishedAt).toEqual([30_000]);
});

test('a clock that is set back by an hour keeps no change waiting', async () => {
  const { clock, schedule, publishedAt } = report();
  await clock.advance(3_600_000);
  await schedule.start();
  clock.set(0);
  schedule.reportSoon();
  await clock.advance(200);
  expect(publishedAt).toHaveLength(2);
});

test('after its stop nothing goes out', async () => {
  const { clock, schedule, publishedAt } = report();
  await schedule.start();
  schedule.reportWithin(100);
  schedule.reportSoon();
  schedule.stop();
  schedule.reportSoon();
  schedule.reportWithin(100);
  await clock.advance(100_000);
  expect(publishedAt).toEqual([0]);
  expect(clock.pending()).toBe(0);
});
