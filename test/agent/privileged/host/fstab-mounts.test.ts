// Which lines of fstab count as not mounted, with real files and a given table of mounts.
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { findUnmountedLines } from '../../../../agent/privileged/host/fstab-mounts.ts';
import { createMountTable } from '../../../../shared/lib/mount-table.ts';
import type { UnmountedLine } from '../../../../shared/model/report/gluster-mount.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../shared/runtime/one-at-a-time.ts';

const top = realpathSync(mkdtempSync(join(tmpdir(), 'fstab-')));
afterAll(() => rmSync(top, { recursive: true }));
for (const name of ['mounted', 'empty', 'written/file']) mkdirSync(join(top, name), { recursive: true });
symlinkSync('mounted', join(top, 'link'));
const table = createMountTable(`1 0 8:1 / / rw - ext4 /dev/sda1 rw
2 1 0:50 / ${top}/mounted rw - fuse.glusterfs alpha:/films rw
3 1 0:51 / /run/gluster/shared_storage rw - fuse.glusterfs alpha:/gluster_shared_storage rw
`);

function find(text: string): Promise<UnmountedLine[]> {
  const fstabPath = join(top, 'fstab');
  writeFileSync(fstabPath, text.replaceAll('TOP', top));
  const oneAtATime = createOneAtATime(systemClock);
  return findUnmountedLines({
    filesystem: systemFilesystem,
    fstabPath,
    oneAtATime,
    readMounts: async () => table,
  });
}

test.each([
  ['alpha:/films TOP/empty glusterfs defaults,_netdev 0 0', 'empty', false],
  ['alpha:films\tTOP/written/ fuse.glusterfs nofail', 'written', true],
  ['fd00::1:/films/shorts TOP/not\\040there glusterfs', 'not there', false],
  ['alpha:/films TOP/empty glusterfs noauto,auto', 'empty', false],
  ['alpha:/films TOP/empty glusterfs\nbeta:/films TOP/empty glusterfs', 'empty', false],
])('%j is not mounted', async (line, name, hasFiles) => {
  expect(await find(line)).toMatchObject([{ mountPoint: join(top, name), volume: 'films', hasFiles }]);
});

test.each([
  'alpha:/films TOP/mounted glusterfs defaults',
  'alpha:/films TOP/link glusterfs defaults',
  'alpha:/gluster_shared_storage /run/gluster/shared_storage/ glusterfs defaults',
  'alpha:/films TOP/empty glusterfs defaults,noauto',
  'alpha:/films TOP/empty glusterfs x-systemd.automount',
  'alpha:/films TOP/empty glusterfs comment=systemd.automount',
  '#alpha:/films TOP/empty glusterfs defaults',
  'alpha:/films TOP/empty nfs4 defaults',
  'alpha:/films none glusterfs',
])('%j is fine', async (line) => {
  expect(await find(line)).toEqual([]);
});
