// The process of a task is gone, or idle while it reads next to nothing. The lab blocks a real one.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchTaskProcesses } from '../../../../agent/privileged/observers/task-processes.ts';
import type { Gluster } from '../../../../shared/model/report/gluster.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';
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
    { bytes = 0, pid = 77, status = 'started', line = ownLine, isCounted = true, log = '' } = {},
  ) => {
    await clock.advance(seconds * 1_000);
    total += bytes;
    write('vols/rep/rebalance/own.pid', `${pid}\n`);
    write(`${pid}/cmdline`, [...line.split(' '), '-l', join(directory, 'log')].join('\0'));
    write('log', log);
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

const seek =
  'W [MSGID: 114031] [client-rpc-fops_v2.c:1881:client4_0_seek_cbk] 0-rep-client-1: remote operation failed.';
const once = `[2027-01-01 07:34:23.767561 +0000] ${seek}\n`;
const repeated = (times: number) => `The message "${seek}" repeated ${times} times between [a] and [b]\n`;
const moved = '[dht-rebalance.c:2172:dht_migrate_file] 0-rep-dht: completed migration of /a\n';
const looping = moved.repeat(2_000) + once + repeated(39_454) + once;

test.each([
  ['seeks that go on', looping, true],
  ['a loop that has ended', looping + moved, undefined],
  ['the loop of an earlier process', `${looping}Started running version\n`, undefined],
  ['many sparse files before a large one', moved + repeated(5_000) + repeated(5_000), undefined],
  ['one sparse file', moved + repeated(2) + once, undefined],
])('the log of %s', async (_, log, isLooping) => {
  expect((await watch()(0, { log }))?.isProcessLooping).toBe(isLooping);
});

test('a loop is reported after its task was stopped, until the process ends', async () => {
  const taskAfter = watch();
  const stopped = { status: 'stopped', log: looping };
  await taskAfter(0);
  expect(await taskAfter(30, stopped)).toEqual({ status: 'stopped', isProcessLooping: true });
  expect(await taskAfter(30, { ...stopped, line: '' })).toEqual({ status: 'stopped' });
});
