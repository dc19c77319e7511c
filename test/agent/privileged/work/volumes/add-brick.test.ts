// What add-brick waits for, and what it reports. The labs in test/lab/expansion show the effect on real servers.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { VolumeId } from '../../../../../shared/model/names.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { glusterFixture, withBricks } from '../../gluster-stand-in.ts';
import { addBrickStep } from '../../orders/make-order.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

const volumeId = '428170b9-ae3c-412e-93d4-375eb2e34b6b' as VolumeId;
const info = glusterFixture('volume-info-after-busy.xml');
const bricks = ['fx1:/b/c/dist'];
const step = addBrickStep({ name: 'dist', id: volumeId, brickCountBefore: 2 }, bricks);

async function open(others: Partial<VerbEdges>) {
  const verbs = await openVerbs(
    { info, answer: glusterFixture('add-brick.xml'), after: withBricks(info, bricks) },
    others,
  );
  onTestFinished(verbs.close);
  return verbs;
}

test('no bricks are added until the hold is armed', async () => {
  const obstacle = 'copying the directories of dist to the new bricks: 12,000 so far';
  const { gluster, edges } = await open({
    runTask: answerTasks({ 'arm-hold': () => obstacle }),
  });
  expect(await runStep(step, edges)).toEqual({ kind: 'busy', message: obstacle });
  expect(gluster.changes()).toEqual([]);
});

test('no bricks are added if the reader fails', async () => {
  const { gluster, edges } = await open({ runTask: () => Promise.reject(new Error('no reader')) });
  expect(await runStep(step, edges)).toEqual({ kind: 'busy', message: 'no reader' });
  expect(gluster.changes()).toEqual([]);
});

test('the hold ends without a command if the volume was expanded during its preparation', async () => {
  const ends: boolean[] = [];
  const runTask = answerTasks({
    'arm-hold'() {
      gluster.set({ info: withBricks(info, ['fx1:/other']) });
      return null;
    },
    'end-hold': ({ isRefused }) => void ends.push(isRefused),
  });
  const { gluster, edges } = await open({ runTask });
  expect(await runStep(step, edges)).toMatchObject({ kind: 'refused' });
  expect([gluster.changes(), ends]).toEqual([[], [true]]);
});

test('the command runs within the hold, which gets the consent of the step', async () => {
  const calls: unknown[] = [];
  const runTask = answerTasks({
    'arm-hold'({ request, wish }) {
      calls.push([
        gluster.changes().length,
        request.added.map(({ path }) => path),
        request.mayGoUnheld,
        wish,
      ]);
      return null;
    },
    'end-hold': ({ isRefused }) => void calls.push([gluster.changes().length, isRefused]),
  });
  const { gluster, edges } = await open({ runTask });
  const result = await runStep({ ...step, ...{ fixesLayout: true as const } }, edges);
  expect(result).toEqual({ kind: 'done', message: 'added 1 brick to dist' });
  expect(calls).toEqual([
    [0, ['/b/c/dist'], false, { fixesLayout: true, sparesOpenFiles: false }],
    [1, false],
  ]);
});
