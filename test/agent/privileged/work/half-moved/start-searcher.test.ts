// When a brick is searched, and what is reported. The programs are stood in for, because trusted attributes need root; the lab runs them.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { searched } from '../../../../../agent/privileged/work/half-moved/marked-files.ts';
import { startSearcher } from '../../../../../agent/privileged/work/half-moved/start-searcher.ts';
import type { Gluster } from '../../../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../../../shared/model/volume/volume.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { Command, CommandResult } from '../../../../../shared/runtime/run-command.ts';
import { sampleGluster, sampleVolume } from '../../../../support/reports/sample-sections.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

function withTask(task: Partial<Volume['rebalance']>): Gluster {
  const rebalance = { taskId: 'a', status: 'started', failures: 0, skipped: 0, ...task } as const;
  return sampleGluster({ volumes: [sampleVolume({ rebalance })] });
}
const [running, lost] = [withTask({}), withTask({ isProcessGone: true })];
const [failed, stopped] = [withTask({ status: 'failed' }), withTask({ status: 'failed', taskId: null })];
const searching = [{ path: '/bricks/b1/vol1', halfMoved: null, problem: null }];
const found = [{ halfMoved: { count: 1, examples: ['d/file'] } }];

async function server() {
  const stateDirectory = mkdtempSync(join(tmpdir(), 'mortar-search-'));
  onTestFinished(() => rmSync(stateDirectory, { recursive: true, force: true }));
  const brick = { isMounted: true, isMarked: true, searches: 0, end: {} as Partial<CommandResult> };
  function answer({ file, args }: Command): Partial<CommandResult> {
    if (!brick.isMounted) return { code: 1 };
    if (file === 'getfattr')
      return { stdout: `trusted.glusterfs.volume-id=0x${sampleVolume().id.replaceAll('-', '')}` };
    if (args.includes('stat'))
      return { stdout: `${brick.isMarked ? '87a4' : '81a4'} 7 2 0 0 1.0 ${args.at(-1)}\0`, ...brick.end };
    brick.searches += 1;
    return {
      stdout: brick.isMarked ? `# file: d/file\ntrusted.gfid=0x${'1'.repeat(32)}\n${searched}` : searched,
      ...brick.end,
    };
  }
  const success = { code: 0, signal: null, stdout: '', stderr: '', isTimedOut: false, durationMs: 0 };
  const runCommand = async (command: Command) => ({ ...success, ...answer(command) });
  const edges = {
    ...recordLog(),
    clock: createManualClock(),
    filesystem: systemFilesystem,
    stateDirectory,
    storeDirectory: stateDirectory,
    runCommand,
  };
  let searcher = await startSearcher(edges);
  const look = async (gluster: Gluster) => setImmediate((await searcher.withMoves(gluster)).interruptedMoves);
  return {
    ...edges,
    brick,
    look,
    /** The report with the result of the read that `gluster` starts. */
    result: (gluster: Gluster) => look(gluster).then(() => look(gluster)),
    async restart() {
      await searcher.stop();
      searcher = await startSearcher(edges);
    },
  };
}

test('the first report of a failed task has the search, and later ones have the files until their repair', async () => {
  const { look, result, brick, restart } = await server();
  expect(await look(running)).toBeUndefined();
  expect(await look(failed)).toMatchObject(searching);
  expect(await result(failed)).toMatchObject(found);
  brick.isMarked = false;
  expect(await result(failed)).toBeUndefined();
  await restart();
  expect([await look(failed), brick.searches]).toEqual([undefined, 1]);
  expect(await look(withTask({ status: 'failed', taskId: 'b' }))).toMatchObject(searching);
});

test('a search and its files outlast the task and a restart', async () => {
  const { look, restart } = await server();
  await look(failed);
  await restart();
  expect(await look(stopped)).toMatchObject(searching);
  expect(await look(stopped)).toMatchObject(found);
  await restart();
  expect(await look(stopped)).toMatchObject(found);
});

