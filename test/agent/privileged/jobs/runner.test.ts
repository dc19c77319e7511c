// The life of jobs: their order, stops, retries, rests, and the results that outlast a restart.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Type } from 'typebox';
import { expect, onTestFinished, test } from 'vitest';
import { openStateFile } from '../../../../agent/privileged/host/state-file.ts';
import type { JobKind } from '../../../../agent/privileged/jobs/job.ts';
import { systemFilesystem as filesystem } from '../../../../shared/runtime/filesystem.ts';
import { withRunner } from '../../../support/agent/job-runner.ts';
import { recordLog } from '../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../support/runtime/manual-clock.ts';

type Kind = JobKind<string, string, number>;

/** The first letter of an input is its key. A job takes a second, and fails if its input ends with "!". */
function setUp(changes: Partial<Kind> = {}) {
  const clock = createManualClock();
  const { log, records } = recordLog();
  const { runner } = withRunner({ clock, log });
  const begun: string[] = [];
  const kind: Kind = {
    failure: 'it has failed',
    keyOf: (input) => input.charAt(0),
    async run(input, { pause, report }) {
      begun.push(input);
      report(50);
      await pause(1_000);
      if (input.endsWith('!')) throw new Error(`no ${input}`);
      return input;
    },
    ...changes,
  };
  return { clock, records, runner, begun, kind, jobs: runner.add(kind) };
}

test('a job shows its input and progress, and the last result stays until the next succeeds', async () => {
  const { jobs, clock } = setUp();
  jobs.start('a1');
  expect(jobs.of('a')).toMatchObject({ input: 'a1', status: 'running', progress: 50 });
  await clock.advance(1_000);
  expect(jobs.of('a')).toMatchObject({ status: 'done', tookMs: 1_000, problem: null });
  jobs.start('a!');
  expect(jobs.resultOf('a')).toBe('a1');
  await clock.advance(1_000);
  expect(jobs.all()).toMatchObject([{ status: 'failed', problem: 'no a!' }]);
  expect(jobs.results()).toEqual(['a1']);
});

test('a failure can change the result, and the same one is logged once', async () => {
  const { jobs, clock, records } = setUp({ ifFailed: (problem, _, last = '') => `${last}[${problem}]` });
  for (const input of ['a!', 'a!', 'a2!']) {
    jobs.start(input);
    await clock.advance(1_000);
  }
  expect(jobs.resultOf('a')).toBe('[no a!][no a!][no a2!]');
  expect(records.map(({ fields }) => fields)).toEqual([
    { job: 'a', problem: 'no a!' },
    { job: 'a', problem: 'no a2!' },
  ]);
});

test('a job never runs beside an earlier one of its key, which leaves no result once it is replaced or forgotten', async () => {
  const begun: string[] = [];
  const slowEnd = Promise.withResolvers<string>();
  const { jobs, clock } = setUp({
    async run(input) {
      begun.push(input);
      return input === 'a1' ? slowEnd.promise : undefined;
    },
  });
  jobs.start('a1');
  jobs.start('a2');
  jobs.keepOnly([]);
  await clock.advance(0);
  jobs.start('a3');
  await clock.advance(0);
  expect([begun, jobs.of('a')?.status]).toEqual([['a1'], 'running']);
  slowEnd.resolve('late');
  await jobs.waitFor('a');
  expect([begun, jobs.results()]).toEqual([['a1', 'a3'], []]);
});

test('serial jobs take turns, and a waiting one stops at once', async () => {
  const { jobs, clock, begun } = setUp({ isSerial: true });
  for (const input of ['a', 'b', 'c']) jobs.start(input);
  await jobs.stop('b');
  await clock.advance(999);
  expect(begun).toEqual(['a']);
  await clock.advance(1_001);
  expect(jobs.results()).toEqual(['a', 'c']);
  expect(jobs.of('c')?.tookMs).toBe(1_000);
});

test('a job is due after its rest', async () => {
  const { jobs, clock, begun } = setUp({ restMs: ({ tookMs }) => 10 * tookMs });
  expect([jobs.startIfDue('a1'), jobs.startIfDue('a2')]).toEqual([undefined, undefined]);
  await clock.advance(10_999);
  expect(jobs.startIfDue('a3')).toBe('a1');
  await clock.advance(1);
  expect(jobs.startIfDue('a4')).toBe('a1');
  expect(begun).toEqual(['a1', 'a4']);
});

test('a wait for a job can be limited', async () => {
  const { jobs, clock } = setUp();
  jobs.start('a');
  const waits = Promise.all([jobs.waitFor('a', 500), jobs.waitFor('a', 5_000), jobs.waitFor('b')]);
  await clock.advance(1_000);
  expect((await waits).map((job) => job?.status)).toEqual(['running', 'done', undefined]);
  expect(clock.pending()).toBe(0);
});

test('an attempt is repeated after each pause, and the last error counts', async () => {
  const times: number[] = [];
  const { jobs, clock } = setUp({
    run: (_, { retry }) =>
      retry([10, 100], () => Promise.reject(new Error(`attempt ${times.push(clock.elapsed())}`))),
  });
  jobs.start('a');
  await clock.advance(1_000);
  expect([times, jobs.of('a')?.problem]).toEqual([[0, 10, 110], 'attempt 3']);
});

test('the end of the runner ends programs and pauses without a retry or a warning, and nothing begins after it', async () => {
  const sleep = { file: 'sleep', args: ['600'], timeoutMs: 600_000, maxOutputBytes: 1_024 };
  const { jobs, runner, kind, records, clock } = setUp();
  const programs = runner.add<string, string, number>({
    ...kind,
    run: (_, { retry, runCommand }) => retry([1], async () => (await runCommand(sleep)).stdout),
  });
  jobs.start('a');
  programs.start('a');
  await runner.stop();
  jobs.start('b');
  expect([...jobs.all(), ...programs.all()].map(({ status }) => status)).toEqual(['stopped', 'stopped']);
  expect([records, clock.pending()]).toEqual([[], 0]);
});

function setUpStored() {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-jobs-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true }));
  const { runner, kind, records } = setUp({
    run: async (input) => (input.endsWith('-') ? undefined : input),
  });
  const options = { name: 'jobs.json', schema: Type.Array(Type.String()), ifDamaged: 'throw' } as const;
  const open = () =>
    runner.addStored(kind, openStateFile({ filesystem, stateDirectory }, options), kind.keyOf);
  return { open, records, path: join(stateDirectory, options.name) };
}

test('stored results outlast a restart, until a job or the owner drops them', async () => {
  const { open } = setUpStored();
  const jobs = await open();
  for (const key of ['a', 'b', 'c']) await jobs.setResult(key, `${key}0`);
  jobs.keepOnly(['a', 'b']);
  for (const input of ['a1', 'b-']) jobs.start(input);
  await Promise.all([jobs.waitFor('a'), jobs.waitFor('b')]);
  const restarted = await open();
  expect([restarted.results(), restarted.all()]).toEqual([['a1'], []]);
});

test('a file that cannot be read or written does not stop the work', async () => {
  const { open, records, path } = setUpStored();
  writeFileSync(path, '[1]');
  const jobs = await open();
  rmSync(path);
  mkdirSync(path);
  jobs.start('a1');
  expect([(await jobs.waitFor('a'))?.status, jobs.results()]).toEqual(['done', ['a1']]);
  expect(records.map(({ message }) => message)).toEqual([`cannot read ${path}`, `cannot write ${path}`]);
});
