// The process of a task is gone, or idle while it reads next to nothing. The lab blocks a real one.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchTaskProcesses } from '../../../../agent/privileged/root-observers/task-processes.ts';
import type { Gluster } from '../../../../shared/model/gluster.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { makeGlusterdStore } from '../glusterd-store.ts';

const ownLine = 'glusterfs --volfile-id rebalance/rep';

function watch() {
  const directory = makeGlusterdStore();
  onTestFinished(() => rmSync(directory, { recursive: true }));
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  const clock = createManualClock();
  const directories = { procDirectory: directory, runDirectory: directory, storeDirectory: directory };
  const mark = watchTaskProcesses({ clock, filesystem: systemFilesystem, ...directories });
  let total = 0;
  return async (
    seconds: number,
    { bytes = 0, pid = 77, status = 'started', line = ownLine, isCounted = true } = {},
  ) => {
    await clock.advance(seconds * 1_000);
    total += bytes;
    write('vols/rep/rebalance/own.pid', `${pid}\n`);
    write(`${pid}/cmdline`, line.replaceAll(' ', '\0'));
    if (isCounted) write(`${pid}/io`, `rchar: ${total}\nwchar: 0\n`);
    const { volumes } = await mark({
      uuid: 'own',
      volumes: [{ id: 'id', name: 'rep', rebalance: { status } }],
    } as Gluster);
    return volumes[0]?.rebalance;
  };
}

function watchIdleness() {
  const taskAfter = watch();
  return async (...look: Parameters<typeof taskAfter>) => (await taskAfter(...look))?.isProcessIdle === true;
}

test.each([
  ['started', ownLine, undefined],
  ['started', 'sshd', true],
  ['started', '', true],
  ['completed', '', undefined],
])(
  'the process of a task that has %s, with the command line %j, is gone: %s',
  async (status, line, isProcessGone) => {
    expect(await watch()(0, { status, line })).toEqual({ status, isProcessGone });
  },
);

test('a task is idle after a minute, stays so despite pings, and works again at once', async () => {
  const isIdleAfter = watchIdleness();
  expect([await isIdleAfter(0), await isIdleAfter(59), await isIdleAfter(1)]).toEqual([false, false, true]);
  for (let look = 0; look < 40; look += 1) expect(await isIdleAfter(30, { bytes: 1_000 })).toBe(true);
  expect(await isIdleAfter(2, { bytes: 100_000 })).toBe(false);
});

test.each([
  { bytes: 10_000 },
  { status: 'completed' },
  { line: 'glusterfs --volfile-id rebalance/other' },
  { isCounted: false },
])('a task is never idle with %j', async (look) => {
  const isIdleAfter = watchIdleness();
  for (let count = 0; count < 6; count += 1) expect(await isIdleAfter(30, look)).toBe(false);
});

test('a new process has its own minute', async () => {
  const isIdleAfter = watchIdleness();
  expect([await isIdleAfter(0), await isIdleAfter(60), await isIdleAfter(1, { pid: 78 })]).toEqual([
    false,
    true,
    false,
  ]);
});
