// When disks are asked for their health, and which results are kept.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createSmartHealth } from '../../../../agent/privileged/observers/smart-health.ts';
import { hourMs } from '../../../../shared/lib/time.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { withRunner } from '../../../support/agent/job-runner.ts';
import { seenDisk } from '../../../support/clusters/seen-disks.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

/** smartctl exits with each of `statuses` in turn, or prints it. */
function setUp(statuses: (number | object)[], { power = 'active', isInstalled = true } = {}) {
  const root = mkdtempSync(join(tmpdir(), 'mortar-smart-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'block/sda/device/power'), { recursive: true });
  writeFileSync(join(root, 'block/sda/device/vendor'), 'ATA     \n');
  writeFileSync(join(root, 'block/sda/device/power/runtime_status'), `${power}\n`);
  const clock = createManualClock();
  const commands: string[] = [];
  const withSmart = createSmartHealth(
    withRunner({
      clock,
      sysDirectory: root,
      filesystem: {
        ...systemFilesystem,
        lstat: () => systemFilesystem.lstat(isInstalled ? root : join(root, 'missing')),
      },
      async runCommand({ args }) {
        commands.push(args.join(' '));
        const next = statuses.shift();
        const stdout = JSON.stringify(typeof next === 'object' ? next : { smartctl: { exit_status: next } });
        return { code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 0 };
      },
    }),
  );
  const smart = async (serial = 'A') =>
    (await withSmart([seenDisk('sda', { serials: [serial] }), seenDisk('dm-0'), seenDisk('loop0')]))[0]
      ?.smart;
  const health = async (serial?: string) => (await smart(serial))?.health;
  return { clock, commands, smart, health };
}

test('a disk is asked once an hour, and keeps failing while it sleeps or does not answer', async () => {
  const { clock, commands, health } = setUp([8, 3, 2]);
  for (const count of [1, 2, 3]) {
    await health();
    await expect.poll(() => commands.length).toBe(count);
    await expect.poll(() => health()).toBe('failing');
    expect(commands).toHaveLength(count);
    await clock.advance(hourMs);
  }
  expect(commands[0]).toMatch(
    /CAP_SYS_RAWIO .*DeviceAllow=\/dev\/sda .*--nocheck=standby,3,5 --device=sat \/dev\/sda$/,
  );
});

const heat = { name: 'Airflow_Temperature_Cel', when_failed: 'now', raw: { string: '70' } };
const pending = { name: 'Current_Pending_Sector', when_failed: '', raw: { string: '8' } };
test.each([
  [true, [heat], { health: 'passed', detail: null }],
  [true, [pending, heat], { health: 'warning', detail: '8 pending sectors' }],
  [false, [pending, heat], { health: 'failing', detail: '8 pending sectors' }],
])('a hot disk that falls asleep keeps all but its heat, case %#', async (passed, table, expected) => {
  const { clock, smart } = setUp([{ smart_status: { passed }, ata_smart_attributes: { table } }, 3]);
  await expect.poll(() => smart()).toMatchObject({ isHot: true });
  await clock.advance(hourMs);
  await expect.poll(() => smart()).toEqual(expected);
});

test('smartctl 7.2 is asked again without the value that it lacks', async () => {
  const messages = [{ string: '=======> INVALID ARGUMENT TO -n: standby,3,5', severity: 'error' }];
  const { commands, health } = setUp([{ smartctl: { version: [7, 2], messages, exit_status: 1 } }, 8]);
  await expect.poll(() => health()).toBe('failing');
  expect(commands[1]).toContain('--nocheck=standby,3 ');
});

test('a new disk does not inherit the result of the old one', async () => {
  const { health } = setUp([8, 3]);
  await expect.poll(() => health()).toBe('failing');
  await expect.poll(() => health('B')).toBe('asleep');
});

test.each([
  ['for a suspended disk', { power: 'suspended' }, 'asleep'],
  ['without smartctl', { isInstalled: false }, undefined],
])('no program starts %s', async (_, host, expected) => {
  const { commands, health } = setUp([], host);
  await health();
  await expect.poll(() => health()).toBe(expected);
  expect(commands).toEqual([]);
});
