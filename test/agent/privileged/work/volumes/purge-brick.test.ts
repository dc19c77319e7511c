// A purge on real directories, attributes and mounts, all in a tmpfs of the test.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { RunTask } from '../../../../../agent/privileged/brick/run-task.ts';
import { readMounts } from '../../../../../agent/privileged/host/read-mounts.ts';
import { runStep, type StepResult } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { runCommand } from '../../../../../shared/runtime/run-command.ts';
import { runTaskHere } from '../../../../support/agent/run-task.ts';
import { canMakeLoopDisks } from '../../disks/loop-disk.ts';

const uuidOf = (digit: number): string => 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', `${digit}`);
const [formerId, liveId, peer] = [uuidOf(1), uuidOf(2), uuidOf(3)];
const mark = (id: string, path: string): string =>
  `setfattr -n trusted.glusterfs.volume-id -v 0x${id.replaceAll('-', '')} ${path}`;
const unmark = 'setfattr -x trusted.glusterfs.volume-id old';
/** Gives glusterd a volume with its brick at `path`. */
const volumeAt = (path: string, id = liveId): string => `mkdir -p store/vols/live/bricks
  printf '%s\\n' type=0 count=1 version=1 volume-id=${id} brick-0=one:-b > store/vols/live/info
  printf '%s\\n' uuid=${peer} hostname=one "path=$PWD/${path}" decommissioned=0 > store/vols/live/bricks/one:-b`;

let top: string;
const sh = (script: string): void => void execFileSync('sh', ['-ec', script], { cwd: top });
const has = (path: string): boolean => existsSync(join(top, path));

/** `meanwhile` runs between the checks and the deletion. */
function purge(meanwhile = '', mountPoint = top): Promise<StepResult> {
  const edges = {
    ...{ filesystem: systemFilesystem, clock: systemClock, slots: () => [] },
    ...{ storeDirectory: `${top}/store`, stateDirectory: `${top}/state` },
    readMounts: () => readMounts(systemFilesystem),
    runCommand,
    runTask: ((...call) => {
      sh(meanwhile);
      return runTaskHere(...call);
    }) satisfies RunTask,
  };
  const step = {
    kind: 'purge-brick',
    server: 'one',
    volume: 'old',
    formerId,
    path: `${top}/old`,
    mountPoint,
  };
  return runStep(step as Step, edges as unknown as VerbEdges);
}

describe.skipIf(!canMakeLoopDisks())('a purge', () => {
  beforeEach(() => {
    top = mkdtempSync(join(tmpdir(), 'mortar-purge-'));
    execFileSync('mount', ['-t', 'tmpfs', '--make-private', 'purge', top]);
    sh(`mkdir -p old/.glusterfs old/sub live other; touch old/file live/file; ln -s "$PWD/live" old/link
      ${mark(formerId, 'old')}; ${mark(liveId, 'live')}; ${volumeAt('live')}; echo UUID=${peer} > store/glusterd.info`);
  });
  afterEach(() => {
    const isIntact = has('live/file');
    execFileSync('umount', ['--lazy', top]);
    rmdirSync(top);
    expect(isIntact).toBe(true);
  });

  test.each([
    ['a whole brick', ''],
    ['a brick with any name', String.raw`mkdir "old/$(printf 'a\n\377')"; cd old/a*; mkfifo .glusterfs`],
    [
      'a brick of any depth',
      'cd old; for n in $(seq 30); do mkdir -p $(seq -s / 300); touch f; cd -P $(seq -s / 300); done',
    ],
    ['the rest after a crash', 'rmdir old/.glusterfs'],
    ['the directory after a crash at the end', `find old -mindepth 1 -delete; ${unmark}`],
  ])('deletes %s, and can be repeated', async (_, script) => {
    sh(script);
    expect(await purge()).toEqual({ kind: 'done', message: `purged ${top}/old` });
    expect(has('old')).toBe(false);
    expect((await purge()).kind).toBe('done');
  });

  test('empties a brick that is a whole disk', async () => {
    sh(`mount -t tmpfs disk old; touch old/file; ${mark(formerId, 'old')}`);
    expect((await purge()).kind).toBe('done');
    expect(readdirSync(`${top}/old`)).toEqual([]);
  });

  test.each([
    ['of a volume that exists', volumeAt('live', formerId), 'still exists'],
    ['with another ID', mark(liveId, 'old'), 'does not show the ID'],
    ['without an ID', unmark, 'does not show the ID'],
    ['that is a brick again', volumeAt('old'), 'overlaps'],
    ['around a brick', volumeAt('old/sub'), 'overlaps'],
    ['around a linked brick', `ln -s old/sub way; ${volumeAt('way')}`, 'overlaps'],
    ['around a bound brick', `mount --bind . other; ${volumeAt('other/old/sub')}`, 'overlaps'],
    ['beside an unreadable volume', 'echo nonsense > store/vols/live/info', 'cannot be read'],
    ['behind a link', 'mv old moved; ln -s moved old', 'symbolic link'],
    ['with a mount in it', 'mount --bind live old/sub', 'unmount that first'],
    ['that is mounted elsewhere', 'mount --bind old/sub other', 'unmount that first'],
  ])('leaves a directory %s', async (_, script, words) => {
    sh(script);
    expect(await purge()).toEqual({ kind: 'failed', message: expect.stringContaining(words) });
    expect(has('old/file')).toBe(true);
  });

  test.each(['mount --bind live old/sub', 'mv old moved; ln -s live old'])(
    'spares the live brick after a late %s',
    async (script) => {
      expect((await purge(script)).kind).not.toBe('done');
    },
  );

  test('does not take an unmounted disk for a purged one', async () => {
    sh('mv old moved');
    expect((await purge('', `${top}/other`)).message).toContain('is not mounted');
  });
});
