// A file that may block must never be read synchronously.
import { expect, test } from 'vitest';
import { isInMemory } from '../../../shared/runtime/file-calls.ts';

test.each([
  ['/sys/block', true],
  ['/proc/self/mountinfo', true],
  ['/run/gluster/vols', true],
  ['/run/gluster/vols/films/gluster1-bricks-b1.pid', true],
  ['/run/udev/data/b8:0', true],
  ['/proc/500/cmdline', false],
  ['/run/gluster/films_quota_list', false],
  ['/run/gluster/vols_quota_list', false],
  ['/sys/block/vda/serial', false],
  ['/system/brick', false],
  ['/bricks/b1/sys/file', false],
])('%s is in memory: %s', (path, expected) => {
  expect(isInMemory(path)).toBe(expected);
});
