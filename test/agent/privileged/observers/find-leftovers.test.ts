// The search for former bricks in a real directory.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunTask } from '../../../../agent/privileged/brick/run-task.ts';
import { createLeftoverFinder } from '../../../../agent/privileged/observers/find-leftovers.ts';
import type { Brick } from '../../../../shared/model/report/brick.ts';
import { agentConfig } from '../../../support/agent/agent-config.ts';
import { withRunner } from '../../../support/agent/job-runner.ts';
import { runTaskHere } from '../../../support/agent/run-task.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';

const scan = { ...agentConfig().brickWalk, entriesPerSecond: 50 };
const patience = { timeout: 30_000 };

test('a present brick is never a leftover, also under another name, or if it was not read', async () => {
  const disk = mkdtempSync(join(tmpdir(), 'mortar-leftovers-'));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  for (const brick of [
    'films',
    'films/backup',
    'bound',
    'slow',
    'old one/brick',
    'a/b/c/d',
    'a/b/c/too/deep',
  ])
    mkdirSync(`${disk}/${brick}/.glusterfs`, { recursive: true });
  writeFileSync(`${disk}/old one/brick/file`, Buffer.alloc(1e6, 1));
  symlinkSync('films', `${disk}/alias`);
  symlinkSync('bound', `${disk}/mount`);
  const at = (name: string, mountPoint: string | null) =>
    ({ path: `${disk}/${name}`, mountPoint, isUp: true, hasVolumeId: mountPoint !== null || null }) as Brick;
  const bricks = [at('alias', disk), at('mount', `${disk}/mount`), at('slow', null), at('dead', null)];
  const { log, records } = recordLog();
  const finder = createLeftoverFinder(withRunner({ log }), scan);
  const leftovers = () => finder.withLeftovers(bricks)[0]?.leftovers?.toSorted((a, b) => a.bytes - b.bytes);
  await expect
    .poll(leftovers, patience)
    .toMatchObject([
      { path: `${disk}/a/b/c/d` },
      { path: `${disk}/old one/brick`, volumeId: null, bytes: expect.closeTo(1e6, -5) },
    ]);

  bricks.push(at('unreadable', disk));
  expect(leftovers()).toBeUndefined();
  await expect
    .poll(() => records, patience)
    .toMatchObject([{ message: 'cannot search a disk for former bricks' }]);
  expect(leftovers()).toBeUndefined();
});

test('a disk is searched once, however often bricks start and stop, and again for another list of bricks', async () => {
  const root = mkdtempSync(join(tmpdir(), 'mortar-leftovers-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const paths = ['a/films', 'b/films', 'a/photos'].map((path) => join(root, path));
  for (const path of paths) mkdirSync(`${path}/.glusterfs`, { recursive: true });
  const run = vi.fn(runTaskHere);
  const finder = createLeftoverFinder(withRunner({ runTask: run as RunTask }), scan);
  const brickAt = (path: string, isUp: boolean) =>
    ({ path, mountPoint: join(path, '..'), isUp, hasVolumeId: true }) as Brick;
  const look = (...areUp: boolean[]) =>
    finder
      .withLeftovers(areUp.map((isUp, at) => brickAt(paths[at]!, isUp)))
      .map(({ leftovers }) => leftovers?.length);
  await expect.poll(() => look(true, false, true), patience).toEqual([0, undefined, undefined]);
  await expect.poll(() => look(true, true, true), patience).toEqual([0, 0, undefined]);
  expect(look(false, false, true)).toEqual([undefined, undefined, 0]);
  expect(look(true, true, true)).toEqual([0, 0, undefined]);
  expect(run).toHaveBeenCalledTimes(2);
  await expect.poll(() => look(true, true), patience).toEqual([1, 0]);
});
