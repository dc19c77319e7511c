// When add-brick protects the directories of a volume, and what it reports. The labs `growth` and `permissions` show the effect on real servers.
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../agent/privileged/verbs/run-step.ts';
import { systemClock } from '../../../../shared/runtime/clock.ts';
import type { CommandResult } from '../../../../shared/runtime/run-command.ts';
import { glusterFixture, withBricks } from '../gluster-stand-in.ts';
import { addBrickStep } from '../orders/make-order.ts';
import { openVerbs } from './verbs-on-stand-in.ts';

const succeeded = { code: 0, signal: null, stdout: '', stderr: '', isTimedOut: false, durationMs: 1 };
const oneSubvolume = {
  attributes: '# file: b/user.a\ntrusted.gfid\n',
  volume: { name: 'disp', id: 'e10b7ea7-c8d8-4409-9e8a-ddf9de1b7406', brickCountBefore: 3 },
  info: glusterFixture('volume-info-one.xml'),
  bricks: ['fx1:/b/c/disp', 'fx2:/b/c/disp', 'fx3:/b/c/disp'],
};
const twoSubvolumes = {
  attributes: '# file: b/a\nsystem.posix_acl_access\n',
  volume: { name: 'dist', id: '428170b9-ae3c-412e-93d4-375eb2e34b6b', brickCountBefore: 2 },
  info: glusterFixture('volume-info-after-busy.xml'),
  bricks: ['fx1:/b/c/dist'],
};

/** Returns the message of the step, and for each script how many changes GlusterFS had received before. */
async function expand(
  { volume, info, bricks, attributes }: typeof oneSubvolume,
  result: Partial<CommandResult> | Error = {},
  withSetgid = '',
) {
  const [marked, copied]: [number[], number[]] = [[], []];
  const files = { info, answer: glusterFixture('add-brick.xml'), after: withBricks(info, bricks) };
  const { gluster, edges, close } = await openVerbs(files, {
    async runCommand({ file, args }) {
      if (file === 'getfattr') return { ...succeeded, stdout: attributes };
      if (file === '/bin/sh') return { ...succeeded, stdout: withSetgid };
      (args.join().includes('dht.mds') ? marked : copied).push(gluster.changes().length);
      if (result instanceof Error) throw result;
      return { ...succeeded, ...result };
    },
  });
  onTestFinished(close);
  return {
    ...(await runStep(addBrickStep(volume, bricks), edges)),
    marked,
    copied,
    changes: gluster.changes().length,
  };
}

test('directories are marked before a volume gets its second subvolume', async () => {
  expect(await expand(oneSubvolume)).toEqual({
    kind: 'done',
    message: 'added 3 bricks to disp',
    marked: [0],
    changes: 1,
    copied: [],
  });
});

test('a volume with two subvolumes has its marks, and the ACL of its root is copied afterwards', async () => {
  expect(await expand(twoSubvolumes)).toMatchObject({ kind: 'done', marked: [], copied: [1] });
});

test.each([
  [{ code: 1, stderr: 'it cannot be mounted\n' }, 'it cannot be mounted'],
  [{ code: 1, stdout: 'exposed\nsafe\n', durationMs: 60_100 }, 'this took more than 60 s'],
])('the volume is also expanded after %j, and the outcome names the risk', async (result, why) => {
  expect(await expand(oneSubvolume, result)).toMatchObject({
    kind: 'done',
    message: `added 3 bricks to disp; some directories were not protected against a reset to mode 000: ${why}`,
  });
});

test.each([
  ['marked', oneSubvolume],
  ['searched for setgid bits', twoSubvolumes],
])(
  'no bricks are added if the volume was expanded while its directories were %s',
  async (_, { volume, info, bricks }) => {
    let elapsedMs = 0;
    const { gluster, edges, close } = await openVerbs(
      { info },
      {
        clock: { ...systemClock, elapsed: () => elapsedMs },
        async runCommand() {
          elapsedMs += 1_000;
          gluster.set({ info: withBricks(info, ['fx1:/other', 'fx2:/other', 'fx3:/other']) });
          return succeeded;
        },
      },
    );
    onTestFinished(close);
    expect(await runStep(addBrickStep(volume, bricks), edges)).toMatchObject({ kind: 'refused' });
    expect(gluster.changes()).toEqual([]);
  },
);

test('no bricks are added if that would reset the root', async () => {
  expect(await expand(oneSubvolume, { code: 1, stdout: 'exposed\n', stderr: 'no mount' })).toMatchObject({
    kind: 'refused',
    message: expect.stringContaining('cannot protect it: no mount'),
    changes: 0,
  });
});

test.each([{ code: 1, stderr: 'no mount' }, new Error('no mount')])(
  'the outcome says that the attributes of the root were not copied: %o',
  async (result) => {
    expect(await expand(twoSubvolumes, result)).toMatchObject({
      kind: 'done',
      message: expect.stringMatching(/^added 1 brick to dist; .* may lack the ACL and quota .*no mount$/),
    });
  },
);

test('the outcome says that setgid bits were not restored', async () => {
  expect(
    await expand({ ...twoSubvolumes, attributes: '' }, new Error('no mount'), btoa('team/.\0')),
  ).toMatchObject({
    kind: 'done',
    message: 'added 1 brick to dist; some directories may lose their setgid bit: no mount',
  });
});
