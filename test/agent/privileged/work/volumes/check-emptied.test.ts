// The search of an evacuated brick, with the real `find`: only a search that shows its end allows the commit.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { checkEmptied } from '../../../../../agent/privileged/work/volumes/check-emptied.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { type RunCommand, runCommand } from '../../../../../shared/runtime/run-command.ts';
import { diskAt } from '../verbs-on-stand-in.ts';

const volumeId = '428170b9-ae3c-412e-93d4-375eb2e34b6b';
const success = { code: 0, signal: null, stderr: '', isTimedOut: false, durationMs: 1 };

test.each([
  ['a brick with only its store is empty', '.glusterfs/file', {}, 'begun'],
  ['a file is found', 'file', {}, 'failed'],
  ['lost output is not an empty brick', 'file', { stdout: '' }, 'unknown'],
])('%s', async (_, file, loss, kind) => {
  const path = mkdtempSync(join(tmpdir(), 'mortar-emptied-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  mkdirSync(join(path, '.glusterfs'));
  writeFileSync(join(path, file), 'data');
  const run: RunCommand = async (command) => {
    if (command.file === '/usr/bin/find') return { ...(await runCommand(command)), ...loss };
    const id = `trusted.glusterfs.volume-id=0x${volumeId.replaceAll('-', '')}`;
    return { ...success, stdout: command.file === 'getfattr' ? id : '/file' };
  };
  const step = { volume: 'films', volumeId, path, isRemoved: true } as StepOf<'check-emptied'>;
  const edges = { runCommand: run, readMounts: () => diskAt(path) } as VerbEdges;
  expect(await checkEmptied.apply(step, edges)).toMatchObject({ kind });
});
