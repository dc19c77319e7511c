// The step that sets the size of a share: its directory is checked even if an earlier share has left a limit there.
import { beforeEach, expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { setShare } from '../../../../../agent/privileged/work/shares/set-share.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { answerTasks } from '../../../../support/agent/answer-tasks.ts';

const GiB = 1024 ** 3;
const of = { server: 'gluster1', volume: 'films', volumeId: 'id', share: 'photos' };
const step = {
  kind: 'set-share',
  ...of,
  sizeBytes: GiB,
  files: 'none',
  s3: true,
} as unknown as StepOf<'set-share'>;
const volume = {
  ...{ name: 'films', id: 'id', status: 'started', options: { 'features.quota': 'on' } },
  bricks: [{ hostUuid: 'one', path: '/bricks/films' }],
};

let refusal: string | null;
let hasObjects: boolean;
let tasks: string[];
beforeEach(() => {
  [refusal, hasObjects, tasks] = [null, false, []];
});
const noting = (task: string) => () => {
  tasks.push(task);
  return refusal;
};
const edges = {
  gluster: {
    readVolume: async () => volume,
    readState: async () => ({ uuid: 'one' }),
    change: async (words: string[]) => ({ kind: 'accepted', message: words.join(' ') }),
  },
  filesystem: {
    async lstat() {
      if (!hasObjects) throw Object.assign(new Error('missing'), { code: 'ENOENT' });
    },
  },
  runTask: answerTasks({ 'make-share': noting('make'), 'override-limit': noting('override') }),
  async runCommand({ args }: { args: string[] }) {
    const limit = `trusted.glusterfs.quota.limit-set=0x${GiB.toString(16).padStart(16, '0')}${'f'.repeat(16)}`;
    const stdout = `# file: ${args.at(-1)}\n${limit}\n\n`;
    return { code: 0, stdout, stderr: '', isTimedOut: false };
  },
} as unknown as VerbEdges;

test('a directory that the share must not get fails the step, and a failed mount is tried again', async () => {
  refusal = 'it has files already';
  expect(await setShare.apply(step, edges)).toEqual({ kind: 'failed', message: refusal });
  const runTask = () => Promise.reject(new Error('it cannot be mounted'));
  expect(await setShare.apply(step, { ...edges, runTask })).toEqual({
    kind: 'busy',
    message: 'it cannot be mounted',
  });
});

test('a directory with the limit alone still gets its objects', async () => {
  expect(await setShare.isDone(step, edges)).toBe(false);
  expect(await setShare.apply(step, edges)).toMatchObject({ kind: 'applied' });
  expect(tasks).toEqual(['make']);
  hasObjects = true;
  expect(await setShare.isDone(step, edges)).toBe(true);
});

test('a share does not count as deleted while its brick is not mounted', async () => {
  const runCommand = async () => ({
    code: 1,
    stdout: '',
    stderr: 'No such file or directory',
    isTimedOut: false,
  });
  const unmounted = { ...edges, runCommand } as unknown as VerbEdges;
  await expect(setShare.isDone({ ...step, sizeBytes: null, files: 'delete' }, unmounted)).rejects.toThrow(
    'no brick of films is mounted on this server',
  );
});

test.each([
  ['11.1', 'on', 'failed', []],
  ['11.1', 'off', 'applied', ['make']],
  ['10.3', 'on', 'applied', ['make']],
])('with %s and the quota of another volume %s, the first share is %s', async (version, quota, kind, run) => {
  const gluster = {
    ...edges.gluster,
    knownVersion: async () => version,
    readVolume: async () => ({ ...volume, options: {} }),
    readState: async () => ({
      volumes: [{ id: 'other', name: 'music', options: { 'features.quota': quota } }],
    }),
  };
  expect(await setShare.apply(step, { ...edges, gluster } as unknown as VerbEdges)).toMatchObject({ kind });
  expect(tasks).toEqual(run);
});

test('a deletion says if the limit can come back', async () => {
  const runCommand: VerbEdges['runCommand'] = async (command) => ({
    ...(await edges.runCommand(command)),
    stdout: '',
  });
  const runTask = () => Promise.reject(new Error('it cannot be mounted'));
  expect(
    await setShare.apply({ ...step, sizeBytes: null, files: 'keep' }, { ...edges, runCommand, runTask }),
  ).toEqual({
    kind: 'begun',
    message: expect.stringContaining('can bring it back: it cannot be mounted'),
  });
});

test('a deletion overrides a limit that is already removed', async () => {
  const runCommand: VerbEdges['runCommand'] = async (command) => ({
    ...(await edges.runCommand(command)),
    stdout: '',
  });
  const { kind } = await runStep({ ...step, sizeBytes: null, files: 'keep' }, { ...edges, runCommand });
  expect([kind, tasks.length]).toEqual(['done', 1]);
});

test('a deletion is not done while the brick has the limit', async () => {
  expect(await runStep({ ...step, sizeBytes: null, files: 'keep' }, edges)).toEqual({
    kind: 'unknown',
    message: 'removed the limit of /shares/photos of films, but its brick still has it',
  });
});
