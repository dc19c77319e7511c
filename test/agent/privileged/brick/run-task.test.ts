// The reader as a process: its reuse, its errors and its end.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import {
  createTaskRunner,
  type RunTask,
  type TaskLimits,
} from '../../../../agent/privileged/brick/run-task.ts';
import { runCommand } from '../../../../shared/runtime/run-command.ts';
import { bundleReader, type ReaderProgram } from '../../../support/agent/reader-program.ts';

const directory = mkdtempSync(join(tmpdir(), 'mortar-task-'));
const limits = { timeoutMs: 30_000 };
let reader: ReaderProgram;
beforeAll(async () => {
  reader = await bundleReader();
}, 60_000);
afterAll(() => {
  reader.remove();
  rmSync(directory, { recursive: true });
});
vi.setConfig({ testTimeout: 60_000 });

const ask = (runTask: RunTask, more: Partial<TaskLimits> = {}) =>
  runTask('describe', { brick: directory, places: ['none'] }, { ...limits, ...more });

/** The IDs of the readers that this process has started. */
function readers(): string[] {
  const children = readFileSync('/proc/thread-self/children', 'utf8').match(/\d+/g) ?? [];
  return children.filter((pid) => readFileSync(`/proc/${pid}/comm`, 'utf8').startsWith('reader.mjs'));
}

async function readPriorities(): Promise<string> {
  const args = ['-p', ...readers()];
  return (await runCommand({ file: 'ionice', args, ...limits, maxOutputBytes: 1_024 })).stdout;
}

const allEnded = () => vi.waitFor(() => expect(readers()).toEqual([]), 20_000);

test('one reader takes tasks that follow each other, and then ends', async () => {
  const runTask = createTaskRunner(runCommand, reader.path);
  await ask(runTask);
  const places = Array.from({ length: 5_000 }, () => 'ü'.repeat(100));
  expect(await runTask('describe', { brick: directory, places }, limits)).toHaveLength(5_000);
  expect(readers()).toHaveLength(1);
  expect(await Promise.all([ask(runTask), ask(runTask)])).toEqual([[null], [null]]);
  await allEnded();
  expect(await ask(runTask)).toEqual([null]);
  await allEnded();
});

test('an idle task has a reader with the lowest priority on the disk', async () => {
  const runTask = createTaskRunner(runCommand, reader.path);
  await ask(runTask, { isIdle: true });
  expect(await readPriorities()).toBe('idle\n');
  await ask(runTask);
  expect(await readPriorities()).toContain('prio');
});

test('an error keeps its code and its sentence, and so does a result that is too large', async () => {
  const runTask = createTaskRunner(runCommand, reader.path);
  await expect(runTask('describe', { brick: directory, places: ['..'] }, limits)).rejects.toMatchObject({
    code: 'bad-input',
    message: '.. is not a relative path without "." and ".."',
  });
  await expect(ask(runTask, { maxOutputBytes: 10 })).rejects.toMatchObject({
    code: 'output-too-large',
  });
  expect(await ask(runTask)).toEqual([null]);
});

test('a task for a unit gets its input, and the reader ends after its answer', async () => {
  const runTask = createTaskRunner(({ args, ...command }) => {
    expect([command.file, ...args]).toEqual(
      expect.arrayContaining(['/usr/bin/systemd-run', '--property=Nice=5']),
    );
    return runCommand({ ...command, file: '/bin/sh', args: args.slice(args.indexOf('/bin/sh') + 1) });
  }, reader.path);
  expect(await ask(runTask, { unit: ['Nice=5'] })).toEqual([null]);
});

test('the unit of a task is stopped with it', async () => {
  const commands: (readonly string[])[] = [];
  const runTask = createTaskRunner((command) => {
    commands.push(command.args);
    const file = command.file.endsWith('/systemd-run') ? 'sleep' : 'true';
    return runCommand({ ...command, file, args: ['60'] });
  }, reader.path);
  await expect(ask(runTask, { unit: [], signal: AbortSignal.timeout(100) })).rejects.toThrow();
  const unit = commands[0]?.find((word) => word.startsWith('--unit='))?.slice('--unit='.length);
  expect(commands.slice(1)).toEqual([['stop', unit]]);
});

test('a reader that does not answer is ended, and one that dies says why', async () => {
  const program = join(directory, 'reader.mjs');
  const runTask = createTaskRunner(runCommand, program);
  writeFileSync(program, 'setInterval(() => {}, 1000)');
  await expect(ask(runTask, { timeoutMs: 100 })).rejects.toMatchObject({ code: 'command-timed-out' });
  await expect(ask(runTask, { signal: AbortSignal.timeout(100) })).rejects.toThrow('was stopped');
  writeFileSync(program, 'console.error("out of memory"); process.stdout.write("{"); process.exit(1)');
  await expect(ask(runTask)).rejects.toThrow('out of memory');
});
