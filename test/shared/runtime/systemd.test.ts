// Node cannot listen on a datagram socket of the file system, so the program systemd-notify is a script that records
// its arguments; the npm package and the spawning are the real ones. The lab runs it under a real systemd.
import { chmod, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createSystemdNotifier } from '../../../shared/runtime/systemd.ts';
import { recordLog } from '../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'mortar-systemd-'));
  await program('echo "$*" >> "$(dirname "$0")/said"');
  vi.stubEnv('PATH', `${directory}:${process.env.PATH}`);
  vi.stubEnv('NOTIFY_SOCKET', join(directory, 'socket'));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(directory, { recursive: true });
});

async function program(script: string): Promise<void> {
  const path = join(directory, 'systemd-notify');
  await writeFile(path, `#!/bin/sh\n${script}\n`);
  await chmod(path, 0o755);
}

const said = () =>
  readFile(join(directory, 'said'), 'utf8').then(
    (text) => text.trim().split('\n'),
    () => [],
  );

const pid = `--pid=${process.pid}`;

describe('createSystemdNotifier', () => {
  test('says each thing in its words, with the pid of the daemon', async () => {
    const systemd = createSystemdNotifier({ log: recordLog().log });
    await systemd.notifyReady();
    await systemd.notifyReloading();
    await systemd.notifyStopping();
    expect(await said()).toEqual([`--ready ${pid}`, `${pid} RELOADING=1`, `${pid} STOPPING=1`]);
  });

  test('runs one child at a time, in the order of the calls', async () => {
    await program(
      'cd "$(dirname "$0")"; mkdir running || echo overlap >> said; echo "$2" >> said; rmdir running',
    );
    const systemd = createSystemdNotifier({ log: recordLog().log });
    await Promise.all([systemd.notifyReloading(), systemd.notifyStopping()]);
    expect(await said()).toEqual(['RELOADING=1', 'STOPPING=1']);
  });

  test('of many statuses the first goes out at once and only the newest after a while, the same one never twice', async () => {
    const clock = createManualClock();
    const systemd = createSystemdNotifier({ log: recordLog().log, clock });
    for (const text of ['first', 'second', 'third']) systemd.notifyStatus(text);
    await clock.advance(5_000);
    systemd.notifyStatus('third');
    await clock.advance(60_000);
    systemd.notifyStatus('third');
    await clock.advance(60_000);
    await systemd.notifyStopping();
    expect(await said()).toEqual([`${pid} --status=first`, `${pid} --status=third`, `${pid} STOPPING=1`]);
    expect(clock.pending()).toBe(0);
  });

  test('a status of several lines cannot say anything else', async () => {
    const systemd = createSystemdNotifier({ log: recordLog().log });
    systemd.notifyStatus('watching\nREADY=1\nMAINPID=1');
    await systemd.notifyStopping();
    expect((await said())[0]).toBe(`${pid} --status=watching READY=1 MAINPID=1`);
  });

  const failures = [
    ['fails', 'echo "no such socket" >&2; exit 1'],
    ['is killed', 'kill -KILL $$'],
  ] as const;
  test.each(failures)('a program that %s is a warning once, and never an exception', async (_, script) => {
    await program(script);
    const { log, records } = recordLog();
    const systemd = createSystemdNotifier({ log });
    await systemd.notifyReady();
    await systemd.notifyReloading();
    await systemd.notifyStopping();
    expect(records.map((record) => record.level)).toEqual(['warn', 'debug', 'debug']);
  });

  test('a machine without the program is a warning, and never an exception', async () => {
    vi.stubEnv('PATH', directory);
    await rm(join(directory, 'systemd-notify'));
    const { log, records } = recordLog();
    const systemd = createSystemdNotifier({ log });
    await systemd.notifyReady();
    await systemd.notifyStopping();
    expect(records.map((record) => record.level)).toEqual(['warn', 'debug']);
  });

  test('without NOTIFY_SOCKET nothing is started', async () => {
    vi.stubEnv('NOTIFY_SOCKET', undefined);
    const systemd = createSystemdNotifier({ log: recordLog().log });
    await systemd.notifyReady();
    systemd.notifyStatus('x');
    await systemd.notifyStopping();
    expect(await said()).toEqual([]);
  });

  const watchdogs = [
    ['a limit of 30s, three times within it', '30000000', undefined, 4],
    ['a limit for this process, the same', '30000000', String(process.pid), 4],
    ['a limit for another process, never', '30000000', '1', 0],
    ['no limit, never', undefined, undefined, 0],
    ['a limit that is no number, never', 'x', undefined, 0],
  ] as const;
  test.each(watchdogs)(
    'of work that is done each second systemd hears: with %s',
    async (_, limitUs, watchdogPid, times) => {
      vi.stubEnv('WATCHDOG_USEC', limitUs);
      vi.stubEnv('WATCHDOG_PID', watchdogPid);
      const clock = createManualClock();
      const systemd = createSystemdNotifier({ log: recordLog().log, clock });
      for (let second = 0; second <= 30; second += 1) {
        systemd.notifyAlive();
        await clock.advance(1_000);
      }
      await systemd.notifyStopping();
      expect(await said()).toEqual([
        ...Array.from({ length: times }, () => `${pid} WATCHDOG=1`),
        `${pid} STOPPING=1`,
      ]);
    },
  );

  test('a clock that is set back keeps no sign of life from systemd', async () => {
    vi.stubEnv('WATCHDOG_USEC', '30000000');
    const clock = createManualClock();
    const systemd = createSystemdNotifier({ log: recordLog().log, clock });
    systemd.notifyAlive();
    clock.set(0);
    await clock.advance(10_000);
    systemd.notifyAlive();
    await systemd.notifyStopping();
    expect(await said()).toHaveLength(3);
  });
});
