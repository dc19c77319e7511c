// The step that sets the size of a share: its directory is checked even if an earlier share has left a limit there.
import { beforeEach, expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { setShare } from '../../../../../agent/privileged/work/shares/set-share.ts';
import { finished } from '../../../../../agent/privileged/work/shares/share-directory.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';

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

/** What the directory has: the output of the script that creates it. */
let found: string;
let hasObjects: boolean;
let scripts: string[];
beforeEach(() => {
  [found, hasObjects, scripts] = ['', false, []];
});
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
  async runCommand({ file, args }: { file: string; args: string[] }) {
    if (file !== 'getfattr') scripts.push(args.some((word) => word.includes('chown')) ? 'split' : 'make');
    const limit = `trusted.glusterfs.quota.limit-set=0x${GiB.toString(16).padStart(16, '0')}${'f'.repeat(16)}`;
    const stdout = file === 'getfattr' ? `# file: ${args.at(-1)}\n${limit}\n\n` : found + finished;
    return { code: 0, stdout, stderr: '', isTimedOut: false };
  },
} as unknown as VerbEdges;

test('the objects of an earlier share are refused', async () => {
  found = 's3/objects/old';
  expect(await setShare.apply(step, edges)).toMatchObject({
    kind: 'failed',
    message: expect.stringContaining('has files already, such as objects/old'),
  });
  expect(scripts).toEqual(['make']);
});

test('a directory with the limit alone still gets its objects', async () => {
  expect(await setShare.isDone(step, edges)).toBe(false);
  expect(await setShare.apply(step, edges)).toMatchObject({ kind: 'applied' });
  expect(scripts).toEqual(['make', 'split']);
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
  ['11.1', 'off', 'applied', ['make', 'split']],
  ['10.3', 'on', 'applied', ['make', 'split']],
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
  expect(scripts).toEqual(run);
});

test('a deletion says if the limit can come back', async () => {
  const runCommand: VerbEdges['runCommand'] = async (command) => ({
    ...(await edges.runCommand(command)),
    stdout: '',
    ...(command.file !== 'getfattr' && { code: 1, stderr: 'it cannot be mounted' }),
  });
  expect(await setShare.apply({ ...step, sizeBytes: null, files: 'keep' }, { ...edges, runCommand })).toEqual(
    {
      kind: 'begun',
      message: expect.stringContaining('can bring it back: it cannot be mounted'),
    },
  );
});

test('a deletion overrides a limit that is already removed', async () => {
  const runCommand: VerbEdges['runCommand'] = async (command) => ({
    ...(await edges.runCommand(command)),
    stdout: '',
  });
  const { kind } = await runStep({ ...step, sizeBytes: null, files: 'keep' }, { ...edges, runCommand });
  expect([kind, scripts.length]).toEqual(['done', 1]);
});

test('a deletion is not done while the brick has the limit', async () => {
  expect(await runStep({ ...step, sizeBytes: null, files: 'keep' }, edges)).toEqual({
    kind: 'unknown',
    message: 'removed the limit of /shares/photos of films, but its brick still has it',
  });
});
