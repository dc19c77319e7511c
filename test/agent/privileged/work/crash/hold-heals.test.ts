// The index of flags on a brick, as GlusterFS keeps it: hard links to one file.
import { linkSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  createHealHolder,
  holdHeals,
  releaseHeals,
} from '../../../../../agent/privileged/work/crash/hold-heals.ts';
import type { Brick } from '../../../../../shared/model/report/brick.ts';
import { systemFilesystem as filesystem } from '../../../../../shared/runtime/filesystem.ts';
import { createOneAtATime } from '../../../../../shared/runtime/one-at-a-time.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

function createBrick() {
  const path = mkdtempSync(join(tmpdir(), 'hold-heals-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const index = join(path, '.glusterfs/indices/dirty');
  mkdirSync(index, { recursive: true });
  writeFileSync(join(index, 'dirty-base'), '');
  const flag = (gfid: string) => linkSync(join(index, 'dirty-base'), join(index, gfid));
  flag('a');
  return { path, flag, flagged: () => readdirSync(index).sort() };
}

test('no entry is lost if a held file is flagged again, or the server crashes again', async () => {
  const { path, flag, flagged } = createBrick();
  await holdHeals(path, filesystem);
  expect(flagged()).toEqual(['dirty-base']);
  for (const gfid of ['a', 'b']) flag(gfid);
  await holdHeals(path, filesystem);
  expect(flagged()).toEqual(['dirty-base']);
  flag('b');
  await releaseHeals(path, filesystem);
  expect(flagged()).toEqual(['a', 'b', 'dirty-base']);
  expect(readdirSync(join(path, '.glusterfs/indices'))).toEqual(['dirty']);
});

test('nothing is created where the disk is not mounted', async () => {
  const { path } = createBrick();
  await holdHeals(join(path, 'missing'), filesystem);
  await releaseHeals(join(path, 'missing'), filesystem);
  expect(readdirSync(path)).toEqual(['.glusterfs']);
});

test('heals are held from before the start of a crashed brick until it is settled', async () => {
  const { path, flag, flagged } = createBrick();
  let isFull = false;
  const holder = createHealHolder({
    filesystem: {
      ...filesystem,
      rename: (from, to) => (isFull ? Promise.reject(new Error('no space')) : filesystem.rename(from, to)),
    },
    oneAtATime: createOneAtATime(createManualClock()),
    log: recordLog().log,
  });
  const brick = { path, hasVolumeId: true, isUp: true, crash: { id: 'x' } };
  const look = (change: object) => holder([{ ...brick, ...change } as Brick]);
  await look({ crash: undefined, isUp: false });
  expect(flagged()).toEqual(['a', 'dirty-base']);
  await look({ isUp: false });
  flag('b');
  await look({});
  isFull = true;
  await look({ crash: undefined });
  expect(flagged()).toEqual(['b', 'dirty-base']);
  isFull = false;
  await look({ crash: undefined });
  expect(flagged()).toEqual(['a', 'b', 'dirty-base']);
});
