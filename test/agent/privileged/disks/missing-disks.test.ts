// A complete brick on the root filesystem counts only where no disk is expected.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { markMissingDisks } from '../../../../agent/privileged/disks/missing-disks.ts';
import { checkEmptied } from '../../../../agent/privileged/work/volumes/check-emptied.ts';
import { isOfferedOnRoot } from '../../../../agent/privileged/work/volumes/root-brick.ts';
import type { AbsolutePath } from '../../../../shared/model/names.ts';
import type { StepOf } from '../../../../shared/model/plan/step.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { diskAt, openVerbs } from '../work/verbs-on-stand-in.ts';
import { noDisks } from './no-disks.ts';

const volumeId = '428170b9-ae3c-412e-93d4-375eb2e34b6b';
const stdout = `trusted.glusterfs.volume-id=0x${volumeId.replaceAll('-', '')}`;
const marked = { code: 0, signal: null, stdout, stderr: '', isTimedOut: false, durationMs: 1 };

test.each(['nothing', 'fstab', 'a slot'])('%s expects a disk above the brick', async (source) => {
  const place = mkdtempSync(join(tmpdir(), 'mortar-missing-')) as AbsolutePath;
  onTestFinished(() => rmSync(place, { recursive: true }));
  const [path, fstabPath] = [join(place, 'brick'), join(place, 'fstab')];
  mkdirSync(join(path, '.glusterfs/indices'), { recursive: true });
  writeFileSync(
    fstabPath,
    `/dev/vda / xfs\n/swap none swap\nbroken\n${source === 'fstab' ? '' : '#'}/dev/vdb ${place} xfs`,
  );
  const root = { path: place, mountPoint: '/' as AbsolutePath, keepFreePercent: 10 };
  const { edges, close } = await openVerbs(
    {},
    {
      disks: { ...noDisks, fstabPath },
      slots: () => (source === 'a slot' ? [root, { path: place, mountPoint: place }] : [root]),
      readMounts: () => diskAt('/other'),
      runCommand: async (command) => (command.file === 'getfattr' ? marked : runCommand(command)),
      runTask: async () => ({ unmoved: null, doubtful: [] }) as never,
    },
  );
  onTestFinished(close);
  const isMissing = source !== 'nothing';
  const step = { volume: 'films', volumeId, path, isRemoved: true } as StepOf<'check-emptied'>;
  expect((await checkEmptied.apply(step, edges)).kind).toBe(isMissing ? 'refused' : 'begun');
  expect(await isOfferedOnRoot(path, edges)).toBe(!isMissing);
  const bricks = await markMissingDisks(
    ['/', place].map((mountPoint) => ({ path, mountPoint }) as Brick),
    edges,
  );
  expect(bricks.map(({ missingDisk }) => missingDisk)).toEqual([isMissing ? place : undefined, undefined]);
});
