// The directory of a share, by the real script on a local directory instead of a mounted volume: links of clients lead nowhere.
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { changeShareDirectory } from '../../../../../agent/privileged/work/shares/share-directory.ts';
import type { VolumeName } from '../../../../../shared/model/names.ts';
import type { ShareName } from '../../../../../shared/model/share/share.ts';
import type { RunCommand } from '../../../../../shared/runtime/run-command.ts';

let directory: string;
let volume: string;
let elsewhere: string;
beforeEach(() => {
  directory = realpathSync(mkdtempSync(join(tmpdir(), 'mortar-share-')));
  volume = join(directory, 'volume');
  elsewhere = join(directory, 'elsewhere');
  mkdirSync(volume);
  mkdirSync(join(elsewhere, 'photos'), { recursive: true });
  writeFileSync(join(elsewhere, 'photos', 'file'), '');
  mkdirSync(join(directory, 'bin'));
  const log = `echo "$*" >>${join(directory, 'owned')}`;
  for (const [name, script] of Object.entries({
    mount: '',
    mountpoint: '',
    chown: `${log}; pwd >${join(directory, 'place')}`,
  }))
    writeFileSync(join(directory, 'bin', name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  writeFileSync(join(directory, 'owned'), '');
});
afterEach(() => rmSync(directory, { recursive: true }));
/** What chown was called with. */
const owned = () => readFileSync(join(directory, 'owned'), 'utf8');

/** Runs the script of the unit with `volume` as its mount point. */
const runCommand: RunCommand = async ({ args = [] }) => {
  const script = args.slice(args.indexOf('-c')).map((arg) => (arg === '/run/mortar-share' ? volume : arg));
  const env = { PATH: `${join(directory, 'bin')}:/usr/bin:/bin` };
  const { status, stdout, stderr } = spawnSync('/bin/sh', script, { env, encoding: 'utf8' });
  return { code: status, signal: null, stdout, stderr, isTimedOut: false, durationMs: 1 };
};

const change = (action: 'make' | 'split' | 'own' | 'remove') =>
  changeShareDirectory(
    action,
    { volume: 'films' as VolumeName, share: 'photos' as ShareName, owner: '1000:100' },
    { runCommand },
  );

test('it is created, names a file that it has, and is deleted', async () => {
  expect(await change('make')).toEqual({ ok: true, output: '' });
  writeFileSync(join(volume, 'shares/photos/file'), '');
  expect(await change('make')).toEqual({ ok: true, output: 'file' });
  expect(await change('remove')).toEqual({ ok: true, output: '' });
  expect(existsSync(join(volume, 'shares/photos'))).toBe(false);
});

test('one with objects is told from one in which a client has made such directories', async () => {
  await change('make');
  expect(await change('split')).toEqual({ ok: true, output: '' });
  expect(await change('make')).toEqual({ ok: true, output: 's3/' });
  writeFileSync(join(volume, 'shares/photos/files/file'), '');
  expect(await change('make')).toEqual({ ok: true, output: 's3/files/file' });
  await change('remove');
  mkdirSync(join(volume, 'shares/photos/objects'), { recursive: true });
  expect(await change('make')).toEqual({ ok: true, output: 'objects' });
});

test.each([
  ['make', 'shares/photos'],
  ['split', 'shares/photos/files'],
] as const)('after %s, the owner gets /%s', async (action, path) => {
  await change(action);
  expect(await change('own')).toEqual({ ok: true, output: '' });
  expect(owned()).toMatch(/^1000:100 \.\n$/m);
  expect(readFileSync(join(directory, 'place'), 'utf8')).toBe(`${join(volume, path)}\n`);
});

test.each([
  ['shares', 'make'],
  ['shares', 'remove'],
  ['shares/photos', 'make'],
  ['shares/photos', 'split'],
  ['shares/photos', 'own'],
  ['shares/.s3', 'split'],
  ['shares/.s3', 'remove'],
  ['shares/photos/objects', 'split'],
] as const)('a link at /%s is refused by %s, and its target stays as it is', async (path, action) => {
  mkdirSync(join(volume, path, '..'), { recursive: true });
  symlinkSync(elsewhere, join(volume, path));
  const before = statSync(elsewhere).mode;
  const message = `/${path} of films is a symbolic link: delete it`;
  expect(await change(action)).toEqual({ ok: false, kind: 'failed', message });
  expect(readdirSync(elsewhere, { recursive: true })).toEqual(['photos', 'photos/file']);
  expect([statSync(elsewhere).mode, owned()]).toEqual([before, '']);
});

test('a link instead of a share, or of its objects, is not followed', async () => {
  mkdirSync(join(volume, 'shares/photos/objects'), { recursive: true });
  symlinkSync(elsewhere, join(volume, 'shares/photos/objects/swift'));
  expect(await change('split')).toMatchObject({ ok: true });
  expect(owned()).toBe('65530:65530 .\n-h 65530:65530 swift\n');
  rmSync(join(volume, 'shares/photos'), { recursive: true });
  symlinkSync(elsewhere, join(volume, 'shares/photos'));
  expect(await change('remove')).toMatchObject({ ok: true });
  expect(readdirSync(join(volume, 'shares'))).toEqual(['.s3']);
  expect(existsSync(join(elsewhere, 'photos/file'))).toBe(true);
});

test('a directory with objects that cannot be listed is not empty', async () => {
  await change('split');
  writeFileSync(join(directory, 'bin/find'), '#!/bin/sh\necho unreadable >&2; exit 1\n', { mode: 0o755 });
  expect(await change('make')).toEqual({ ok: false, kind: 'busy', message: 'unreadable' });
});
