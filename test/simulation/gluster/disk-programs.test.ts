// Formats and mounts blank disks of a simulated machine with the code for whole disks.
import { expect, test } from 'vitest';
import { renderMountUnit } from '../../../agent/privileged/configuration/mounts/mount-unit-text.ts';
import { judgeDisk } from '../../../agent/privileged/disks/judge-disk.ts';
import { writeMountUnit } from '../../../agent/privileged/disks/mount-unit.ts';
import { readMounts } from '../../../agent/privileged/host/read-mounts.ts';
import { createSystemctl } from '../../../agent/privileged/host/systemctl.ts';
import type { BundleMount } from '../../../shared/model/configuration/bundle.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { writeFileDurably } from '../../../shared/runtime/files.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';
import { createRandom } from './create-random.ts';
import { createSimulatedPool } from './pool.ts';

const uuid = '11111111-2222-4333-8444-555555555555';

function createServer() {
  const clock = createManualClock();
  const disks = [
    { mountPoint: '/bricks/one', device: '/dev/vdb', sizeBytes: 10 * 1024 ** 3 },
    { mountPoint: '/bricks/new', device: '/dev/vdc', sizeBytes: 10 * 1024 ** 3, type: null },
  ];
  const random = createRandom(1);
  const pool = createSimulatedPool({ clock, random, servers: [{ name: 'one', filesystems: disks }] });
  const { runCommand, filesystem, devices } = pool.server('one');
  const edges = {
    declared: () => [],
    runCommand,
    filesystem,
    devices,
    readMounts: () => readMounts(filesystem),
    sysDirectory: '/sys',
    procDirectory: '/proc',
    udevDirectory: '/run/udev/data',
    fstabPath: '/etc/fstab',
    unitDirectory: '/etc/systemd/system',
    byUuidDirectory: '/dev/disk/by-uuid',
    byIdDirectory: '/dev/disk/by-id',
    newUuid: () => '11111111-2222-4333-8444-555555555555',
  };
  pool.server('one').makeDirectory('/etc/systemd/system');
  const declared = (device: string, mountPoint: string) => ({
    device: device as AbsolutePath,
    mountPoint: mountPoint as AbsolutePath,
    hasPartition: false,
    sizeBytes: null,
    serial: null,
  });

  /** Advances the clock until `work` has ended. */
  async function passingTime<T>(work: Promise<T>): Promise<T> {
    let isOver = false;
    const over = () => {
      isOver = true;
    };
    work.then(over, over);
    while (!isOver) await clock.advance(10);
    return work;
  }

  const judge = (device: string, mountPoint: string) =>
    passingTime(judgeDisk(declared(device, mountPoint), edges));
  const run = (file: string, ...args: string[]) =>
    runCommand({ file, args, timeoutMs: 60_000, maxOutputBytes: 10_000 });
  return { pool, clock, edges, judge, run, passingTime, uuid };
}

test('a disk without anything on it is blank, and one that is mounted is not', async () => {
  const { judge } = createServer();
  expect(await judge('/dev/vdc', '/bricks/new')).toMatchObject({ kind: 'blank' });
  expect(await judge('/dev/vdb', '/bricks/new')).toMatchObject({
    kind: 'refused',
    sentence: expect.stringContaining('is mounted on /bricks/one'),
  });
  expect(await judge('/dev/vdb', '/bricks/one')).toMatchObject({ kind: 'mounted', unit: { kind: 'none' } });
  expect(await judge('/dev/vdz', '/bricks/new')).toMatchObject({
    kind: 'refused',
    sentence: 'there is no /dev/vdz',
  });
});

test('a disk is formatted once and mounted, also after the next boot', async () => {
  const { pool, edges, judge, run, passingTime } = createServer();
  await writeMountUnit({ mountPoint: '/bricks/new', device: '/dev/vdc', uuid }, edges);
  const format = ['-q', '-K', '-i', 'size=512', '-m', `uuid=${uuid}`, '/dev/vdc'];
  expect(await passingTime(run('mkfs.xfs', ...format))).toMatchObject({ code: 0 });
  expect(await passingTime(run('mkfs.xfs', ...format))).toMatchObject({ code: 1 });
  expect(await judge('/dev/vdc', '/bricks/new')).toMatchObject({ kind: 'begun', filesystem: 'made' });
  for (const words of [['daemon-reload'], ['enable', 'bricks-new.mount'], ['start', 'bricks-new.mount']]) {
    expect(await passingTime(run('systemctl', '--quiet', ...words))).toMatchObject({ code: 0 });
  }
  expect(await judge('/dev/vdc', '/bricks/new')).toMatchObject({
    kind: 'mounted',
    unit: { kind: 'own', isEnabled: true },
  });
  pool.faults.powerOff('one');
  pool.faults.powerOn('one');
  expect(await judge('/dev/vdc', '/bricks/new')).toMatchObject({ kind: 'mounted' });
});

test('a power cut in the middle leaves a filesystem that is half made', async () => {
  const { pool, clock, edges, judge, run } = createServer();
  await writeMountUnit({ mountPoint: '/bricks/new', device: '/dev/vdc', uuid }, edges);
  void run('mkfs.xfs', '-q', '-K', '-m', `uuid=${uuid}`, '/dev/vdc');
  await clock.advance(500);
  pool.faults.powerOff('one');
  pool.faults.powerOn('one');
  await clock.advance(10_000);
  expect(await judge('/dev/vdc', '/bricks/new')).toMatchObject({ kind: 'begun', filesystem: 'half-made' });
});

test('the unit of a volume can be written and enabled, and says why nothing is mounted', async () => {
  const { edges, passingTime } = createServer();
  const systemctl = createSystemctl(edges.runCommand);
  const mount = { volume: 'films', at: '/mnt/films', servers: ['one'], options: [], waits: null };
  const text = renderMountUnit(mount as unknown as BundleMount);
  await writeFileDurably(edges.filesystem, `${edges.unitDirectory}/mnt-films.mount`, text, { mode: 0o644 });
  const run = (...words: string[]) => passingTime(systemctl.run(...words));
  expect(await run('daemon-reload')).toBeNull();
  expect(await run('enable', 'mnt-films.mount')).toBeNull();
  expect(await run('start', '--no-block', 'mnt-films.mount')).toMatch(/simulated servers mount no volumes/);
  expect(await passingTime(systemctl.show('mnt-films.mount'))).toMatchObject({ active: 'failed' });
});
