// What the log of a brick says about its health check.
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { failedCheckIn, withFailedCheck } from '../../../../agent/privileged/observers/failed-checks.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const started =
  'I [MSGID: 100030] [glusterfsd.c:2767:main] 0-/usr/sbin/glusterfsd: Started running version\n';
const refusedWrite =
  'E [MSGID: 113072] [posix-inode-fd-ops.c:2068:posix_writev] 0-v-posix: write failed: offset 0, [No space left on device]\n';
const failedWith = (error: string) =>
  `W [MSGID: 113075] [posix-helpers.c:2082:posix_fs_health_check] 0-v-posix: open_for_write() on /b/.glusterfs/health_check returned ret is -1 error is ${error}\n` +
  'M [MSGID: 113075] [posix-helpers.c:2154:posix_health_check_thread_proc] 0-v-posix: health-check failed, going down\n';

test.each([
  ['a full disk', started + failedWith('No space left on device'), 'no-space'],
  ['a full project quota', started + failedWith('Disk quota exceeded'), 'no-space'],
  ['a failing disk that is also full', started + refusedWrite + failedWith('Input/output error'), 'other'],
  ['a brick that was stopped on a full disk', started + refusedWrite, undefined],
  ['a failed check of an earlier process', failedWith('No space left on device') + started, undefined],
])('%s', (_, log, cause) => expect(failedCheckIn(log)).toBe(cause));

test.each([
  ['outlasts the rotation of the log', '', 'no-space'],
  ['ends with the next process', started, undefined],
])('the cause %s', async (_, newest, cause) => {
  const { path, remove } = mkdtempDisposableSync(`${tmpdir()}/mortar-checks-`);
  mkdirSync(`${path}/bricks`);
  writeFileSync(`${path}/bricks/b-v.log.1`, started + failedWith('No space left on device'));
  writeFileSync(`${path}/bricks/b-v.log`, newest);
  const edges = {
    filesystem: systemFilesystem,
    logDirectory: path,
    runDirectory: path,
    procDirectory: '/proc',
  };
  const brick = await withFailedCheck({ path: '/b/v', isUp: false } as Brick, edges).finally(remove);
  expect(brick.failedCheck).toBe(cause);
});
