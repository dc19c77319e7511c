// The verbs that repair glusterd's files, on a real directory. The lab shows what glusterd and systemd make of them.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runStep } from '../../../../../agent/privileged/orders/run-step.ts';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { blamePeerFiles } from '../../../../../agent/privileged/work/glusterd/peer-files.ts';
import type { Step } from '../../../../../shared/model/plan/step.ts';
import { systemClock } from '../../../../../shared/runtime/clock.ts';
import { type Filesystem, systemFilesystem } from '../../../../../shared/runtime/filesystem.ts';
import { type Command, runCommand } from '../../../../../shared/runtime/run-command.ts';

const [uuid, peer, former] = [1, 2, 3].map((n) => `b7f4c0de-0000-4000-8000-00000000000${n}`);
const peerFile = `store/peers/${peer}`;
const brickFile = 'store/vols/films/bricks/one:-b';
const whole = `uuid=${peer}\nstate=3\nhostname1=two\n`;
const info = `op-version=4\nversion=7\nvolume-id=${uuid}\n`;
const restore = {
  kind: 'restore-peers',
  server: 'one',
  uuid,
  peers: [{ uuid: peer, hostNames: ['two'] }],
} as Step;
const copied = [{ volume: 'films', version: 7, checksum: 1 }];
const restart = { kind: 'restart-glusterd', server: 'one', uuid, copied, recounted: [] as string[] } as Step;

/** A server below a temporary directory. `failing` are the commands of systemctl that fail. */
function serverWith(files: Record<string, string | null>, failing = ['is-active']) {
  const root = mkdtempSync(join(tmpdir(), 'mortar-store-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const all: typeof files = {
    'store/glusterd.info': `UUID=${uuid}\n`,
    'store/vols/films/info': info,
    [brickFile]: `uuid=${uuid}\nhostname=one\npath=/b\nlisten-port=49152\n`,
    'store/vols/films/bricks/two:-b': `uuid=${peer}\nhostname=two\npath=/b\n`,
    [peerFile]: whole,
    ...files,
  };
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    if (text !== null) writeFileSync(join(root, path), text);
  }
  const inside = (path: string) => path.replace(/^\/run\/systemd/, `${root}/systemd`);
  const filesystem: Filesystem = {
    ...systemFilesystem,
    open: (path, ...rest) => systemFilesystem.open(inside(path), ...rest),
    mkdir: (path, options) => systemFilesystem.mkdir(inside(path), options),
    rm: (path, options) => systemFilesystem.rm(inside(path), options),
    rename: (from, to) => systemFilesystem.rename(inside(from), inside(to)),
  };
  const calls: string[] = [];
  async function run(command: Command) {
    if (command.args.includes('tar')) return runCommand(command);
    const verb = command.args.find((word) => !word.startsWith('-')) ?? '';
    if (command.file.endsWith('systemctl')) calls.push(verb);
    return {
      code: failing.includes(verb) ? 1 : 0,
      signal: null,
      stdout: '',
      stderr: '',
      isTimedOut: false,
      durationMs: 1,
    };
  }
  const edges = {
    ...{ filesystem, runCommand: run, clock: systemClock, savedRoot: `${root}/saved` },
    ...{ storeDirectory: `${root}/store`, runDirectory: `${root}/run`, procDirectory: `${root}/proc` },
  } as unknown as VerbEdges;
  const list = (path: string) => readdirSync(join(root, path));
  const saved = () =>
    list('saved/glusterd')
      .filter((name) => name.endsWith('.tar'))
      .map((name) => execFileSync('tar', ['-xOf', `${root}/saved/glusterd/${name}`], { encoding: 'utf8' }));
  return { edges, calls, list, saved, read: (path: string) => readFileSync(join(root, path), 'utf8') };
}

test.each([
  ['lost', null],
  ['empty', ''],
  ['cut off in a name', whole.slice(0, -2)],
  ['without a name', `uuid=${peer}\nstate=3\n`],
  ['filled with zeros', '\0'.repeat(70)],
  ['of another peer', whole.replace(`${peer}`, `${former}`)],
])('a peer file that is %s is named, saved and restored', async (_, text) => {
  const { edges, read, saved } = serverWith({ [peerFile]: text });
  expect((await blamePeerFiles(edges))?.message).toContain(peerFile);
  expect(await runStep(restore, edges)).toEqual({ kind: 'done', message: 'repaired 1 peer file' });
  expect(await runStep(restore, edges)).toEqual({ kind: 'done', message: 'already done' });
  expect(read(peerFile)).toBe(whole);
  expect(await blamePeerFiles(edges)).toBeNull();
  if (text !== null) expect(saved()).toEqual([text]);
});

test('the damaged file of a former peer is saved and removed', async () => {
  const { edges, list, saved } = serverWith({ [`store/peers/${former}`]: 'uuid' });
  await runStep(restore, edges);
  expect([list('store/peers'), saved()]).toEqual([[peer], ['uuid']]);
});

test.each([
  ['glusterd is running', restore, {}, []],
  ['but its peers expect', restore, { 'store/glusterd.info': `UUID=${former}\n` }, ['is-active']],
  ['glusterd might not start again', restart, {}, []],
])('nothing changes after the refusal "%s"', async (words, step, files, failing) => {
  const { edges, read, calls } = serverWith({ [peerFile]: '', ...files }, failing);
  expect(await runStep(step, edges)).toEqual({ kind: 'refused', message: expect.stringContaining(words) });
  expect(read(peerFile)).toBe('');
  expect(calls).not.toContain('stop');
});

test('a restart saves the files, marks the volume as old, accepts the peers and stores the real ports', async () => {
  const rejected = whole.replace('state=3', 'state=6');
  const { edges, read, saved } = serverWith({
    [peerFile]: rejected,
    'run/vols/films/one-b.pid': '55\n',
    'proc/55/cmdline': ['glusterfsd', '--brick-name', '/b', '--brick-port', '50000'].join('\0'),
  });
  expect(await runStep(restart, edges)).toMatchObject({ kind: 'done' });
  expect(read('store/vols/films/info')).toBe(info.replace('=7', '=0'));
  expect(read(peerFile)).toBe(whole);
  expect(read(brickFile)).toContain('listen-port=50000\n');
  for (const text of [rejected, info, 'listen-port=49152']) expect(saved().join()).toContain(text);
});

test('glusterd is not stopped if its files cannot be saved', async () => {
  const { edges, calls } = serverWith({ saved: 'not a directory' });
  expect((await runStep(restart, edges)).kind).not.toBe('done');
  expect(calls).toEqual([]);
});

test.each([
  ['daemon-reload', ['daemon-reload', 'daemon-reload']],
  ['stop', ['daemon-reload', 'stop', 'reset-failed', 'start', 'daemon-reload']],
])('a failed %s leaves glusterd running, with its files and its unit', async (verb, expected) => {
  const { edges, calls, read, list } = serverWith({}, [verb]);
  expect(await runStep(restart, edges)).toMatchObject({ kind: 'failed' });
  expect(calls).toEqual(expected);
  expect(read('store/vols/films/info')).toBe(info);
  expect(list('systemd/system/glusterd.service.d')).toEqual([]);
});