test('a lost process counts after 15 seconds, each time', async () => {
  const { look, clock } = await server();
  for (const before of [undefined, found]) {
    await look(running);
    await look(lost);
    await clock.advance(14_999);
    expect([await look(lost)]).toMatchObject([before]);
    await clock.advance(1);
    expect(await look(lost)).toMatchObject(searching);
  }
});

test('an unmounted disk is neither searched nor repaired', async () => {
  const { result, brick } = await server();
  brick.isMounted = false;
  expect(await result(failed)).toMatchObject([
    { halfMoved: null, problem: expect.stringContaining('no brick') },
  ]);
  brick.isMounted = true;
  expect(await result(failed)).toMatchObject([{ ...found[0], problem: null }]);
  brick.isMounted = false;
  expect(await result(failed)).toMatchObject(found);
});

test('a task that is stopped soon after it lost its process counts too', async () => {
  const { look } = await server();
  await look(running);
  expect(await look(stopped)).toBeUndefined();
  await look(lost);
  expect(await look(stopped)).toMatchObject(searching);
});

test('a failed fix-layout has moved no files', async () => {
  const { look, storeDirectory } = await server();
  mkdirSync(join(storeDirectory, 'vols/vol1'), { recursive: true });
  writeFileSync(join(storeDirectory, 'vols/vol1/node_state.info'), 'rebalance_status=4\n');
  expect(await look(failed)).toBeUndefined();
});

test('an unreadable file is not repaired', async () => {
  const { result, brick } = await server();
  await result(failed);
  brick.end = { code: 1, stdout: '', stderr: "stat: cannot statx 'a': Input/output error\n" };
  expect(await result(failed)).toMatchObject(found);
});

test('a file is not repaired by lost output', async () => {
  const { result, brick } = await server();
  await result(failed);
  brick.end = { stdout: '' };
  expect(await result(failed)).toMatchObject(found);
});

test('the repair of a full list is followed by another search', async () => {
  const { look, result, brick } = await server();
  const file = (_: unknown, n: number) => `# file: ${n}\ntrusted.gfid=0x${String(n).padStart(32, '0')}\n`;
  brick.end = { stdout: Array.from({ length: 256 }, file).join('\n') + searched };
  await look(failed);
  brick.end = {
    code: 1,
    stdout: '',
    stderr: "stat: cannot statx 'a': No such file or directory\n".repeat(256),
  };
  expect(await result(failed)).toMatchObject(searching);
});

const deleted = "find: './old': No such file or directory\n";

test.each<[Partial<CommandResult>, string | undefined]>([
  [{ code: 1, stderr: deleted }, undefined],
  [{ code: 1, stderr: `${deleted}find: './d': Input/output error\n` }, "find: './d': Input/output error"],
  [
    { stderr: "find: 'getfattr': No such file or directory\n" },
    "find: 'getfattr': No such file or directory",
  ],
  [{ code: 137, stderr: deleted }, 'the search did not finish'],
  [{ stdout: '' }, 'the search did not finish'],
  [{ code: null }, 'the search did not finish'],
  [{ code: 1 }, 'the search did not finish'],
])('a search that ends with %j has the problem %s', async (end, problem) => {
  const { result, brick } = await server();
  Object.assign(brick, { isMarked: false, end });
  expect((await result(failed))?.[0]?.problem).toBe(problem);
});

test('files are remembered while their volume is unreadable, and forgotten when it is deleted', async () => {
  const { look, result } = await server();
  await result(failed);
  await look(
    sampleGluster({ volumes: [], unread: [{ kind: 'volume', name: null, id: null, problem: 'cut off' }] }),
  );
  expect(await look(stopped)).toMatchObject(found);
  expect(await look(sampleGluster({ volumes: [] }))).toBeUndefined();
});

test.each(['[{', '[{}]'])(
  'a state of %s and a failed write are logged, and the search runs',
  async (text) => {
    const { result, restart, stateDirectory, records } = await server();
    writeFileSync(join(stateDirectory, 'half-moved.json'), text);
    await restart();
    rmSync(stateDirectory, { recursive: true });
    expect(await result(failed)).toMatchObject(found);
    expect(JSON.stringify(records)).toMatch(/cannot read .*cannot write /);
  },
);
