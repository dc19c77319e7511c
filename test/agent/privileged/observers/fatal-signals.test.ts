// Which ends of a process count as a crash. The lines are from GlusterFS 10.3 and 11.1.
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fatalSignalIn, withFatalSignals } from '../../../../agent/privileged/observers/fatal-signals.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';

const startedAt = Date.parse('2025-01-04T01:16:04.950Z');
const started =
  '[2025-01-04 01:16:04.936217 +0000] I [MSGID: 100030] [glusterfsd.c:2767:main] 0-/usr/sbin/glusterfsd: Started running version\n';
const stopped =
  '[2025-01-04 01:16:08.303996 +0000] W [glusterfsd.c:1458:cleanup_and_exit] 0-: received signum (15), shutting down \n';
const diskFailed =
  '[2025-01-04 01:16:08.303996 +0000] M [MSGID: 113075] 0-v-posix: health-check failed, going down\n';
const crashed = (time: string) =>
  `pending frames:\nsignal received: 11\ntime of crash: \n2025-01-04 ${time} +0000\nconfiguration details:\n`;

test.each([
  ['a fatal signal', started + crashed('01:16:09'), 11],
  ['one in the second of the start', started + crashed('01:16:04'), 11],
  ['one after an earlier process was stopped', stopped + started + crashed('01:16:09'), 11],
  ['one after which the daemon was started for another volume', started + crashed('01:16:09') + started, 11],
  ['a SIGTERM', started + stopped, undefined],
  ['a crash during the shutdown', started + stopped + crashed('01:16:09'), undefined],
  ['a crash after a failure of the disk', started + diskFailed + crashed('01:16:09'), undefined],
  ['a SIGKILL after an earlier crash', crashed('01:16:03') + started, undefined],
  ['a rotated log', '', undefined],
])('%s', (_, log, signal) => expect(fatalSignalIn(log, startedAt)).toBe(signal));

test('bricks of one process share its crash, unless glusterd has deleted their pid file', async () => {
  const root = mkdtempSync(join(tmpdir(), 'mortar-signals-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  function write(path: string, text: string): void {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
    if (path.endsWith('.pid')) utimesSync(join(root, path), startedAt / 1000, startedAt / 1000);
  }
  for (const name of ['first', 'reset']) write(`bricks/b-${name}.log`, started + crashed('01:16:09'));
  for (const name of ['attached', 'first']) write(`vols/v/one-b-${name}.pid`, '131\n');
  write('vols/v/one-b-killed.pid', '132\n');
  const bricks = ['attached', 'first', 'reset', 'killed'].map((name) => ({
    place: { volume: 'v', host: 'one', path: `/b/${name}` },
    seen: { isUp: false } as Brick,
  }));
  const edges = {
    filesystem: systemFilesystem,
    runDirectory: root,
    logDirectory: root,
    procDirectory: '/proc',
  };
  const marked = await withFatalSignals(bricks, edges);
  expect(marked.map(({ fatalSignal }) => fatalSignal)).toEqual([11, 11, undefined, undefined]);
});
