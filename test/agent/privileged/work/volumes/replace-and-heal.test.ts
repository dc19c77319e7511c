// A replacement and a heal on the stand-in: told to Gluster in their own forms, once, and refused where Gluster would be
// told to skip its checks of the new directory.
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { ChangeAnswer, GlusterCli } from '../../../../../agent/privileged/gluster/gluster-cli.ts';
import { isStepDone, runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { MortarError } from '../../../../../shared/lib/errors.ts';
import type {
  AbsolutePath,
  PeerUuid,
  ServerName,
  VolumeId,
  VolumeName,
} from '../../../../../shared/model/names.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';
import { type Clock, systemClock } from '../../../../../shared/runtime/clock.ts';
import { systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { type GlusterStandIn, glusterFixture } from '../../gluster-stand-in.ts';
import { self } from '../../orders/make-order.ts';
import { diskAt, openVerbs } from '../verbs-on-stand-in.ts';

let gluster: GlusterStandIn;
let entries: string[];
let edges: VerbEdges;
let close: () => Promise<void>;
beforeEach(async () => {
  entries = [];
  ({ gluster, edges, close } = await openVerbs(
    {},
    {
      readMounts: () => diskAt('/c'),
      runCommand: async () =>
        ({ code: 1, stdout: '', stderr: 'No such attribute', signal: null, isTimedOut: false }) as never,
      filesystem: {
        ...systemFilesystem,
        lstat: async (path) => {
          if (path.endsWith('.glusterfs')) throw Object.assign(new Error('none'), { code: 'ENOENT' });
          return {
            isDirectory: () => true,
            isSymbolicLink: () => false,
            dev: path === '/' ? 0 : 1,
            uid: process.getuid?.() ?? 0,
            mode: 0o755,
          };
        },
        readdir: async () => entries,
        opendir: async () => entries.map((name) => ({ name })) as never,
      },
    },
  ));
});
afterEach(() => close());

const info = glusterFixture('volume-info-one.xml');
const replaced = info.replaceAll('fx3:/b/b/disp', 'fx1.lab:/c/disp-1');
const volumeId = 'e10b7ea7-c8d8-4409-9e8a-ddf9de1b7406' as VolumeId;
const of = { server: self, volume: 'disp' as VolumeName, volumeId };
const brick = (host: string, path: string) => ({ host: host as ServerName, path: path as AbsolutePath });

const step: StepOf<'replace-brick'> = {
  kind: 'replace-brick',
  ...of,
  brickCount: 3,
  old: brick('fx3', '/b/b/disp'),
  oldPeer: '67f73432-3a1e-437d-a208-d8912820798a' as PeerUuid,
  new: brick('fx1.lab', '/c/disp-1'),
  mountPoint: '/c' as AbsolutePath,
  expectedBytes: 0,
};

describe('replace-brick', () => {
  test('replaces once, however often it is applied, in the one form that the command has', async () => {
    gluster.set({ info, answer: glusterFixture('replace-brick.xml'), after: replaced });
    expect(await isStepDone(step, edges)).toBe(false);
    expect(await runStep(step, edges)).toEqual({
      kind: 'done',
      message: 'replaced fx3:/b/b/disp by fx1.lab:/c/disp-1',
    });
    expect(await runStep(step, edges)).toEqual({ kind: 'done', message: 'already done' });
    expect(gluster.changes()).toEqual([
      '--mode=script --xml volume replace-brick disp fx3:/b/b/disp fx1.lab:/c/disp-1 commit force',
    ]);
  });

  const distribute = glusterFixture('volume-info-after-busy.xml')
    .replaceAll('428170b9-ae3c-412e-93d4-375eb2e34b6b', volumeId)
    .replace('<name>dist<', '<name>disp<');
  test.each<[string, string, Partial<typeof step>, string[], RegExp]>([
    ['the directory is not empty', info, {}, ['left.txt'], /is not an empty directory below the mount point/],
    ['the disk is not mounted', info, { mountPoint: '/d' as AbsolutePath }, [], /is not an empty directory/],
    [
      'the volume is another',
      info,
      { volumeId: volumeId.replace('e1', 'f1') as VolumeId },
      [],
      /another volume/,
    ],
    [
      'the volume is stopped',
      info.replace('Started', 'Stopped').replace('<status>1', '<status>2'),
      {},
      [],
      /is stopped/,
    ],
    ['the volume has grown', info, { brickCount: 6 }, [], /has 3 bricks now, and the step was written for 6/],
    ['the old brick is gone', info, { old: brick('fx9', '/b') }, [], /fx9:\/b is not a brick of disp/],
    [
      'the new one would be beside another of its set',
      info,
      { new: brick('FX2', '/c/disp-1') },
      [],
      /on the server of fx2:/,
    ],
    [
      'the volume has no copies',
      distribute,
      { brickCount: 2, old: brick('fx1', '/b/b/dist') },
      [],
      /no other brick has the files/,
    ],
  ])('is refused without a call where %s', async (_, text, change, names, message) => {
    gluster.set({ info: text, answer: glusterFixture('replace-brick.xml') });
    entries = names;
    expect(await runStep({ ...step, ...change }, edges)).toEqual({
      kind: 'refused',
      message: expect.stringMatching(message),
    });
    expect(gluster.changes()).toEqual([]);
  });

  test.each([
    ['add-brick-fail-commit.xml', 'unknown'],
    ['add-brick-busy.xml', 'busy'],
    ['replace-brick-fail-gone.xml', 'failed'],
  ])('after the answer %s it is %s', async (fixture, kind) => {
    const version = fixture === 'add-brick-fail-commit.xml' ? '11.1' : '10.3';
    gluster.set({ info, answer: glusterFixture(fixture, version) });
    expect(await runStep(step, edges)).toMatchObject({ kind });
  });
});

describe('heal', () => {
  const heal: StepOf<'heal'> = { kind: 'heal', ...of, brick: brick('fx3', '/b/b/disp') };

  test('is asked for each time, and its end is left to the reports', async () => {
    gluster.set({ info, answer: glusterFixture('heal-full.txt') });
    for (let time = 0; time < 2; time += 1) {
      expect(await runStep(heal, edges)).toMatchObject({
        kind: 'done',
        message: expect.stringContaining('heal'),
      });
    }
    const both = ['--mode=script --xml volume heal disp', '--mode=script --xml volume heal disp full'];
    expect(gluster.changes()).toEqual([...both, ...both]);
  });

  describe('with daemons to start', () => {
    /** Returns the commands and the outcome for the volumes a, b and c. Each start takes `ms` and ends with `kind`. */
    async function starts(kind: ChangeAnswer['kind'], b: object = {}, { ms = 0, isHealed = false } = {}) {
      gluster.set({ info });
      const volume = (await edges.gluster.readVolume('disp'))!;
      const asked: string[] = [];
      const cli: GlusterCli = {
        ...edges.gluster,
        readVolume: async (name) => ({ ...volume, ...(name === 'b' && b) }),
        async readProcesses(name) {
          if (name === 'b' && b instanceof Error) throw b;
          return { bricksUp: volume.bricks.length, daemonsDown: 1, ...(name === 'b' && b) };
        },
        async change([, verb, name, last]) {
          asked.push(verb === 'start' && last === 'force' ? name! : verb!);
          return { kind: verb === 'start' ? kind : 'accepted', message: '' };
        },
      };
      const clock: Clock = {
        ...systemClock,
        elapsed: () => asked.length * ms,
        after: (_, call) => systemClock.after(0, call),
      };
      const daemonsToStart = ['a', 'b', 'c'].map((name) => ({ volume: name as VolumeName, volumeId }));
      const result = await runStep({ ...heal, daemonsToStart, isHealed }, { ...edges, gluster: cli, clock });
      return { commands: `${asked.join(' ')}: ${result.kind}`, message: result.message };
    }

    const locked = new MortarError('command-failed', 'locked');
    test.each<[string, Parameters<typeof starts>, string]>([
      ['requests no heal of a healed brick', ['accepted', {}, { isHealed: true }], 'a b c: done'],
      ['starts them first', ['accepted'], 'a b c heal heal: done'],
      ['skips a volume that was stopped', ['accepted', { status: 'stopped' }], 'a c heal heal: done'],
      ['skips another volume of the same name', ['accepted', { id: 'another' }], 'a c heal heal: done'],
      ['skips a volume with a brick down', ['accepted', { bricksUp: 2 }], 'a c heal heal: done'],
      ['skips a volume whose daemons run', ['accepted', { daemonsDown: 0 }], 'a c heal heal: done'],
      ['skips a volume that cannot be read', ['accepted', locked], 'a c heal heal: done'],
      ['heals although the starts fail', ['failed'], 'a b c heal heal: done'],
      ['ends if a start may still be running', ['unknown'], 'a: unknown'],
      ['leaves the rest if the starts are slow', ['accepted', {}, { ms: 20_000 }], 'a b heal heal: done'],
    ])('%s', async (_, given, expected) => {
      expect((await starts(...given)).commands).toBe(expected);
    });

    test('says why a daemon was not started', async () => {
      const { message } = await starts('accepted', locked, { isHealed: true });
      expect(message).toBe('cannot start the daemons of b: locked; started the daemons of a, c');
    });
  });

  /** What getfattr says of a directory with the mark of that volume. */
  const marked = (id: string) =>
    ({
      ...{ code: 0, stderr: '', signal: null, isTimedOut: false },
      stdout: `trusted.glusterfs.volume-id=0x${id.replaceAll('-', '')}\n`,
    }) as never;
  const replica = info
    .replace('<replicaCount>1', '<replicaCount>3')
    .replace('<disperseCount>3', '<disperseCount>0');
  test.each<[string, string, boolean]>([
    ['begins with the mark that a new brick lacks everything', replica, true],
    ['begins without it where the sets are dispersed', info, false],
  ])('%s', async (_, text, isAnew) => {
    gluster.set({ info: text, answer: glusterFixture('heal-full.txt') });
    edges = { ...edges, readMounts: () => diskAt('/b'), runCommand: async () => marked(volumeId) };
    const commandsBeforePause: number[] = [];
    const after: Clock['after'] = (_, call) => {
      commandsBeforePause.push(gluster.changes().length);
      return systemClock.after(0, call);
    };
    const { message } = await runStep(
      { ...heal, beginsAnew: true },
      { ...edges, clock: { ...systemClock, after } },
    );
    expect(commandsBeforePause).toEqual(isAnew ? [2] : [0]);
    expect(message.startsWith('restarted the heal of fx3:/b/b/disp')).toBe(isAnew);
    const reset = [
      '--mode=script --xml volume reset-brick disp fx3:/b/b/disp start',
      '--mode=script --xml volume reset-brick disp fx3:/b/b/disp fx3:/b/b/disp commit force',
    ];
    const index = '--mode=script --xml volume heal disp';
    expect(gluster.changes()).toEqual(isAnew ? [...reset, index] : [index, `${index} full`]);
  });

  test('is not restarted if the brick has data that another one lacks', async () => {
    gluster.set({ info: replica, answer: glusterFixture('heal-full.txt') });
    edges = { ...edges, readMounts: () => diskAt('/b'), runCommand: async () => marked(volumeId) };
    entries = ['00000000-0000-0000-0000-000000000001'];
    await runStep({ ...heal, beginsAnew: true }, edges);
    expect(gluster.changes()).toEqual(['--mode=script --xml volume heal disp']);
  });

  test('is not a full heal on a replicated volume, where that can overwrite good copies', async () => {
    gluster.set({ info: replica, answer: glusterFixture('heal-full.txt') });
    expect(await runStep(heal, edges)).toMatchObject({ message: 'started an index heal of disp' });
    expect(gluster.changes()).toEqual(['--mode=script --xml volume heal disp']);
  });

  test.each<[string, string, string, RegExp]>([
    ['has not the mark of its volume', '/b', volumeId.replace('e1', 'f1'), /is not a known brick of disp/],
    ['lies on the root filesystem', '/c', volumeId, /lies on the root filesystem/],
  ])('is not started again where the brick %s', async (_, mountPoint, id, message) => {
    gluster.set({ info: replica, answer: glusterFixture('heal-full.txt') });
    edges = { ...edges, readMounts: () => diskAt(mountPoint), runCommand: async () => marked(id) };
    expect(await runStep({ ...heal, beginsAnew: true }, edges)).toMatchObject({
      kind: 'refused',
      message: expect.stringMatching(message),
    });
    expect(gluster.changes()).toEqual([]);
  });

  test.each([
    [
      'the volume is stopped',
      info.replace('Started', 'Stopped').replace('<status>1', '<status>2'),
      heal.brick,
      /is stopped/,
    ],
    ['the brick is another volume’s', info, brick('fx9', '/x'), /fx9:\/x is not a brick of disp/],
    ['the volume is gone', glusterFixture('volume-info-unknown.xml'), heal.brick, /there is no volume disp/],
  ])('is refused where %s', async (_, text, name, message) => {
    gluster.set({ info: text, answer: glusterFixture('heal-full.txt') });
    expect(await runStep({ ...heal, brick: name }, edges)).toEqual({
      kind: 'refused',
      message: expect.stringMatching(message),
    });
  });

  test('is busy while Gluster is', async () => {
    gluster.set({ info, answer: glusterFixture('add-brick-busy.xml') });
    expect(await runStep(heal, edges)).toMatchObject({ kind: 'busy' });
  });
});
