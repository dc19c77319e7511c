// When a brick is searched, and what is reported. The brick is a real directory with real attributes.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test as always, expect, vi } from 'vitest';
import { gfidLink } from '../../../../../agent/privileged/brick/handles.ts';
import type { RunTask } from '../../../../../agent/privileged/brick/run-task.ts';
import { openHalfMovedSearch } from '../../../../../agent/privileged/work/half-moved/half-moved-search.ts';
import { keyOfBrick } from '../../../../../agent/privileged/work/scan/own-bricks.ts';
import type { Gluster } from '../../../../../shared/model/report/gluster.ts';
import type { Volume } from '../../../../../shared/model/volume/volume.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { withRunner } from '../../../../support/agent/job-runner.ts';
import { canMakeBricks, makeBrick } from '../../../../support/agent/made-brick.ts';
import { runHangingTask, runTaskHere } from '../../../../support/agent/run-task.ts';
import { sampleGluster, sampleVolume } from '../../../../support/reports/sample-sections.ts';
import { recordLog } from '../../../../support/runtime/log-recorder.ts';
import { createManualClock } from '../../../../support/runtime/manual-clock.ts';

const test = always.runIf(canMakeBricks);

function withTask(task: Partial<Volume['rebalance']>): Gluster {
  const rebalance = { taskId: 'a', status: 'started', failures: 0, skipped: 0, ...task } as const;
  return sampleGluster({ volumes: [sampleVolume({ rebalance })] });
}
const [running, lost] = [withTask({}), withTask({ isProcessGone: true })];
const [failed, stopped] = [withTask({ status: 'failed' }), withTask({ status: 'failed', taskId: null })];
const searching = [{ path: '/bricks/b1/vol1', halfMoved: null, problem: null }];
const found = [{ halfMoved: { count: 1, examples: ['d/file'] } }];

const mark = (files: string): string =>
  `chmod 3644 ${files}; setfattr -n trusted.glusterfs.dht.linkto -v other ${files}`;

async function server() {
  const brick = { ...makeBrick(sampleVolume().id), isMounted: true, isHanging: false, searches: 0 };
  brick.asClient(`mkdir d; touch d/file d/own-bits; chmod 3644 d/own-bits; ${mark('d/file')}`);
  const stateDirectory = join(dirname(brick.path), 'state');
  mkdirSync(stateDirectory);
  const runTask: RunTask = (task, input, limits) => {
    if (brick.isHanging) return runHangingTask(task, input, limits);
    if (Object(input).files === null) brick.searches += 1;
    return runTaskHere(task, { ...input, brick: brick.isMounted ? brick.path : stateDirectory }, limits);
  };
  const edges = {
    ...recordLog(),
    clock: createManualClock(),
    filesystem: systemFilesystem,
    stateDirectory,
    storeDirectory: stateDirectory,
    runTask,
  };
  async function open() {
    const { runner } = withRunner(edges);
    const added = vi.spyOn(runner, 'addStored');
    const search = await openHalfMovedSearch({ ...edges, runner });
    return { search, stop: runner.stop, jobs: await added.mock.results[0]?.value };
  }
  let opened = await open();
  /** Returns the report, when the reads that it has started are over. */
  async function look(gluster: Gluster) {
    const { interruptedMoves } = await opened.search.withMoves(gluster);
    for (const move of interruptedMoves ?? [])
      if (!brick.isHanging) await opened.jobs.waitFor(keyOfBrick(move));
    return interruptedMoves;
  }
  return {
    ...edges,
    brick,
    look,
    /** The report with the result of the read that `gluster` starts. */
    result: (gluster: Gluster) => look(gluster).then(() => look(gluster)),
    async restart() {
      await opened.stop();
      opened = await open();
    },
  };
}

test('the first report of a failed task has the search, and later ones have the files until their repair', async () => {
  const { look, result, brick, restart } = await server();
  expect(await look(running)).toBeUndefined();
  expect(await look(failed)).toMatchObject(searching);
  expect(await result(failed)).toMatchObject(found);
  brick.sh('chmod 644 d/file');
  expect(await result(failed)).toBeUndefined();
  await restart();
  expect([await look(failed), brick.searches]).toEqual([undefined, 1]);
  expect(await look(withTask({ status: 'failed', taskId: 'b' }))).toMatchObject(searching);
});

test('a search and its files outlast the task and a restart', async () => {
  const { look, restart, brick } = await server();
  brick.isHanging = true;
  await look(failed);
  await restart();
  brick.isHanging = false;
  expect(await look(stopped)).toMatchObject(searching);
  expect(await look(stopped)).toMatchObject(found);
  await restart();
  expect(await look(stopped)).toMatchObject(found);
});

test('a search that could not be stored is stored at the next look', async () => {
  const { look, restart, brick, stateDirectory } = await server();
  brick.isHanging = true;
  rmSync(stateDirectory, { recursive: true });
  await look(failed);
  mkdirSync(stateDirectory);
  await look(failed);
  await restart();
  expect(await look(stopped)).toMatchObject(searching);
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
    { halfMoved: null, problem: expect.stringContaining('is not mounted') },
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

test('a damaged state file starts a search of each brick, because glusterd may have forgotten the task', async () => {
  const { look, result, brick, restart, stateDirectory } = await server();
  await result(failed);
  writeFileSync(join(stateDirectory, 'half-moved.json'), '[{');
  await restart();
  const forgotten = withTask({ status: 'completed' });
  expect(await look(forgotten)).toMatchObject(searching);
  expect(await look(forgotten)).toMatchObject(found);
  brick.sh('chmod 644 d/file');
  expect([await result(forgotten), await result(forgotten), brick.searches]).toEqual([
    undefined,
    undefined,
    2,
  ]);
});

test('an unreadable file neither ends a search nor is repaired', async () => {
  const { result, brick } = await server();
  const gfid = brick.gfidOf('d/file');
  const mend = brick.damage('d/file');
  expect(await result(failed)).toMatchObject([
    { halfMoved: null, problem: expect.stringContaining('not supported') },
  ]);
  mend();
  expect(await result(failed)).toMatchObject([{ damaged: [{ gfid }], problem: null }]);
  brick.damage(gfidLink(gfid));
  expect(await result(failed)).toMatchObject(found);
});

test('a file is found at any path, followed when it is renamed, and repaired by its deletion', async () => {
  const { result, brick } = await server();
  brick.sh(`for _ in {1..18}; do mkdir t; mv d t/${'n'.repeat(250)}; mv t d; done; mv d $'\\xff'`);
  expect(await result(failed)).toMatchObject([{ halfMoved: { count: 1 } }]);
  brick.sh('mv * other');
  expect(await result(failed)).toMatchObject([{ halfMoved: { count: 1 } }]);
  brick.sh('rm -r other');
  expect(await result(failed)).toBeUndefined();
});

test('a file is found in a directory that a heal has parked', async () => {
  const { result, brick } = await server();
  brick.sh('mkdir .glusterfs-anonymous-inode-1; mv d .glusterfs-anonymous-inode-1');
  expect(await result(failed)).toMatchObject([{ halfMoved: { count: 1 } }]);
});

test('the repair of a full list is followed by another search', async () => {
  const { look, result, brick } = await server();
  brick.asClient(`touch {1..300}; ${mark('{1..300}')}`);
  expect(await result(failed)).toMatchObject([{ halfMoved: { count: 256 } }]);
  brick.sh('rm -r {1..300} d');
  await look(failed);
  expect(await look(failed)).toMatchObject(searching);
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
