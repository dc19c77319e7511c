// Runs the real script on a small brick. Its attributes need root.
import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, rm, symlink, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { VolumeInfo } from '../../../../../agent/privileged/gluster/parse-volume-info.ts';
import {
  busiestOf,
  listFamilies,
  mostBusy,
} from '../../../../../agent/privileged/work/directories/busy-directories.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';

const gfidOf = (digit: string): string => [8, 4, 4, 4, 12].map((length) => digit.repeat(length)).join('-');
const [id, team, child, unfinished, deleted] = [
  gfidOf('e'),
  gfidOf('1'),
  gfidOf('2'),
  gfidOf('3'),
  gfidOf('4'),
];

function setId(name: string, uuid: string, path: string): void {
  execFileSync('setfattr', ['-n', name, '-v', `0x${uuid.replaceAll('-', '')}`, path]);
}

test('keeps the directories that have changed last, each once', () => {
  const old = Array.from({ length: 2 * mostBusy }, (_, at) => ({ gfid: `old${at}`, changedAt: at }));
  const busiest = busiestOf([...old, { gfid: 'old0', changedAt: 9_999 }]);
  expect(busiest).toHaveLength(mostBusy);
  expect(busiest.slice(0, 2).map(({ gfid }) => gfid)).toEqual(['old0', `old${2 * mostBusy - 1}`]);
});

test.runIf(process.getuid?.() === 0)('lists only whole families, the busiest first', async () => {
  const brick = await mkdtemp(join(tmpdir(), 'mortar-busy-'));
  onTestFinished(() => rm(brick, { recursive: true }));
  setId('trusted.glusterfs.volume-id', id, brick);
  const tree = [
    [team, 'team'],
    [child, 'team/odd\n=end'],
    [unfinished, 'other'],
  ] as const;
  for (const [gfid, path] of tree) {
    const store = join(brick, '.glusterfs', gfid.slice(0, 2), gfid.slice(2, 4));
    for (const directory of [store, join(brick, path)]) await mkdir(directory, { recursive: true });
    setId('trusted.gfid', gfid, join(brick, path));
    await symlink(`../../../${path}`, join(store, gfid));
  }
  await mkdir(join(brick, 'other/without-gfid'));
  for (const [at, path] of ['team', '.', 'team/odd\n=end'].entries())
    await utimes(join(brick, path), at + 1, at + 1);

  const volume = { name: 'films', id, bricks: [{ path: brick }] } as VolumeInfo;
  const busy = [team, child, unfinished, deleted].map((gfid) => ({ gfid, changedAt: 0 }));
  const families = await listFamilies(volume, busy, runCommand);
  expect(families.map(([parent, ...children]) => [parent, ...children.sort()])).toEqual([
    [child],
    ['..', team, unfinished],
    [team, child],
  ]);
});
