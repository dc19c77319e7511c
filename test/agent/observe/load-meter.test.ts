// Rates from the counters of the kernel, for each kind of device and through resets and restarts.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemFiles } from '../../../agent/observe/files.ts';
import { createLoadMeter } from '../../../agent/observe/load/load-meter.ts';
import { createMounts } from '../../../agent/observe/mounts.ts';
import type { AbsolutePath } from '../../../shared/model/names.ts';
import { createFakeServer, type FakeMount } from '../../support/agent/fake-server.ts';
import { sampleMount } from '../../support/reports/sample-mount.ts';
import { sampleBrick, sampleSections } from '../../support/reports/sample-sections.ts';

const sdb = '/sys/dev/block/8:16';
const kernelFiles = {
  [`${sdb}/uevent`]: 'MAJOR=8\nMINOR=16\nDEVNAME=sdb\nDEVTYPE=disk\n',
  '/sys/dev/block/8:33/partition': '1\n',
  '/sys/dev/block/8:33/../uevent': 'DEVNAME=sdc\n',
  '/sys/dev/block/253:1/dm/name': 'vg-b1\n',
  '/sys/class/block/sdd/uevent': 'DEVNAME=sdd\n',
  '/proc/partitions': ' 253 1 1024 dm-1\n 253 2 1024 dm-2\n',
  '/sys/block/dm-2/dm/name': 'crypt\n',
  '/proc/meminfo': 'MemTotal:  8 kB\nMemFree:  1 kB\nMemAvailable:  3 kB\nSwapFree:  1 kB\n',
  '/proc/500/status': 'VmHWM:\t 9 kB\nVmRSS:\t 2 kB\nVmSwap:\t 1 kB\n',
};

/** Two multiplexed bricks on two mounts of the same device. */
function metering(mount: Partial<FakeMount> = { deviceNumber: '8:16' }) {
  const server = createFakeServer();
  for (const [path, text] of Object.entries(kernelFiles)) server.file(path, text);
  const places = ['/b1', '/b2'] as AbsolutePath[];
  for (const mountPoint of places) server.mount({ ...mount, mountPoint });
  const mounts = createMounts(server.files);
  mounts.read();
  const sections = vi.fn(() =>
    sampleSections({ bricks: places.map((mountPoint) => sampleBrick({ mountPoint, pid: 500 })) }),
  );
  const measure = createLoadMeter({ files: server.files, mounts, sections });
  let uptime = 0;
  /** Measures ten seconds later, when all counters are at `work` times their step. */
  function sample(work: number, { start = 7, name = 'glusterfsd' } = {}) {
    uptime += 10;
    server.file('/proc/uptime', `${uptime}.00 1.00\n`);
    server.file(
      `${sdb}/stat`,
      `  ${[10, 1, 20, 30, 40, 1, 80, 60, 1, 70, 1].map((step) => step * work).join('   ')}\n`,
    );
    server.file(
      '/proc/500/stat',
      `500 (${name}) S 1 1 1 0 -1 0 9 9 9 9 ${100 * work} ${50 * work} 9 9 20 0 16 0 ${start} 9 9\n`,
    );
    return measure();
  }
  return { server, sections, sample };
}

const rates = { reads: 1, readBytes: 1024, readMs: 3, writes: 4, writeBytes: 4096, writeMs: 6, busyMs: 7 };

test('a shared disk and a multiplexed process are measured once, from five files', () => {
  const { server, sample } = metering();
  expect(sample(1)).toMatchObject({ disks: [{ rates: null }], processes: [{ cpuPercent: null }] });
  const read = vi.spyOn(server.files, 'readKernelText');
  expect(sample(2)).toEqual({
    disks: [{ device: 'sdb', mountPoints: ['/b1', '/b2'], rates }],
    processes: [{ pid: 500, start: 7, memoryBytes: 3072, cpuPercent: 15 }],
    memory: { totalBytes: 8192, availableBytes: 4096 },
  });
  expect(read).toHaveBeenCalledTimes(5);
});

test.each([
  ['a partition', { deviceNumber: '8:33' }, ['sdc']],
  ['a logical volume', { deviceNumber: '253:1' }, ['vg-b1']],
  ['Btrfs', { deviceNumber: '0:40', device: '/dev/sdd' }, ['sdd']],
  ['encrypted Btrfs', { deviceNumber: '0:40', device: '/dev/mapper/crypt' }, ['crypt']],
  ['ZFS', { deviceNumber: '0:41', device: 'tank/b1' }, []],
  ['a removed disk', { deviceNumber: '8:99' }, []],
])('the device of %s', (_, mount, expected) => {
  expect(
    metering(mount)
      .sample(1)
      ?.disks.map(({ device }) => device),
  ).toEqual(expected);
});

test('rates are unknown while the kernel does not count, and once after a reset', () => {
  const { sample } = metering();
  expect([0, 0, 8, 9, 1, 2].map((work) => sample(work)?.disks[0]?.rates)).toEqual([
    null,
    null,
    null,
    rates,
    null,
    rates,
  ]);
});

test('a reused PID is another process', () => {
  const { sample } = metering();
  sample(1);
  expect(sample(2, { start: 8 })?.processes).toMatchObject([{ start: 8, cpuPercent: null }]);
  expect(sample(3, { name: 'bash' })?.processes).toEqual([]);
});

test('neither a failed section nor an unreadable process hides a disk', () => {
  const { server, sections, sample } = metering();
  sample(1);
  sections.mockReturnValue(sampleSections({}));
  server.fail('/proc/500/stat', 'EACCES');
  expect(sample(2)).toMatchObject({ disks: [{ rates }], processes: [] });
});

test('the process of a mount is read from the real kernel', async () => {
  const child = spawn('sh', ['-c', 'printf glusterfs > /proc/self/comm; echo; read line']);
  onTestFinished(() => void child.kill());
  await once(child.stdout, 'data');
  const mounts = [sampleMount({ connections: { glusterd: null, brick: '10.0.0.1', pid: child.pid! } })];
  const load = createLoadMeter({
    files: systemFiles,
    mounts: createMounts(systemFiles),
    sections: () => sampleSections({ mounts }),
  })();
  expect(load?.processes[0]?.memoryBytes).toBeGreaterThan(0);
  expect(load?.processes[0]?.start).toBeGreaterThan(0);
  expect(load?.memory?.availableBytes).toBeGreaterThan(0);
});
