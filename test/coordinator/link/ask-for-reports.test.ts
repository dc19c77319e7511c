// How often all agents are asked for a report because of one that is not known.
import { expect, test } from 'vitest';
import { createReportAsker } from '../../../coordinator/link/ask-for-reports.ts';
import { createMemoryBus } from '../../support/bus/memory-bus.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

function setUp() {
  const clock = createManualClock();
  const memory = createMemoryBus();
  const askedAt: number[] = [];
  const start = clock.now();
  memory.connect().subscribe('mortar.v1.ask', () => askedAt.push((clock.now() - start) / 1000));
  const asker = createReportAsker({ bus: memory.connect(), clock, epoch: () => 1, place: () => null });
  const beatFor = async (seconds: number) => {
    for (let second = 0; second < seconds; second += 1) {
      asker.noteUnknownServer();
      await clock.advance(1_000);
    }
  };
  return { clock, asker, askedAt, beatFor };
}

test('an agent whose reports are not understood makes all others report a few times and not for ever', async () => {
  const { askedAt, beatFor } = setUp();
  await beatFor(3600);
  expect(askedAt.slice(0, 5)).toEqual([0, 4, 12, 28, 60]);
  expect(askedAt.length).toBeLessThan(15);
});

test('the next one that is not known is asked for at once', async () => {
  const { clock, askedAt, beatFor } = setUp();
  await beatFor(100);
  const before = askedAt.length;
  await clock.advance(20_000);
  await beatFor(1);
  expect(askedAt.length).toBe(before + 1);
});

test('a beat right after a question is no reason for another', async () => {
  const { asker, askedAt, beatFor } = setUp();
  asker.ask();
  await beatFor(2);
  expect(askedAt).toEqual([0]);
  await beatFor(1);
  expect(askedAt).toEqual([0, 2]);
});
