// The removal of bricks on the stand-in, which answers each question of Gluster's from a file of its own.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import type { LeftFiles } from '../../../../../agent/privileged/work/volumes/leaving-brick.ts';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import type { AbsolutePath, ServerName, VolumeId, VolumeName } from '../../../../../shared/model/names.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import type { CommandResult } from '../../../../../shared/runtime/run-command.ts';
import { type GlusterStandIn, glusterFixture } from '../../gluster-stand-in.ts';
import { self } from '../../orders/make-order.ts';
import { diskAt, openVerbs } from '../verbs-on-stand-in.ts';

let gluster: GlusterStandIn;
/** What the search of the brick returns or throws. */
let found: LeftFiles | MortarError;
/** What getfattr says of the brick. */
let attributes: string;
let edges: VerbEdges;
let close: () => Promise<void>;
beforeEach(async () => {
  attributes = `trusted.glusterfs.volume-id=0x${of.volumeId.replaceAll('-', '')}\n`;
  ({ gluster, edges, close } = await openVerbs(
    { version: 'glusterfs 10.3\n' },
    {
      readMounts: () => diskAt('/b/b'),
      runCommand: async () => ({ code: 0, stdout: attributes, stderr: '' }) as CommandResult,
      runTask: () => (found instanceof MortarError ? Promise.reject(found) : Promise.resolve(found as never)),
    },
  ));
});
afterEach(() => close());

