// A task is idle while its process reads next to nothing. The lab blocks a real one.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchIdleTasks } from '../../../../agent/privileged/root-observers/idle-tasks.ts';
import type { Gluster } from '../../../../shared/model/gluster.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { makeGlusterdStore } from '../glusterd-store.ts';

function watch() {
  const directory = makeGlusterdStore();
  onTestFinished(() => rmSync(directory, { recursive: true }));
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  const clock = createManualClock();
  const directories = { procDirectory: directory, runDirectory: directory, storeDirectory: directory };
  const mark = watchIdleTasks({ clock, filesystem: systemFilesystem, ...directories });
  let total = 0;
  return async (
    seconds: number,
    { bytes = 0, pid = 77, status = 'started', volume = 'rep', isCounted = true } = {},
  ) => {
    await clock.advance(seconds * 1_000);
    total += bytes;
    write('vols/rep/rebalance/own.pid', `${pid}\n`);
    write(`${pid}/cmdline`, `glusterfs\0--volfile-id\0rebalance/${volume}`);
    if (isCounted) write(`${pid}/io`, `rchar: ${total}\nwchar: 0\n`);
    const { volumes } = await mark({
      uuid: 'own',
      volumes: [{ id: 'id', name: 'rep', rebalance: { status } }],
    } as Gluster);
    return volumes[0]?.rebalance.isProcessIdle === true;
  };
}

test('a task is idle after a minute, stays so despite pings, and works again at once', async () => {
  const isIdleAfter = watch();
  expect([await isIdleAfter(0), await isIdleAfter(59), await isIdleAfter(1)]).toEqual([false, false, true]);
  for (let look = 0; look < 40; look += 1) expect(await isIdleAfter(30, { bytes: 1_000 })).toBe(true);
  expect(await isIdleAfter(2, { bytes: 100_000 })).toBe(false);
});

test.each([{ bytes: 10_000 }, { status: 'completed' }, { volume: 'other' }, { isCounted: false }])(
  'a task is never idle with %j',
  async (look) => {
    const isIdleAfter = watch();
    for (let count = 0; count < 6; count += 1) expect(await isIdleAfter(30, look)).toBe(false);
  },
);

test('a new process has its own minute', async () => {
  const isIdleAfter = watch();
  expect([await isIdleAfter(0), await isIdleAfter(60), await isIdleAfter(1, { pid: 78 })]).toEqual([
    false,
    true,
    false,
  ]);
});
