// The memory of a server across restarts of its agent, orderly reboots and crashes.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createSystemctl } from '../../../../../agent/privileged/host/systemctl.ts';
import { openCrashWatch, readMemory } from '../../../../../agent/privileged/work/crash/crash-watch.ts';
import { minuteMs } from '../../../../../shared/lib/time.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';

const start = 1_000 * minuteMs;
const brick = { volumeId: 'v', path: '/b1', isUp: true, pid: 7, hasVolumeId: true, pendingHeals: 0 };

/** Each call of `look` is a new run of the agent, one minute after the last. systemd accepts everything; the lab tests its unit. */
function createServer() {
  const directory = mkdtempSync(join(tmpdir(), 'crash-watch-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const write = (name: string, text: string): void => {
    mkdirSync(join(directory, name, '..'), { recursive: true });
    writeFileSync(join(directory, name), `${text}\n`);
  };
  const runCommand: RunCommand = async () => ({
    code: 0,
    signal: null,
    stdout: '',
    stderr: '',
    isTimedOut: false,
    durationMs: 1,
  });
  let [now, boot] = [start - minuteMs, 1];
  const open = () =>
    openCrashWatch({
      ...{ stateDirectory: directory, storeDirectory: directory, procDirectory: directory },
      ...{ filesystem: systemFilesystem, runCommand, systemctl: createSystemctl(runCommand) },
      ...{ clock: { ...systemClock, now: () => now }, log: recordLog().log },
    });
  write('sys/kernel/random/boot_id', 'boot-1');
  write('uptime', '600.00 1.00');
  return {
    write,
    open,
    listCrashed: () =>
      readMemory({ filesystem: systemFilesystem, stateDirectory: directory, procDirectory: directory }).then(
        (memory) =>
          memory?.bricks.flatMap(({ pid, crash, path }) => (pid === null && crash ? path : [])) ?? [],
      ),
    reboot(how: 'orderly' | 'crash'): void {
      if (how === 'orderly') write('orderly-shutdown', `boot-${boot}`);
      boot += 1;
      write('sys/kernel/random/boot_id', `boot-${boot}`);
    },
    async look(...changes: object[]): Promise<Brick[]> {
      now += minuteMs;
      return (await open()).withCrashes(changes.map((change) => ({ ...brick, ...change }) as Brick));
    },
  };
}

test('a first start, a restart of the agent and an orderly reboot are no crash', async () => {
  const server = createServer();
  expect(await server.look({})).toEqual([{ ...brick, restartedAt: start - 10 * minuteMs }]);
  expect(await server.look({})).toEqual([{ ...brick, restartedAt: start - 10 * minuteMs }]);
  server.reboot('orderly');
  expect(await server.look({})).toEqual([{ ...brick, restartedAt: start + 2 * minuteMs }]);
});

test('a crash lasts through restarts and looks that lack the brick, until it is settled', async () => {
  const server = createServer();
  await server.look({ pendingHeals: 1 });
  server.reboot('crash');
  const crash = { id: 'boot-1', at: start, since: start - 15 * minuteMs, hadPendingHeals: true };
  await server.look();
  server.reboot('orderly');
  expect(await server.look({})).toMatchObject([{ crash }]);
  await (await server.open()).change(brick, null);
  expect((await server.look({}))[0]?.crash).toBeUndefined();
});

test('a second crash keeps the window of the first, and voids its approval', async () => {
  const server = createServer();
  await server.look({});
  server.reboot('crash');
  const [{ crash } = {}] = await server.look({});
  await (await server.open()).change(brick, { ...crash!, isApproved: true });
  server.reboot('crash');
  expect((await server.look({}))[0]?.crash).toEqual({ ...crash, id: 'boot-2' });
});

test('a brick that was created just before a crash has it, and a later one does not', async () => {
  const server = createServer();
  await server.look();
  server.reboot('crash');
  await server.look({});
  expect((await server.look({}, { path: '/b2' })).map(({ crash }) => crash?.id)).toEqual([
    'boot-1',
    undefined,
  ]);
});

test('the window grows if the kernel keeps changes longer', async () => {
  const server = createServer();
  server.write('sys/vm/dirty_expire_centisecs', `${(20 * minuteMs) / 10}`);
  await server.look({});
  server.reboot('crash');
  expect(await server.look({})).toMatchObject([{ crash: { since: start - 60 * minuteMs } }]);
});

test('a failed filesystem that returns has crashed, and an unmounted one has not', async () => {
  const server = createServer();
  const lost = (state: string) => ({ isUp: false, pid: null, hasVolumeId: null, lostDisk: { state } });
  await server.look({}, { path: '/b2' });
  await server.look(lost('failed'), { path: '/b2', ...lost('unmounted') });
  expect((await server.look({}, { path: '/b2' })).map(({ crash }) => crash?.at)).toEqual([start, undefined]);
});

test('a new process of a brick is a restart, unless it is the first', async () => {
  const server = createServer();
  const restartAt = async (change: object) => (await server.look(change))[0]?.restartedAt;
  const first = await restartAt({ isUp: false, pid: null });
  expect([await restartAt({}), await restartAt({ isUp: null, pid: null }), await restartAt({})]).toEqual([
    first,
    first,
    first,
  ]);
  expect(await restartAt({ pid: 8 })).toBe(start + 4 * minuteMs);
});

test('an unreadable record is a crash of all bricks, without a limit of the window', async () => {
  const server = createServer();
  await server.look({});
  server.write('crashes.json', '{"boot":');
  await server.look();
  const crash = { since: 0, hadPendingHeals: true };
  expect(await server.look({}, { path: '/b2' })).toMatchObject([{ crash }, { crash }]);
  await (await server.open()).change(brick, null);
  expect((await server.look({}))[0]?.crash).toBeUndefined();
});

test('the crashed bricks are known before and after the start of the agent, until they run', async () => {
  const server = createServer();
  expect(await server.listCrashed()).toEqual([]);
  await server.look({});
  server.reboot('orderly');
  expect(await server.listCrashed()).toEqual([]);
  await server.look({});
  server.reboot('crash');
  expect(await server.listCrashed()).toEqual(['/b1']);
  await server.open();
  expect(await server.listCrashed()).toEqual(['/b1']);
  await server.look({});
  expect(await server.listCrashed()).toEqual([]);
});
