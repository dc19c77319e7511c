// From sysfs and the output of dmsetup, as captured on Linux 6.1, to the thin pools of a report.
import { expect, test } from 'vitest';
import type { Look } from '../../../agent/observe/observer.ts';
import { observeThinPools, thinPoolsPeriodMs } from '../../../agent/observe/thin-pools.ts';
import {
  lookAtThinPools,
  lookAtVolumeGroups,
} from '../../../agent/privileged/observers/look-at-thin-pools.ts';
import { createOneAtATime } from '../../../shared/runtime/one-at-a-time.ts';
import type { RunCommand } from '../../../shared/runtime/run-command.ts';
import { createFakeServer } from '../../support/agent/fake-server.ts';
import { createManualClock } from '../../support/runtime/manual-clock.ts';

const MiB = 1024 ** 2;
const healthy = '1 118/1024 1042/4096 - rw discard_passdown queue_if_no_space - 256 ';
/** From dm-0, each with its holders. */
const devices = {
  'my--vg-pool_tmeta': [2],
  'my--vg-pool_tdata': [2],
  'my--vg-pool-tpool': [3, 4],
  'my--vg-pool': [],
  'my--vg-b1': [5],
  encrypted: [],
  'my--vg-thick': [],
};

/** Without a `status`, dmsetup fails. */
function observe(status: string | null, mapped: Record<string, number[]> = devices) {
  const server = createFakeServer();
  const lines = Object.entries(mapped).map(([name, holders], at) => {
    server.file(`/sys/block/dm-${at}/dm/name`, `${name}\n`);
    server.directory(
      `/sys/block/dm-${at}/holders`,
      holders.map((holder) => `dm-${holder}`),
    );
    return ` 253        ${at}     ${name.includes('tdata_rimage') ? 131_072 : 262_144} dm-${at}\n`;
  });
  server.file('/proc/partitions', `major minor  #blocks  name\n\n${lines.join('')}`);
  const started: string[] = [];
  const run: RunCommand = async ({ file }) => {
    started.push(file);
    const stdout = file.endsWith('vgs')
      ? '  my-vg 16898850816 4194304 4194304\n  my-vg 16898850816 4194304 16894656512\n'
      : `my--vg-pool-tpool: 0 524288 thin-pool ${status}\n`;
    return {
      code: status === null ? 1 : 0,
      stdout,
      stderr: 'denied',
      signal: null,
      isTimedOut: false,
      durationMs: 1,
    };
  };
  const asRoot = ((name) => (name === 'thinPools' ? lookAtThinPools(run) : lookAtVolumeGroups(run))) as Look;
  const clock = createManualClock();
  return { server, started, ...observeThinPools(server.files, clock, createOneAtATime(clock), asRoot) };
}

test('a pool has its devices, its fill and the room of its group', async () => {
  const pools = await observe(healthy).look();
  expect(pools).toEqual([
    {
      name: 'my-vg/pool',
      devices: [
        { number: '253:4', name: 'my--vg-b1', isVolume: true },
        { number: '253:5', name: 'encrypted', isVolume: false },
      ],
      mode: 'writable',
      fill: {
        data: { sizeBytes: 256 * MiB, freeBytes: 3054 * 65_536 },
        metadata: { sizeBytes: 4 * MiB, freeBytes: 906 * 4096 },
      },
      group: { freeBytes: 16_898_850_816, extentBytes: 4 * MiB, freeByDisk: [16_894_656_512, 4 * MiB] },
      problem: null,
    },
  ]);
  expect(thinPoolsPeriodMs(pools)).toBeLessThan(1_000);
});

test.each([
  [
    '1 135/1024 4096/4096 - out_of_data_space discard_passdown error_if_no_space - 256 ',
    { mode: 'out-of-space' },
  ],
  ['12 1024/1024 17548/32768 - ro discard_passdown queue_if_no_space - 256 ', { mode: 'read-only' }],
  ['1 118/1024 1042/4096 - ro discard_passdown queue_if_no_space needs_check 256 ', { mode: 'damaged' }],
  ['Fail', { mode: 'damaged', fill: null }],
  ['Error', { mode: 'unknown', fill: null, problem: 'dmsetup shows no valid status' }],
  [null, { mode: 'unknown', fill: null, group: null, problem: expect.stringContaining('dmsetup: denied') }],
])('the status %j', async (status, expected) => {
  expect(await observe(status).look()).toMatchObject([expected]);
});

test('the status is read again only after the pool has written its metadata', async () => {
  const { server, started, look } = observe(healthy);
  await look();
  started.length = 0;
  await look();
  expect(started).toEqual([]);
  server.file('/sys/block/dm-0/stat', '      12        0       96        4       31        0      248\n');
  await look();
  expect(started).toEqual(['/usr/sbin/dmsetup']);
});

test('a server without a pool starts no program', async () => {
  const { started, look } = observe(healthy, { 'vg-root': [] });
  expect(await look()).toEqual([]);
  expect(started).toEqual([]);
});

test('a pool with data on RAID 5 and mirrored metadata has both layouts', async () => {
  const parts = [
    'tdata_rimage_0',
    'tdata_rmeta_0',
    'tdata_rimage_1',
    'tdata_rimage_2',
    'tmeta_rimage_0',
    'tmeta_rimage_1',
  ];
  const images = Object.fromEntries(parts.map((part) => [`my--vg-pool_${part}`, []]));
  expect(await observe(healthy, { ...devices, ...images }).look()).toMatchObject([
    { dataRaid: { images: 3, stripes: 2 }, metadataRaid: { images: 2, stripes: 1 } },
  ]);
});
