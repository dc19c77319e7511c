// What add-brick waits for, and what it reports. The labs in test/lab/expansion show the effect on real servers.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { VolumeId } from '../../../../../shared/model/names.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';
import { glusterFixture, withBricks } from '../../gluster-stand-in.ts';
import { addBrickStep } from '../../orders/make-order.ts';
import { noDirectories } from '../directories/no-directories.ts';
import { openVerbs } from '../verbs-on-stand-in.ts';

const succeeded = { code: 0, signal: null, stdout: '', stderr: '', isTimedOut: false, durationMs: 1 };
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

const withRootAttribute =
  (attribute: string): RunCommand =>
  async () => ({ ...succeeded, stdout: `# file: b/user.a\n${attribute}\n` });

test.each([
  ['running', null, 'marking and recording the directories of dist: 40% done'],
  ['failed', 'no mount', 'marking and recording the directories of dist failed: no mount'],
] as const)(
  'no bricks are added while the record of the directories is %s',
  async (status, message, expected) => {
    const record = async () => ({ volumeId, task: 'record', status, percent: 40, message }) as const;
    const { gluster, edges } = await open({ directories: { ...noDirectories, record } });
    expect(await runStep(step, edges)).toEqual({ kind: 'busy', message: expected });
    expect(gluster.changes()).toEqual([]);
  },
);

test('no bricks are added if the volume was expanded while its directories were recorded', async () => {
  const record = async () => {
    gluster.set({ info: withBricks(info, ['fx1:/other']) });
    return null;
  };
  const { gluster, edges } = await open({ directories: { ...noDirectories, record } });
  expect(await runStep(step, edges)).toMatchObject({ kind: 'refused' });
  expect(gluster.changes()).toEqual([]);
});

test.each([
  [true, 'busy'],
  [false, 'done'],
])(
  'with a deleted file that is still open and sparesOpenFiles=%s, the step is %s',
  async (sparesOpenFiles, kind) => {
    const here = (path: string) => path.replace(/.*\.glusterfs\/unlink/, import.meta.dirname);
    const { edges } = await open({
      runCommand: withRootAttribute(`trusted.glusterfs.volume-id=0x${volumeId.replaceAll('-', '')}`),
      filesystem: {
        ...systemFilesystem,
        opendir: (path) => systemFilesystem.opendir(here(path)),
        lstat: (path) => systemFilesystem.lstat(here(path)),
      },
    });
    expect(await runStep({ ...step, ...{ sparesOpenFiles } }, edges)).toMatchObject({ kind });
  },
);

test('the attributes of the root are copied from an old brick, after the change', async () => {
  const copied: unknown[] = [];
  const runTask = answerTasks({
    'copy-root-attributes': ({ paths }) =>
      void copied.push(gluster.changes().length, paths.includes('/b/c/dist')),
  });
  const { gluster, edges } = await open({ runTask });
  expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'added 1 brick to dist' });
  expect(copied).toEqual([1, false]);
});

test('the outcome says that the attributes of the root were not copied', async () => {
  const { edges } = await open({ runTask: () => Promise.reject(new Error('no mount')) });
  expect(await runStep(step, edges)).toMatchObject({
    kind: 'done',
    message: expect.stringMatching(/^added 1 brick to dist; .* may lack the ACL and quota .*no mount$/),
  });
});
