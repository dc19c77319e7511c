// The daily backup: when it is due, and that it continues after a failure.
import { expect, test } from 'vitest';
import { createDailyBackup } from '../../../coordinator/loop/daily-backup.ts';
import type { Store } from '../../../coordinator/store/open-store.ts';
import { MortarError } from '../../../shared/lib/errors.ts';
import { dayMs, hourMs } from '../../../shared/lib/time.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

/** A store that only has backups, of these ages in hours; `isFull` while its disk takes none. */
function setUp(ages: readonly number[]) {
  const clock = createManualClock();
  const times = ages.map((hours) => clock.now() - hours * hourMs);
  const disk = { isFull: false };
  const store = {
    backups: () => times.map((at) => ({ file: `${at}`, sizeBytes: 1, at })),
    async backUp(at: number) {
      if (disk.isFull) throw new MortarError('store-unavailable', 'the disk is full');
      times.push(at);
    },
  } as unknown as Store;
  const { log, records } = recordLog();
  return { clock, times, disk, records, backup: createDailyBackup({ store, clock, log }) };
}

test.each([
  { there: 'is none', ages: [], written: 1 },
  { there: 'is one of an hour ago', ages: [1], written: 0 },
  { there: 'are only older ones', ages: [25, 49], written: 1 },
  { there: 'is only one of the future, as after a clock was set back', ages: [-500], written: 1 },
])('where there $there, a coordinator that starts writes $written', async ({ ages, written }) => {
  const { clock, times, backup } = setUp(ages);
  backup.start();
  await clock.advance(0);
  expect(times.length - ages.length).toBe(written);
});

test('one is written each day, and a disk that was full gets it within the hour', async () => {
  const { clock, times, disk, records, backup } = setUp([]);
  backup.start();
  await clock.advance(3 * dayMs - 1);
  expect(times).toHaveLength(3);
  disk.isFull = true;
  await clock.advance(2 * hourMs);
  expect(times).toHaveLength(3);
  expect(records).toMatchObject([{ level: 'warn' }, { level: 'warn' }]);
  disk.isFull = false;
  await clock.advance(hourMs);
  expect(times).toHaveLength(4);
});