const info = glusterFixture('volume-info-after-busy.xml');
const gone = info.replace(/<brick uuid="29ab[^\n]*\n/, '').replace('<brickCount>2', '<brickCount>1');
const none = glusterFixture('remove-brick-status-none.xml');
const running = glusterFixture('remove-brick-status-running.xml');
const of = {
  server: self,
  volume: 'dist' as VolumeName,
  volumeId: '428170b9-ae3c-412e-93d4-375eb2e34b6b' as VolumeId,
  brickCountBefore: 2,
  bricks: [{ host: 'fx2' as ServerName, path: '/b/b/dist' as AbsolutePath }],
};
const start: StepOf<'remove-brick-start'> = { kind: 'remove-brick-start', ...of };
const commit: StepOf<'remove-brick-commit'> = { kind: 'remove-brick-commit', ...of };
const stop: StepOf<'remove-brick-stop'> = { kind: 'remove-brick-stop', ...of };
const command = (word: string) => `--mode=script --xml volume remove-brick dist fx2:/b/b/dist ${word}`;

const marking = (value: string) => `--mode=script --xml volume set dist user.mortar-leaving ${value}`;
const withMark = (text: string, value = 'fx2:/b/b/dist'): string =>
  text
    .replace(/<optCount>(\d+)</, (_, count: string) => `<optCount>${Number(count) + 1}<`)
    .replace('</options>', `<option><name>user.mortar-leaving</name><value>${value}</value></option>$&`);
const answer = glusterFixture('remove-brick-commit.xml');
const alreadyDone = { kind: 'done', message: 'already done' };

describe('a removal', () => {
  test('marks its subvolume once, as glusterd spells it, and starts no task', async () => {
    const spelt = info.replaceAll('fx2:', 'FX2:');
    gluster.set({ info: spelt, answer, after: withMark(spelt, 'FX2:/b/b/dist') });
    expect(await runStep(start, edges)).toEqual({ kind: 'done', message: 'marked fx2:/b/b/dist as leaving' });
    expect(await runStep(start, edges)).toEqual(alreadyDone);
    expect(gluster.changes()).toEqual([marking('FX2:/b/b/dist')]);
  });

  test('is stopped although the number of bricks has changed', async () => {
    gluster.set({ info, task: running, answer, 'task-after': none });
    expect(await runStep({ ...stop, brickCountBefore: 3 }, edges)).toMatchObject({ kind: 'done' });
    expect(gluster.changes()).toEqual([command('stop')]);
  });

  test.each<[string, string, Partial<typeof start>, RegExp]>([
    ['the volume has grown', info, { brickCountBefore: 4 }, /has 2 bricks now/],
    [
      'a brick is gone',
      info,
      { bricks: [{ ...of.bricks[0]!, path: '/x' as AbsolutePath }] },
      /is not a brick of dist/,
    ],
    [
      'half a subvolume would go',
      info.replace('<replicaCount>1', '<replicaCount>2'),
      {},
      /not one whole subvolume of 2/,
    ],
    [
      'nothing would stay',
      info.replace('<replicaCount>1', '<replicaCount>2'),
      { bricks: [...of.bricks, { ...of.bricks[0]!, host: 'fx1' as ServerName }] },
      /would have no bricks left/,
    ],
    ['another subvolume is marked', withMark(info, 'fx1:/b/b/dist'), {}, /fx1:\S+ is already leaving/],
  ])('is refused where %s', async (_, text, change, message) => {
    gluster.set({ info: text, task: none, answer: glusterFixture('remove-brick-start.xml') });
    expect(await runStep({ ...start, ...change }, edges)).toMatchObject({
      kind: 'refused',
      message: expect.stringMatching(message),
    });
    expect(gluster.changes()).toEqual([]);
  });

  test('is committed once, and then loses its mark', async () => {
    gluster.set({
      info: withMark(info),
      answer,
      after: withMark(gone),
      'after-next': withMark(gone, 'none'),
    });
    expect(await runStep(commit, edges)).toEqual({
      kind: 'done',
      message: 'removed fx2:/b/b/dist from dist',
    });
    expect(await runStep(commit, edges)).toEqual(alreadyDone);
    expect(gluster.changes()).toEqual([command('force'), marking('none')]);
  });

  test('only loses its mark if its bricks are gone', async () => {
    gluster.set({ info: withMark(gone), answer, after: withMark(gone, 'none') });
    expect(await runStep(commit, edges)).toMatchObject({ kind: 'done' });
    expect(gluster.changes()).toEqual([marking('none')]);
  });

  test.each([
    ['nothing is marked', info],
    ['the mark has ended', withMark(info, 'none')],
    ['another subvolume is marked', withMark(info, 'fx1:/b/b/dist')],
  ])('is not committed where %s', async (_, text) => {
    gluster.set({ info: text, answer });
    expect(await runStep(commit, edges)).toEqual({
      kind: 'failed',
      message: 'the bricks are not marked as leaving dist',
    });
    expect(gluster.changes()).toEqual([]);
  });

  test.each([
    ['fx2:/b/b/dist', ['ending', 'none']],
    ['ending', ['none']],
    ['fx1:/b/b/dist', []],
  ])('with the mark %s is stopped by the values %j', async (mark, values) => {
    const ended = withMark(info, 'none');
    gluster.set({ info: withMark(info, mark), task: none, answer, after: ended });
    expect(await runStep(stop, edges)).toMatchObject({ kind: 'done' });
    expect(await runStep(stop, edges)).toEqual(alreadyDone);
    expect(gluster.changes()).toEqual(values.map(marking));
  });

  test('of an operator is stopped once', async () => {
    gluster.set({ info, task: running, answer: glusterFixture('remove-brick-stop.xml'), 'task-after': none });
    expect(await runStep(stop, edges)).toMatchObject({
      kind: 'done',
      message: expect.stringMatching(/^stopped/),
    });
    expect(await runStep(stop, edges)).toEqual({ kind: 'done', message: 'already done' });
    expect(gluster.changes()).toEqual([command('stop')]);
  });
});

describe('a brick that is to go', () => {
  const { server, volume, volumeId } = of;
  const check: StepOf<'check-emptied'> = {
    kind: 'check-emptied',
    server,
    volume,
    volumeId,
    path: '/b/b/dist' as AbsolutePath,
  };

  test.each<[string, typeof found, string, RegExp]>([
    ['has no file left', { unmoved: null, doubtful: [] }, 'done', /no files are left/],
    ['has a file left', { unmoved: 'd/f', doubtful: [] }, 'failed', /has not moved: \/b\/b\/dist\/d\/f/],
    [
      'cannot be read',
      new MortarError('command-failed', 'Input/output error'),
      'busy',
      /Input\/output error/,
    ],
    ['takes too long', new MortarError('command-timed-out', 'no end'), 'unknown', /took longer than 10 min/],
  ])('%s', async (_, result, kind, message) => {
    gluster.set({ info });
    found = result;
    expect(await runStep(check, edges)).toMatchObject({ kind, message: expect.stringMatching(message) });
  });

  test('is searched after its removal only if the step says so', async () => {
    gluster.set({ info: info.replaceAll('/b/b/dist', '/c/dist') });
    found = { unmoved: 'd/f', doubtful: [] };
    expect(await runStep(check, edges)).toMatchObject({ kind: 'refused' });
    expect(await runStep({ ...check, isRemoved: true }, edges)).toMatchObject({
      kind: 'failed',
      message: expect.stringMatching(/were removed, .*:\/b\/b\/dist\/d\/f\. Do not wipe them/),
    });
  });

  test('is not looked through where only a disk above its mount point is mounted', async () => {
    gluster.set({ info });
    attributes = '';
    expect(await runStep(check, edges)).toMatchObject({
      kind: 'refused',
      message: 'the disk of /b/b/dist is not mounted',
    });
  });

  test('is not looked through where its disk is not mounted', async () => {
    gluster.set({ info: info.replaceAll('/b/b/dist', '/c/dist') });
    const path = '/c/dist' as AbsolutePath;
    expect(await runStep({ ...check, path }, edges)).toMatchObject({
      kind: 'refused',
      message: expect.stringMatching(/not mounted/),
    });
  });
});

test.each([
  ['rebalance-status-running.xml', 'done', 1],
  ['rebalance-status-never.xml', 'done', 0],
])('a rebalance whose status is %s is stopped where it runs', async (fixture, kind, calls) => {
  gluster.set({
    info,
    task: glusterFixture(fixture),
    answer: glusterFixture('rebalance-stop.xml'),
    'task-after': glusterFixture('rebalance-status-stopped.xml'),
  });
  const { server, volume, volumeId } = of;
  expect(await runStep({ kind: 'rebalance-stop', server, volume, volumeId }, edges)).toMatchObject({ kind });
  expect(gluster.changes()).toHaveLength(calls);
});
