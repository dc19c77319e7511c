// What the logs of bricks say about their health checks.
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { failedCheckIn, withFailedChecks } from '../../../../agent/privileged/observers/failed-checks.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const at = (second: number) => `[2027-01-08 10:00:0${second}.000000 +0000]`;
const started = (second: number) =>
  `${at(second)} I [MSGID: 100030] [glusterfsd.c:2767:main] 0-/usr/sbin/glusterfsd: Started running version [{cmdlinestr=/usr/sbin/glusterfsd -s a --volfile-id v.a.b-v -p /run/v.pid}]\n`;
const attached = (second: number, name = 'b-v') =>
  `${at(second)} I [glusterfsd-mgmt.c:1076:glusterfs_handle_attach] 0-glusterfs: got attach for /var/lib/glusterd/vols/v/v.a.${name}.vol\n`;
const refusedWrite = `${at(2)} E [MSGID: 113072] [posix-inode-fd-ops.c:2068:posix_writev] 0-v-posix: write failed: offset 0, [No space left on device]\n`;
const failedWith = (error: string, path = '/b/v') =>
  `${at(5)} W [MSGID: 113075] [posix-helpers.c:2082:posix_fs_health_check] 0-v-posix: open_for_write() on ${path}/.glusterfs/health_check returned ret is -1 error is ${error}\n`;
const full = failedWith('No space left on device');

test.each([
  ['a full disk', started(1) + full, 'no-space'],
  ['a full project quota', started(1) + failedWith('Disk quota exceeded'), 'no-space'],
  ['a failing disk that is also full', started(1) + refusedWrite + failedWith('Input/output error'), 'other'],
  ['a brick that was stopped on a full disk', started(1) + refusedWrite, undefined],
  ['a check that is repeated', started(1) + failedWith('Resource temporarily unavailable'), undefined],
  ['a failed check of an earlier process', full + started(6), undefined],
  ['a brick that was attached again, in another log', attached(6) + full, undefined],
  ['another brick that was attached since', full + attached(6, 'b-v2'), 'no-space'],
  ['a failed check of another brick', failedWith('No space left on device', '/a/b/v'), undefined],
])('%s', (_, log, cause) => expect(failedCheckIn(log, '/b/v')).toBe(cause));

test.each([
  ['outlasts the rotation of the log', { 'b-v.log.1': full, 'b-v.log': '' }, false, 'no-space'],
  ['ends with the next process', { 'b-v.log.1': full, 'b-v.log': started(6) }, false, undefined],
  ['is in the log of another brick with multiplexing', { 'b-w.log': attached(1) + full }, true, 'no-space'],
])('the cause %s', async (_, logs, isMultiplexed, cause) => {
  using directory = mkdtempDisposableSync(`${tmpdir()}/mortar-checks-`);
  const { path } = directory;
  mkdirSync(`${path}/bricks`);
  for (const [name, text] of Object.entries(logs)) writeFileSync(`${path}/bricks/${name}`, text);
  const edges = {
    filesystem: systemFilesystem,
    logDirectory: path,
    runDirectory: path,
    procDirectory: '/proc',
  };
  const bricks = [
    { path: '/b/v', volume: 'v', isUp: false },
    { path: '/b/w', volume: 'w', isUp: true },
  ] as Brick[];
  const judged = await withFailedChecks(bricks, { started: new Set(['v', 'w']), isMultiplexed }, edges);
  expect(judged.map(({ failedCheck }) => failedCheck)).toEqual([cause, undefined]);
});
